import Leaderboards
import NodeCalls

/// The leaderboards that one event loop has served lately. Finding a place takes a SHA-256, and a long ID allocates.
///
/// Each key has one slot, and replaces whatever was there.
struct KnownBoards {
    final class Board {
        let key: LeaderboardKey
        var nameless: NameDirectory.NamelessPeriod?
        private var known: (place: ShardPlace, version: UInt64)?

        init(_ key: LeaderboardKey) { self.key = key }

        func place(among shards: any SortedSetService) -> ShardPlace {
            let version = shards.placesVersion
            if let known, known.version == version { return known.place }
            let place = shards.place(of: key)
            known = (place, version)
            return place
        }
    }

    private static var slotBitCount: Int { 10 }
    private var slots = [Board?](repeating: nil, count: 1 << Self.slotBitCount)

    mutating func board(_ id: UnsafeRawBufferPointer, in project: String) -> Board {
        var text = project
        let seed = text.withUTF8 { Self.hash(UnsafeRawBufferPointer($0), seed: 0) }
        let slot = Int(Self.hash(id, seed: seed) >> (64 - Self.slotBitCount))
        if let board = slots[slot], id.equals(text: board.key.id), board.key.project == project { return board }
        let board = Board(LeaderboardKey(project: project, id: id.text))
        slots[slot] = board
        return board
    }

    mutating func board(_ key: LeaderboardKey) -> Board {
        var id = key.id
        return id.withUTF8 { board(UnsafeRawBufferPointer($0), in: key.project) }
    }

    private static func hash(_ bytes: UnsafeRawBufferPointer, seed: UInt64) -> UInt64 {
        var state = seed
        for index in 0..<bytes.count { state = (state ^ UInt64(bytes[index])) &* 0x9E37_79B9_7F4A_7C15 }
        return state
    }
}
