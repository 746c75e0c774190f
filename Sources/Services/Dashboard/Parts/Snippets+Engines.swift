import PageParts

// The quickstart has the same code, which Tests/API/test_templates.py checks.
extension Snippets {
    /// For a publishable key. Each SDK stores its guest, so every run is the same player.
    var forDevices: [Example] {
        [("JavaScript", javaScript), ("Godot", godot), ("Unity", unity), ("Swift", swift), ("Python", python)]
    }

    private static let start = "When your game starts:"
    private static let finish = "When a round ends:"

    private var javaScript: HTML {
        let details = details(dimensions: { "dimensions: { \($0) }" }, build: { "build: \($0)" })
        return """
            import { Laurel } from '\(url)/sdk/\(startsRun ? "runs" : "game").js'

            // \(Self.start)
            const laurel = new Laurel({ url: '\(url)', project: '\(project)', publishableKey: '\(key)' })
            const me = await laurel.signIn()
            const board = laurel.leaderboard('\(board)')

            \(round("//", join: "await board.join(me.user)", start: "const run = await board.startRun(me.user\(details.map { ", { \($0) }" } ?? ""))"))\
            const place = await board.submit(me.user, \(score)\(adding("run: run.ticket", to: details).map { ", { \($0) }" } ?? ""))
            console.log(place)
            """
    }

    private var godot: HTML {
        let details = details(dimensions: { "\"dimensions\": {\($0)}" }, build: { "\"build\": \($0)" })
        return """
            # \(Self.start)
            Laurel.url = "\(url)"
            Laurel.publishable_key = "\(key)"
            await Laurel.sign_in()
            var board := Laurel.leaderboard("\(board)")

            \(round("#", join: "await board.join()", start: "var run := await board.start_run(\(details.map { "{\($0)}" } ?? ""))"))\
            var place := await board.submit(\(score)\(adding("\"run\": run.ticket", to: details).map { ", {\($0)}" } ?? ""))
            print(place.error.detail if place.error else str(place.\(rank)))
            """
    }

    private var unity: HTML {
        let details = details(
            pair: { "[\($0)] = \($1)" }, dimensions: { "Dimensions = new Dictionary<string, string> { \($0) }" },
            build: { "Build = \($0)" })
        let start = self.details(
            pair: { "[\($0)] = \($1)" }, dimensions: { "dimensions: new Dictionary<string, string> { \($0) }" },
            build: { "build: \($0)" })
        let score = values.count == 1 ? score : "new Score[] { \(values.joined(separator: ", ")) }"
        return """
            \(dimensions.isEmpty ? "" : "using System.Collections.Generic;\n")using Laurel;
            using UnityEngine;

            // \(Self.start)
            var options = new LaurelOptions { PublishableKey = "\(key)", Store = new PlayerPrefsStore("\(project)") };
            var laurel = new LaurelClient("\(url)", options);
            var me = await laurel.SignInAsync();
            var board = laurel.Leaderboard("\(board)");

            \(round("//", join: "await board.JoinAsync(me.User);", start: "var run = await board.StartRunAsync(me.User\(start.map { ", \($0)" } ?? ""));"))\
            var place = await board.SubmitAsync(me.User, \(score)\(adding("Run = run.Ticket", to: details).map { ", new Details { \($0) }" } ?? ""));
            Debug.Log(place.\(rank.split(separator: ".").map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined(separator: ".")));
            """
    }

    private var swift: HTML {
        let details = details(dimensions: { "dimensions: [\($0)]" }, build: { "build: \($0)" })
        let label = values.count == 1 ? "score" : "scores"
        return """
            import Foundation
            import LaurelClient

            // \(Self.start)
            let support = FileManager.default.urls(for: .applicationSupportDirectory, in: .userDomainMask)[0]
            let store = try DirectoryStore(support.appending(path: "laurel/\(project)"))
            let laurel = Laurel(url: "\(url)", publishableKey: "\(key)", store: store)
            let me = try await laurel.signIn()
            let board = laurel.leaderboard("\(board)")

            \(round("//", join: "_ = try await board.join(user: me.user)", start: "let run = try await board.startRun(user: me.user\(details.map { ", \($0)" } ?? ""))"))\
            let place = try await board.submit(user: me.user, \(label): \(score)\(adding("run: run.ticket", to: details).map { ", \($0)" } ?? ""))
            print(place)
            """
    }

    private var python: HTML {
        let details = details(dimensions: { "dimensions={\($0)}" }, build: { "build=\($0)" })
        return """
            from laurel import DirectoryStore, Laurel

            # \(Self.start)
            laurel = Laurel("\(url)", publishable_key="\(key)", store=DirectoryStore("players/\(project)"))
            me = laurel.sign_in()
            board = laurel.leaderboard("\(board)")

            \(round("#", join: "board.join(me.user)", start: "run = board.start_run(me.user\(details.map { ", \($0)" } ?? ""))"))\
            place = board.submit(me.user, \(score)\(adding("run=run.ticket", to: details).map { ", \($0)" } ?? ""))
            print(place.\(rank))
            """
    }

    /// The lines between the set-up and the submission.
    private func round(_ comment: String, join: String, start: String) -> String {
        let (joining, finish) = (needsJoining ? join + "\n" : "", "\(comment) \(Self.finish)\n")
        guard startsRun else { return finish + joining }
        return "\(comment) When a round starts, with its seed for all randomness:\n\(joining)\(start)\n\n\(finish)"
    }

    private func adding(_ ticket: String, to details: String?) -> String? {
        startsRun ? (details.map { $0 + ", " } ?? "") + ticket : details
    }
}
