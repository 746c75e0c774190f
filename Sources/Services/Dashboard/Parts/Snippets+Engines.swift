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
            import { Laurel } from '\(url)/sdk/game.js'

            // \(Self.start)
            const laurel = new Laurel({ url: '\(url)', project: '\(project)', publishableKey: '\(key)' })
            const me = await laurel.signIn()
            const board = laurel.leaderboard('\(board)')

            // \(Self.finish)
            \(joining("await board.join(me.user)"))\
            const place = await board.submit(me.user, \(score)\(details.map { ", { \($0) }" } ?? ""))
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

            # \(Self.finish)
            \(joining("await board.join()"))\
            var place := await board.submit(\(score)\(details.map { ", {\($0)}" } ?? ""))
            print(place.error.detail if place.error else str(place.rank))
            """
    }

    private var unity: HTML {
        let details = details(
            pair: { "[\($0)] = \($1)" }, dimensions: { "Dimensions = new Dictionary<string, string> { \($0) }" },
            build: { "Build = \($0)" })
        let score = values.count == 1 ? score : "new Score[] { \(values.joined(separator: ", ")) }"
        return """
            \(dimensions.isEmpty ? "" : "using System.Collections.Generic;\n")using Laurel;
            using UnityEngine;

            // \(Self.start)
            var options = new LaurelOptions { PublishableKey = "\(key)", Store = new PlayerPrefsStore("\(project)") };
            var laurel = new LaurelClient("\(url)", options);
            var me = await laurel.SignInAsync();
            var board = laurel.Leaderboard("\(board)");

            // \(Self.finish)
            \(joining("await board.JoinAsync(me.User);"))\
            var place = await board.SubmitAsync(me.User, \(score)\(details.map { ", new Details { \($0) }" } ?? ""));
            Debug.Log(place.Rank);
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

            // \(Self.finish)
            \(joining("_ = try await board.join(user: me.user)"))\
            let place = try await board.submit(user: me.user, \(label): \(score)\(details.map { ", \($0)" } ?? ""))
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

            # \(Self.finish)
            \(joining("board.join(me.user)"))\
            place = board.submit(me.user, \(score)\(details.map { ", \($0)" } ?? ""))
            print(place.rank)
            """
    }

    private func joining(_ line: String) -> String { needsJoining ? line + "\n" : "" }
}
