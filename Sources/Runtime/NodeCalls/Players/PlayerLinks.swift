import AsyncIO
import Leaderboards
package import ShardModel

/// Treats a guest and their linked logins as one player (docs/internals/players.md). Shards compare ids literally, so a
/// front end resolves those of a request before it does anything else.
///
/// A linked login stands for its guest, except on a leaderboard that has scores under the login's own id.
package struct PlayerLinks: Sendable {
    let service: any LeaderboardService
    let project: String

    /// Reads accept old links while the player directory is unreachable.
    private static let linkAgeMax = Duration.seconds(86_400)

    package init(_ service: any LeaderboardService, project: String) {
        // Links are the same from every point of view.
        self.service = (service as? PlayerService)?.base ?? service
        self.project = project
    }

    package func player(_ id: [UInt8], on leaderboard: String?, reading: ReadOptions? = nil)
        async throws(ServiceError) -> [UInt8]
    {
        try await guests(of: [id], on: leaderboard, reading: reading)[id] ?? id
    }

    /// The guest of each id that stands for one.
    ///
    /// - Parameter reading: nil if the request may change something
    package func guests(of ids: [[UInt8]], on leaderboard: String?, reading: ReadOptions? = nil)
        async throws(ServiceError) -> [[UInt8]: [UInt8]]
    {
        var logins = Set(ids.filter(\.mayBeLogin))
        guard !logins.isEmpty else { return [:] }
        var options = reading ?? ReadOptions()
        // Otherwise each score of a login would wait for two syncs.
        options.relaxed = true
        let own = try await presence(of: Array(logins), on: leaderboard, options)
        logins.subtract(own.scored)
        if logins.isEmpty { return [:] }

        let age = ReadOptions(ageMax: reading?.ageMax, ageMaxOnError: reading == nil ? nil : Self.linkAgeMax)
        let question = LinksQuestion(project: project, options: age, ids: UserNames(Array(logins)))
        let directory = reading == nil ? service : service.forPlay
        let players = try await directory.answer(question).value.names
        var guests: [[UInt8]: [UInt8]] = [:]
        for (login, player) in zip(question.ids.names, players) where player != login { guests[login] = player }
        // An earlier release banned only the login, whose scores must not escape to the guest.
        let banned = try await presence(of: own.banned.compactMap { guests[$0] }, on: leaderboard, options).banned
        for login in own.banned where !banned.contains(guests[login] ?? []) { guests[login] = nil }
        return guests
    }

    /// Gives the scores of linked logins to their guests, on the leaderboards that the caller may use.
    package func resolve(_ batch: inout SubmissionBatch, on mayUse: (String) -> Bool = { _ in true })
        async throws(ServiceError)
    {
        let users = batch.submissions.map { Array(batch.text($0.user)) }
        let places = Dictionary(grouping: users.indices.filter { users[$0].mayBeLogin }) {
            batch.text(batch.submissions[$0].leaderboard)
        }
        for ids in places.keys.filter({ mayUse(String(decoding: $0, as: UTF8.self)) }).chunks(of: 16) {
            let found = try await ids.concurrentMap { id throws(ServiceError) in
                try await guests(of: places[id]!.map { users[$0] }, on: String(decoding: id, as: UTF8.self))
            }
            for (id, guests) in zip(ids, found) {
                let slices = guests.mapValues { batch.append($0) }
                for place in places[id]! {
                    if let slice = slices[users[place]] { batch.submissions[place].user = slice }
                }
            }
        }
    }

    func account(of id: [UInt8]) async throws(ServiceError) -> AccountState {
        guard id.withUnsafeBytes({ $0.isGuest || $0.mayBeLogin }) else { return AccountState(user: id) }
        return try await service.answer(AccountQuestion(id, in: project)).value
    }

    /// Empty without a leaderboard.
    func presence(of ids: [[UInt8]], on leaderboard: String?, _ options: ReadOptions = ReadOptions())
        async throws(ServiceError) -> PlayerPresence
    {
        guard let leaderboard, !ids.isEmpty else { return PlayerPresence() }
        let question = PresenceQuestion(key: key(leaderboard), options: options, ids: UserNames(ids))
        do throws(ServiceError) {
            return try await service.answer(question).value
        } catch {
            guard error.isUnknownLeaderboard else { throw error }
            return PlayerPresence()
        }
    }

    /// Asks every leaderboard and sorted set of the project, and returns those that may have something, by id.
    func presenceEverywhere(of ids: [[UInt8]]) async throws(ServiceError) -> [String: PlayerPresence] {
        var found: [String: PlayerPresence] = [:]
        var unlisted = Set(try await moderatedKeys())
        var last: String?
        repeat {
            let keys = try await service.keys(ofProject: project, after: last, countMax: 1000)
            unlisted.subtract(keys)
            for batch in (keys.isEmpty ? unlisted.sorted() : keys).chunks(of: 16) {
                let answers = try await batch.concurrentMap { key throws(ServiceError) in
                    try await presence(of: ids, on: key.id)
                }
                for (key, answer) in zip(batch, answers) where answer.mayHaveData { found[key.id] = answer }
            }
            last = keys.last?.id
        } while last != nil
        return found
    }

    /// The keys of sorted sets that hide guests or logins. Such a ban outlasts its set.
    func moderatedKeys() async throws(ServiceError) -> [LeaderboardKey] {
        let found = try await service.keysOfShards(of: project).concurrentMap { key throws(ServiceError) in
            try await service.answer(ModeratedKeysQuestion(key: key)).value
        }
        return found.joined().sorted()
    }

    func key(_ leaderboard: String) -> LeaderboardKey { LeaderboardKey(project: project, id: leaderboard) }
}
