import Cryptography
import Leaderboards
import RankTrees
import ShardModel

/// Stands in for an erased player in one leaderboard, so that bans and reviews still reach their kept places.
///
/// To the rest of the shard, it is a player without entries. It follows from the seeded hash of the former name, which
/// the leaderboard keeps anyway, so an erasure that a partial restore repeats leads to the same one.
struct Pseudonym {
    static let prefix = Array(ErasedPlaces.pseudonymPrefix.utf8)
    /// A player's further erasures share the last pseudonym.
    static let generationMax = 63

    /// Tells apart the erasures of a player who has returned.
    let generation: Int
    let name: [UInt8]

    init(nameHash: UInt64, generation: Int) {
        var writer = ByteWriter()
        writer.write(nameHash)
        writer.writeCount(generation)
        self.generation = generation
        name = Self.prefix + Array(SHA256.digest(of: writer.bytes).bytes.prefix(8)).hexadecimal.utf8
    }

    /// Says that its player was banned only after their erasure had kept their places.
    fileprivate static func laterBanTrace(of name: [UInt8]) -> IDHash { IDHash(of: [0] + name) }
}

extension Members {
    /// Nil unless the member is erased and their rows stay.
    func pseudonym(of member: UInt32) -> [UInt8]? {
        guard let erased = erasureNote(of: member) else { return nil }
        if let known = erased.pseudonymInWhole ?? erased.cachedPseudonym { return known }
        let name = Pseudonym(nameHash: nameHash(of: member), generation: erased.generation).name
        states.erased[member]?.cachedPseudonym = name
        return name
    }

    var pseudonyms: [[UInt8]] { withdrawn.keys.sorted().compactMap(pseudonym) }

    func isPseudonym(_ user: [UInt8]) -> Bool { user.starts(with: Pseudonym.prefix) && pseudonyms.contains(user) }

    /// Hashes that tell a partial restore what erasures did to places, where the list of bans would mislead it.
    ///
    /// - Parameter banned: the players whom the leaderboard or the project bans
    func erasureTraces(banned: @autoclosure () -> [[UInt8]]) -> [IDHash] {
        var traces: [IDHash] = []
        notes.forEachNote(withPrefix: Note.forfeits) { key, _ in traces.append(IDHash(of: key)) }
        if withdrawn.isEmpty { return traces }
        let hashes = Set(banned().map { name in name.withUnsafeBytes { table.hash(of: $0) } })
        let kept = withdrawn.filter { hashes.contains($0.value) }.keys.compactMap(pseudonym)
        return traces + kept.map(Pseudonym.laterBanTrace).sorted { $0.value < $1.value }
    }

    /// The trace that a banned player's first erasure leaves.
    func firstForfeitTrace(of user: [UInt8]) -> IDHash {
        let hash = user.withUnsafeBytes { table.hash(of: $0) }
        return IDHash(of: Note.forfeit(of: Pseudonym(nameHash: hash, generation: 0)))
    }

    /// Whether a player in a backup had lost their places by the time of their erasure.
    ///
    /// - Parameter traces: the hashes of banned players, and the `erasureTraces` of later copies
    func hasForfeited(_ user: [UInt8], accordingTo traces: Set<IDHash>) -> Bool {
        let next = nextPseudonym(of: user)
        if traces.contains(IDHash(of: Note.forfeit(of: next))) { return true }
        // The erasure may not have reached the copy yet, and never reaches a tombstone.
        return traces.contains(IDHash(of: user)) && !traces.contains(Pseudonym.laterBanTrace(of: next.name))
    }

    /// The one that a player would get if they were erased now. O(withdrawn members).
    func nextPseudonym(of user: [UInt8]) -> Pseudonym {
        let hash = user.withUnsafeBytes { table.hash(of: $0) }
        let taken = withdrawn.compactMap { $0.value == hash ? erasureNote(of: $0.key)?.generation : nil }
        for generation in 0..<Pseudonym.generationMax where !taken.contains(generation) {
            let next = Pseudonym(nameHash: hash, generation: generation)
            // A ban outlasts the seasons that it was meant for.
            if find(next.name) == nil, notes[Note.forfeit(of: next)] == nil { return next }
        }
        return Pseudonym(nameHash: hash, generation: Pseudonym.generationMax)
    }
}
