import Events
import Formats
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import UseCases

/// The steps that one request takes through a player's inbox.
struct InboxPage {
    /// Where a page begins: at a place in a leaderboard, or after that leaderboard.
    struct Start: FieldCoded {
        let id: String
        let place: InboxNews.Place?

        static let layout = Layout(Self.init, .text(\.id), .optional(\.place))
    }

    static let stepCountMax = 32
    /// A page counts as one request, so it must not cost much more than the longest page of a ranking.
    private static let comparisonCountMax = 8000
    private static let receiptByteCountMax = 16 << 10

    var steps: [(key: LeaderboardKey, news: InboxNews)] = []
    var next: Start?
    private(set) var marks: [InboxReadRequest] = []
    private var itemCount = 0
    private var comparisonCount = 0
    private var receiptByteCount = 0

    var isFull: Bool {
        steps.count >= Self.stepCountMax || itemCount >= Inboxes.itemCountMax
            || receiptByteCount >= Self.receiptByteCountMax || comparisonCount >= Self.comparisonCountMax
    }

    var mentionedUsers: [[UInt8]] { steps.flatMap(\.news.overtakings).flatMap { [$0.rival.user, $0.own.user] } }

    mutating func add(_ news: InboxNews, of user: [UInt8], on key: LeaderboardKey) {
        steps.append((key, news))
        next = Start(id: key.id, place: news.next)
        itemCount += news.overtakings.count + news.rewards.count
        comparisonCount += news.comparisonCount
        if news.updates.isEmpty { return }
        marks.append(InboxReadRequest(key, user: user, news.updates))
        receiptByteCount += news.updates.encoded.count
    }

    func write(_ shown: ShownProfiles, to writer: inout JSONWriter) {
        let overtakings = steps.flatMap { step in step.news.overtakings.map { (step.key.id, $0) } }
        writer.objects("overtaken", overtakings) { $0.overtaking($1.1, on: $1.0, shown) }
        let rewards = steps.flatMap { step in step.news.rewards.map { (id: step.key.id, won: $0) } }
        writer.objects("rewards", rewards) {
            $0.member("leaderboard", $1.id)
            $0.member("window", $1.won.claim.reward.window)
            $0.member("season", $1.won.season)
            $0.members(of: $1.won.claim)
        }
    }
}

extension JSONWriter {
    fileprivate mutating func overtaking(_ item: InboxNews.Overtaking, on id: String, _ shown: ShownProfiles) {
        let (ranking, rival) = (item.ranking, item.rival.named(from: shown))
        member("leaderboard", id)
        member("window", ranking.window)
        member("season", item.season)
        member("dimension", ranking.dimension)
        member("value", ranking.value)
        member("record", item.record != .notHeld)
        member("rival", rival, ReadOptions())
        member("me", item.own.named(from: shown), ReadOptions())
        member("attachment_path", rival.attachmentByteCount == nil ? nil : item.attachmentPath(on: id))
    }
}

extension InboxNews.Overtaking {
    fileprivate func attachmentPath(on id: String) -> String {
        let level = ranking.dimension.map { "\($0):\(ranking.value ?? "")" }
        let query = [("window", ranking.window), ("season", season), ("dimension", level)].compactMap { name, value in
            value.map { "\(name)=\($0.percentEncoded(keeping: ".:"))" }
        }
        let user = EventDocument.text(of: rival.user).percentEncoded(keeping: ".")
        let path = "/v1/leaderboards/\(id.percentEncoded(keeping: "."))/entries/\(user)/attachment"
        return query.isEmpty ? path : path + "?" + query.joined(separator: "&")
    }
}
