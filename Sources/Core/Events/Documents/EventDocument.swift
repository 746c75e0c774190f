internal import Cryptography
package import Formats
package import Leaderboards
package import ShardModel

/// An event as clients get it and as a history keeps it.
///
/// Everywhere the same document: an id, a type, a time and `data`, as Standard Webhooks names them. `details` are the
/// members of `data` that only this type has, already in JSON. A history stores the member's name apart from them, so
/// that it can be searched, and removed when the person is forgotten.
package struct EventDocument: Hashable, Sendable {
    package var id: String
    package var type: EventType
    package var at: Timestamp
    /// Empty if the event is about the whole project.
    package var leaderboard: String
    /// As `UserName` writes it. Nil if the event is about no member.
    package var user: String?
    /// JSON members without braces. May be empty.
    package var details: String
    /// See `mark`.
    package var hiddenMark: LogMark?

    package init(
        id: String, type: EventType, at: Timestamp, leaderboard: String, user: String?, details: String
    ) {
        self.id = id
        self.type = type
        self.at = at
        self.leaderboard = leaderboard
        self.user = user
        self.details = details
    }

    package init(_ event: FeedEvent) {
        var id = event.id.description
        // Receivers of this webhook have always got an id that ends with the rule.
        if case .review(let review) = event.content { id += "_\(review.rule.kind.rawValue)" }
        var writer = JSONWriter()
        writer.details(of: event)
        self.init(
            id: id, type: event.type, at: event.at, leaderboard: event.key.id,
            user: event.user.map(Self.text(of:)), details: writer.text)
        hiddenMark = event.id.hiddenMark(at: event.at)
    }

    /// `details` as an object. Nil if they are damaged.
    package var parsedDetails: JSONValue? { Array("{\(details)}".utf8).withUnsafeBytes { try? JSONValue($0) } }

    /// A member's name as `UserName` writes it, but without zero bytes, which no database keeps in texts. Reading it
    /// gives the same name.
    package static func text(of name: [UInt8]) -> String { String(decoding: utf8(of: name), as: UTF8.self) }

    /// The same as bytes. Most names need no copy.
    package static func utf8(of name: [UInt8]) -> [UInt8] {
        var text = name.withUnsafeBytes { UserName.isPlain($0) ? name : UserName.encoded($0) }
        if text.contains(0) {
            text = text.flatMap { $0 == 0 ? [UserName.substitute, UInt8(ascii: "0"), UInt8(ascii: "0")] : [$0] }
        }
        return text
    }
}

extension EventDocument {
    /// The member whom `text(of:)` writes so.
    package static func name(of text: String) -> [UInt8]? { UserName.decoded(Array(text.utf8)) }
}

// People who are mentioned in events about something else.
extension EventDocument {
    /// The text that `details` contains if they mention a user, as `text(of:)` writes the name.
    package static func mention(of user: String) -> String { "\"user\":\(JSONValue.string(user))" }

    /// How the stored details of a change of leader end if a user led before. A history finds them by that.
    package static func ending(withFormerLeader user: String) -> String {
        ",\"previous_leader\":{\(mention(of: user))}"
    }

    /// `details` of the end of a season or a change of leader without a user. Nil if they don't mention them.
    package static func details(_ details: String, without user: String) -> String? {
        let ending = ending(withFormerLeader: user).utf8
        if details.utf8.suffix(ending.count).elementsEqual(ending) {
            return String(decoding: details.utf8.dropLast(ending.count), as: UTF8.self)
        }
        let document = Array("{\(details)}".utf8).withUnsafeBytes { try? JSONValue($0) }
        guard case .object(var members)? = document else { return nil }
        var isMentioned = false
        for index in members.indices where ["first", "winners"].contains(members[index].name) {
            guard case .array(let rows) = members[index].value else { continue }
            let others = rows.filter { $0["user"] != .string(user) }
            if others.count < rows.count { (members[index].value, isMentioned) = (.array(others), true) }
        }
        return isMentioned ? String(JSONValue.object(members).description.dropFirst().dropLast()) : nil
    }
}

extension JSONWriter {
    package mutating func event(_ event: EventDocument) {
        object {
            $0.member("id", event.id)
            $0.member("type", event.type.name)
            $0.member("timestamp", event.at)
            $0.name("data")
            $0.data(of: event)
        }
    }

    /// Writes the event's data, which is the same in every form of an event.
    package mutating func data(of event: EventDocument) {
        object {
            if !event.leaderboard.isEmpty { $0.member("leaderboard", event.leaderboard) }
            if let user = event.user { $0.member("user", user) }
            if !event.details.isEmpty { $0.json(Array(event.details.utf8)) }
        }
    }

