import ControlPlane
import Cryptography
import Documentation
import Glibc
import Leaderboards
package import NodeCalls
import ShardModel

/// Shows what Laurel does without a word: a game in which a visitor's reaction time gets its place among all others, and
/// seasons of basketball that are entered while one watches.
///
/// The game is played over the API, with players' tokens, as any other is.
package struct Demonstration: Sendable {
    /// Its leaderboards are in a project of their own.
    package static let project = "demo"
    static let reaction = LeaderboardKey(project: project, id: "reaction")
    static let careers = LeaderboardKey(project: project, id: "careers")

    let service: any LeaderboardService
    let names: ProfileView
    let clock: any NodeClock
    /// Signs the tokens of players.
    private let secret: [UInt8]

    /// - Parameter secret: 32 bytes, the same on all nodes, which the project's settings have as the key of its tokens
    package init(of service: any LeaderboardService, names: NameDirectory, clock: any NodeClock, secret: [UInt8]) {
        self.service = service
        self.names = names.seen(by: [])
        self.clock = clock
        self.secret = secret
    }

    // MARK: Players

    /// A name and a token for a visitor, as JSON.
    func newPlayer() -> String {
        let number = clock.randomNumber()
        let name = "\(Self.words[Int(number % UInt64(Self.words.count))])-\(String(number % 1_679_616, radix: 36))"
        return #"{"user":"\#(name)","token":"\#(token(for: name))"}"#
    }

    private static let words = ["otter", "heron", "lynx", "swift", "newt", "finch", "stoat", "wren", "pike", "moth"]

    /// A JWT (RFC 7519), valid for a day.
    private func token(for user: String) -> String {
        let end = clock.now().milliseconds / 1000 + 86_400
        let claims = #"{"sub":"\#(user)","exp":\#(end),"prj":"\#(Self.project)","lb":["reaction"]}"#
        let signed = [#"{"alg":"HS256","typ":"JWT"}"#, claims].map { base64URL(Array($0.utf8)) }.joined(separator: ".")
        return "\(signed).\(base64URL(HMAC.code(of: signed.utf8, key: secret).bytes))"
    }

    // MARK: What others do

    /// How far the basketball is.
    package struct Course: Sendable {
        fileprivate var isPrepared = false
        fileprivate var round = Int64.min
        fileprivate var next = 0

        package init() {}
    }

    /// How long a round lasts. The careers restart after it.
    private static let roundMinutes: Int64 = 3

    /// Enters the next season, if anybody watches. Creates the leaderboards first, where they are missing.
    package func goOn(_ course: inout Course, isWatched: Bool) async throws {
        if !course.isPrepared {
            try await prepare()
            course.isPrepared = true
        }
        let round = clock.now().milliseconds / (Self.roundMinutes * 60_000)
        if course.round != round { (course.round, course.next) = (round, 0) }
        let seasons = Self.seasons
        guard isWatched, course.next < seasons.count else { return }
        try await enter(seasons[course.next], Self.careers)
        course.next += 1
    }

    func prepare() async throws {
        let milliseconds = Column(
            name: "milliseconds", type: .decimal, order: .ascending, operator: .best, minimum: .decimal(50),
            maximum: .decimal(5000))
        try await create(Self.reaction, LeaderboardDefinition(columns: [milliseconds]))
        let rounds = WindowDefinition(
            name: "round", schedule: .cron(try CronExpression("*/\(Self.roundMinutes) * * * *")))
        let wins = Column(name: "wins", type: .decimal, order: .descending, operator: .sum)
        try await create(
            Self.careers, LeaderboardDefinition(columns: [wins], windows: [rounds], expiry: Expiry(seasonsKept: 1)))
        if try await service.describe(Self.reaction).value.entryCount == 0 { try await enter(Self.bots, Self.reaction) }
    }

    private func create(_ key: LeaderboardKey, _ definition: LeaderboardDefinition) async throws(ServiceError) {
        do throws(ServiceError) { _ = try await service.create(key, definition) } catch {
            guard case .refused(.leaderboardExists) = error else { throw error }
        }
    }

    private func enter(_ scores: [(user: String, score: Double)], _ key: LeaderboardKey) async throws {
        for start in stride(from: 0, to: scores.count, by: 500) {
            var batch = SubmissionBatch()
            let id = batch.append(key.id.utf8)
            for (user, score) in scores[start..<min(start + 500, scores.count)] {
                var submission = Submission()
                submission.leaderboard = id
                submission.user = batch.append(user.utf8)
                submission.score = Score([.decimal(score)])
                batch.submissions.append(submission)
            }
            _ = try await service.submit(batch, project: key.project, upload: nil)
        }
    }

    /// So that the first visitor isn't alone: half of them take less than 270 ms, and the quickest 125.
    private static let bots: [(user: String, score: Double)] = (1...2000).map { number in
        let share = (Double(number) - 0.5) / 2000
        let time = 270 * exp(0.0943 * log(share / (1 - share)))
        return ("bot-\(number * 7919 % 2000)", (time * 10).rounded() / 10)
    }

    /// 46 seasons of the quickstart's basketball: what each player has added to their team's wins.
    private static let seasons: [[(user: String, score: Double)]] = {
        guard let file = Manual.embedded.files["docs/data/nba-war.csv"] else { return [] }
        var seasons: [(name: Substring, rows: [(user: String, score: Double)])] = []
        let text = file.text
        for line in text.split(whereSeparator: \.isNewline).dropFirst() {
            let cells = line.split(separator: ",")
            guard cells.count == 5, let wins = ClientNumber.decimal(cells[4], in: ClientNumber.finiteDecimals) else {
                continue
            }
            if seasons.last?.name != cells[0] { seasons.append((cells[0], [])) }
            seasons[seasons.count - 1].rows.append((String(cells[2]), wins))
        }
        return seasons.map(\.rows)
    }()
}
