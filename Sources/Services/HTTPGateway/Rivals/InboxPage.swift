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
    private(set) var marks = InboxReceipt.Marks()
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
        itemCount += news.overtakings.count + news.rewards.count + news.runs.count
        comparisonCount += news.comparisonCount
        if !news.runs.isEmpty {
            marks.verdicts.append(VerdictsReadRequest(key, user: user, news.runs.map { VerdictMark(of: $0) }))
        }
        if news.updates.isEmpty { return }
        marks.rankings.append(InboxReadRequest(key, user: user, news.updates))
        receiptByteCount += news.updates.encoded.count
    }

    /// One for each rival and score. A total has no time of its own, so it joins its rival's latest score.
    private var items: [InboxItem] {
        struct Identity: Hashable {
            let leaderboard: String
            let rival: [UInt8]
            var time: Timestamp?
        }
        let all = steps.flatMap { step in step.news.overtakings.map { (id: step.key.id, news: $0) } }
        var (items, indices, latest) = ([InboxItem](), [Identity: [Int]](), [Identity: Timestamp]())
        for (id, news) in all.filter({ $0.news.ranking.name != .standings })
            + all.filter({ $0.news.ranking.name == .standings })
        {
            let rival = Identity(leaderboard: id, rival: news.rival.user)
            var score = rival
            score.time = news.ranking.name == .standings ? latest[rival] : news.rival.updatedAt
            if let time = score.time { latest[rival] = max(time, latest[rival] ?? time) }
            if let index = indices[score]?.first(where: { items[$0].admits(news.ranking) }) {
                items[index].rankings.append(news)
            } else {
                indices[score, default: []].append(items.count)
                items.append(InboxItem(leaderboard: id, rankings: [news]))
            }
        }
        return items
    }

    func write(_ shown: ShownProfiles, to writer: inout JSONWriter) {
        writer.objects("overtaken", items) { $0.item($1, shown) }
        let rewards = steps.flatMap { step in step.news.rewards.map { (id: step.key.id, won: $0) } }
        writer.objects("rewards", rewards) {
            $0.member("leaderboard", $1.id)
            $0.member("window", $1.won.claim.reward.window)
            $0.member("season", $1.won.season)
            $0.members(of: $1.won.claim)
        }
        let runs = steps.flatMap { step in step.news.runs.map { (id: step.key.id, run: $0) } }
        writer.objects("runs", runs) { $0.members(of: $1.run, on: $1.id) }
    }
}

/// One score of one rival, with the rankings in which it overtook the player.
private struct InboxItem {
    let leaderboard: String
    var rankings: [InboxNews.Overtaking]

    /// The scores of a batch have the same time, but one score has only one level of a dimension.
    func admits(_ ranking: WatchedRanking) -> Bool {
        !rankings.contains { $0.ranking.dimension == ranking.dimension && $0.ranking.value != ranking.value }
    }

    /// The ranking that the item's own fields describe: a lost record if there is one, and rather one of scores.
    var chief: InboxNews.Overtaking {
        let scores = rankings.filter { $0.ranking.name != .standings }
        let candidates = scores.isEmpty ? rankings : scores
        return candidates.first { $0.record != .notHeld } ?? candidates[0]
    }
}

extension JSONWriter {
    fileprivate mutating func item(_ merged: InboxItem, _ shown: ShownProfiles) {
        let (id, item) = (merged.leaderboard, merged.chief)
        let (ranking, rival) = (item.ranking, item.rival.named(from: shown))
        member("leaderboard", id)
        member("window", ranking.window)
        member("season", item.season)
        member("ranking", ranking.name.text)
        member("dimension", ranking.value == nil ? nil : ranking.dimension)
        member("value", ranking.value)
        member("record", item.record != .notHeld)
        member("rival", rival, ReadOptions())
        member("me", item.own.named(from: shown), ReadOptions())
        member("attachment_path", rival.attachmentByteCount == nil ? nil : item.attachmentPath(on: id))
        objects("rankings", merged.rankings) {
            $0.member("ranking", $1.ranking.name.text)
            $0.member("window", $1.ranking.window)
            $0.member("season", $1.season)
            $0.member("record", $1.record != .notHeld)
            $0.member("rival_rank", $1.rival.rank)
            $0.member("rank", $1.own.rank)
        }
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