    fileprivate mutating func details(of event: FeedEvent) {
        switch event.content {
        case .score(let run): details(of: run, at: event.at)
        case .strike(let result):
            member("score_id", result.subject.score.id)
            score(result.subject.score.score)
            member("reached_at", result.subject.score.at)
            member("exact", result.warnings.isEmpty)
        case .leader(let lead):
            if let window = lead.window, let season = lead.season {
                member("window", window)
                member("season", season)
            }
            score(lead.score)
            if let level = lead.level { members(ofLevel: level) }
            if let former = lead.former {
                name("previous_leader")
                json(Array("{\(EventDocument.mention(of: EventDocument.text(of: former)))}".utf8))
            }
        case .review(let review):
            member("review", review.id)
            member("rule", review.rule.kind.rawValue)
            member("reason", review.finding.reason)
            member("hidden", review.hides)
            levels(of: review.finding)
        case .removal(let removal):
            if let score = removal.score { self.score(score) }
            if let rank = removal.rank { member("rank", rank) }
            if let time = removal.testTime { member("reached_at", time) }
        case .seasonOpened(let window, let season, let isBackfill):
            member("window", window)
            member("season", season.id)
            member("starts_at", season.start)
            member("ends_at", season.end)
            if isBackfill { member("backfill", true) }
        case .seasonClosed(let end):
            member("window", end.window)
            member("season", end.season)
            member("entries", end.entryCount)
            member("hash", end.content.description)
            if end.isBackfill { member("backfill", true) }
            if let first = end.first {
                name("first")
                array(first) { writer, entry in
                    writer.object {
                        $0.member("rank", entry.rank)
                        $0.member("user", EventDocument.text(of: entry.user))
                        $0.score(entry.score)
                    }
                }
            }
        case .seasonSettled(let settled): members(of: settled)
        case .resultSettled(let result): members(of: result, on: event.key.id)
        case .upgrade(_, let season, let upgrade):
            member("window", upgrade.claim.reward.window)
            member("season", season)
            members(of: upgrade)
        case .seasonRemoved(let window, let season):
            member("window", window)
            member("season", season)
        // A deletion has such content if another copy replaces the leaderboard.
        case .definition where event.type == .leaderboardDeleted: member("cause", "clear")
        case .undeletion where event.type == .leaderboardDeleted: member("cause", "undo_clear")
        case .definition(let version): member("version", Int(version))
        // By which others find what they have of a person.
        case .erasure(let user): member("digest", SHA256.digest(of: user).bytes.hexadecimal)
        case .claim(_, let season, let claim):
            member("window", claim.reward.window)
            member("season", season)
            members(of: claim)
        case .membership(let membership):
            member("dimension", membership.dimension)
            member("group", membership.group.isEmpty ? nil : String(decoding: membership.group, as: UTF8.self))
            if let at = membership.at, at != event.at { member("reached_at", at) }
        case .undeletion(let version):
            member("version", Int(version))
            member("restored", true)
        case .deletion, .mark: break
        }
    }

    package mutating func members(of claim: Claim) {
        members(of: claim.reward.scope)
        prizeMembers(of: claim)
    }

    mutating func prizeMembers(of claim: Claim) {
        member("reward", claim.reward.name)
        member("rank", claim.rank)
        name("prize")
        if let prize = claim.reward.prize { json(prize) } else { null() }
        member("claimed_at", claim.claimedAt)
    }

    /// As in the answer to a submission, with what was submitted if it isn't the score itself.
    package mutating func details(of run: FeedEvent.Scored, at time: Timestamp) {
        let outcome = run.outcome
        member("accepted", outcome.status == .accepted)
        score(outcome.score)
        previousScore(outcome.previousScore, columnCount: outcome.score.count)
        member("rank", outcome.rank)
        member("previous_rank", outcome.previousRank)
        if outcome.isHidden { member("hidden", true) }
        if run.submitted != outcome.score {
            name("submitted")
            object { $0.score(run.submitted) }
        }
        if let build = run.build { member("build", build) }
        if let other = run.override { member("operator", other.name) }
        if run.override == .setOnLevel { member("level_only", true) }
        if run.reachedAt != time { member("reached_at", run.reachedAt) }
        if let deviceAt = run.deviceAt { member("device_at", deviceAt) }
        if !outcome.windows.isEmpty {
            name("windows")
            array(outcome.windows) { $0.window($1) }
        }
        if !run.dimensions.isEmpty { member("dimensions", run.dimensions) }
        if let dimensions = run.runDimensions { member("run_dimensions", dimensions) }
        if let level = run.level { members(ofLevel: level) }
        if !run.rankingsOff.isEmpty { array("rankings_off", run.rankingsOff.names) { $0.string($1) } }
        metadata(run.metadata)
    }

    private mutating func members(ofLevel level: FeedEvent.Dimension) {
        member("dimension", level.name)
        member("value", level.value)
    }
}
