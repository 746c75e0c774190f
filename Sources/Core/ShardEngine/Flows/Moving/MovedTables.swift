import Leaderboards
import ShardModel

/// What a move takes of a `ManifestTable`, and where that goes in a `Parcel`.
protocol MovedTable {
    /// Adds what leaves with some projects, and with the keys that have a destination.
    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    func admit(_ unpacked: UnpackedParcel)
}

extension Shard {
    func movedTable(_ section: ManifestSection) -> any MovedTable {
        switch section {
        case .recentRequests: RecentRequests(shard: self)
        case .uploads: uploads
        case .usage: UsageSection(shard: self)
        case .bans: bans
        case .moves: MoveSection(shard: self)
        case .adoptions: adoptions
        case .requestArchive: ArchivedRequests(shard: self)
        }
    }
}

extension RecentRequests: MovedTable {
    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    {
        let destinations = set.destinations
        shard.idempotencyKeys.requests.forEachAnswer { name, answer in
            guard let child = destinations[answer.leaderboard]?.first,
                let key = shard.leaderboards[answer.leaderboard]?.key
            else { return }
            set.shares[child, default: Parcel()].requests.append(Parcel.Request(name: name, key: key, answer: answer))
        }
    }

    func admit(_ unpacked: UnpackedParcel) {
        for var request in unpacked.parcel.requests {
            guard let number = shard.numbers[request.key] else { continue }
            request.answer.leaderboard = number
            shard.idempotencyKeys.requests.remember(request.answer, for: request.name, at: request.answer.time)
        }
    }
}

extension ArchivedRequests: MovedTable {
    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    {
        set.shipments = shard.idempotencyKeys.shipments(by: destination)
        set.archiveByteCountMax = shard.idempotencyKeys.archive.byteCountMax
    }

    func admit(_ unpacked: UnpackedParcel) {
        for arrived in unpacked.parcel.arrivedRequests { shard.idempotencyKeys.admit(arrived) }
    }
}

extension Uploads: MovedTable {
    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    {
        set.uploads = table
        set.uploads?.keep(projects: goes)
    }

    func admit(_ unpacked: UnpackedParcel) {
        guard let arrived = unpacked.uploads else { return }
        if let prefix = unpacked.parcel.movedUploadPrefix {
            if table.line(of: prefix, at: shard.time) == Self.acceptedLine { table.add(arrived) }
            return
        }
        // A restore can join the shards of several sections.
        if shard.moves.division == nil { table.add(arrived) } else { table = arrived }
    }
}

extension UsageSection: MovedTable {
    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    {
        set.counters = shard.usage.sorted.map { ($0.project, $0.counters) }
    }

    func admit(_ unpacked: UnpackedParcel) {}
}

extension Bans: MovedTable {
    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    {
        set.bans = banning.filter { goes($0.project) }.map { ($0.project, $0.bannedNames) }
    }

    func admit(_ unpacked: UnpackedParcel) {
        for (project, users) in unpacked.parcel.bans { ban(users, in: project) }
    }
}

extension MoveSection: MovedTable {
    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    {
        for move in shard.moves.sortedHomes {
            if let child = destination(move.key) { set.shares[child, default: Parcel()].homes.append(move) }
        }
    }

    func admit(_ unpacked: UnpackedParcel) {
        for move in unpacked.parcel.homes { shard.moves.homes[move.key] = move }
    }
}

extension Adoptions: MovedTable {
    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    {
        for operation in shard.usage.adoptionOperations where goes(operation.project) {
            guard case .moderate(let key, _) = operation else {
                set.patterns.append(operation)
                continue
            }
            if let child = destination(key) { set.shares[child, default: Parcel()].adoptions.append(operation) }
        }
    }

    func admit(_ unpacked: UnpackedParcel) {
        for operation in unpacked.parcel.adoptions { apply(operation) }
    }
}
