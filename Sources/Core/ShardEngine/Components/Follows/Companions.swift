import RankTrees
package import ShardModel

/// The players of a ranking among friends or in a circle, with their profiles. One buffer holds three runs for each.
package struct Companions: Hashable, ByteCoded {
    /// Valid during `forEach`. What the player lacks has no bytes.
    package struct StoredProfile {
        fileprivate let name: UnsafeRawBufferPointer
        fileprivate let details: UnsafeRawBufferPointer

        package var appearance: Appearance {
            var appearance = Appearance(name: name.isEmpty ? nil : String(decoding: name, as: UTF8.self))
            if details.isEmpty { return appearance }
            var reader = ByteReader(details)
            // An unreadable note must not expose its player.
            appearance.details = (try? ProfileFields(from: &reader)).map { ProfileDetails($0) } ?? .anonymous
            return appearance
        }
    }

    private var bytes: [UInt8] = []
    package private(set) var count = 0

    package init() {}

    /// - Parameter players: the bytes of each one's `StoredPlayer`
    init(_ players: [Notes.Bytes], in notes: Notes) {
        let (players, none) = (players.map { StoredPlayer($0) }, Notes.Bytes(start: nil, count: 0))
        var details: [Notes.Bytes] = []
        if notes.hasProfileDetails {
            details.reserveCapacity(players.count)
            let tag = ProfileKey.detailsTag
            notes.visit(players, lead: { UInt64(tag) << 56 | NotePage.lead(of: $0.profileKey) >> 8 }) { player in
                FixedWriter.with(capacity: 1 + player.profileKey.count) { key in
                    key.write(tag)
                    key.write(bytes: player.profileKey)
                    details.append(notes.value(of: key.bytes) ?? none)
                }
            }
        }
        var writer = ByteWriter(capacity: 80 * players.count)
        var rest = details.makeIterator()
        notes.visit(players, lead: { NotePage.lead(of: $0.profileKey) }) { player in
            writer.writeRun(player.user)
            writer.writeRun(notes.value(of: player.profileKey).map(StoredName.text(in:)) ?? none)
            writer.writeRun(rest.next() ?? none)
        }
        (bytes, count) = (writer.bytes, players.count)
    }

    package func forEach(_ body: (_ user: UnsafeRawBufferPointer, _ profile: StoredProfile) -> Void) {
        bytes.withUnsafeBytes {
            var runs = ByteStrings($0)
            while let user = runs.next(), let name = runs.next(), let details = runs.next() {
                body(user, StoredProfile(name: name, details: details))
            }
        }
    }

    /// Without other anonymous players, if there is a viewer.
    package func users(seenBy viewer: [UInt8]?) -> [[UInt8]] {
        var users: [[UInt8]] = []
        forEach { user, profile in
            if viewer?.elementsEqual(user) != false || !profile.appearance.isAnonymous { users.append(Array(user)) }
        }
        return users
    }

    /// `MemberTable.noSlot` for those who aren't members.
    func memberSlots(in members: Members) -> [UInt32] {
        bytes.withUnsafeBytes { bytes in
            var (runs, names) = (ByteStrings(bytes), [Range<Int>]())
            names.reserveCapacity(count)
            while let user = runs.next(), runs.next() != nil, runs.next() != nil {
                let start = user.isEmpty ? 0 : user.baseAddress! - bytes.baseAddress!
                names.append(start..<start + user.count)
            }
            var slots = [UInt32](repeating: MemberTable.noSlot, count: names.count)
            slots.withUnsafeMutableBufferPointer { slots in
                names.withUnsafeBufferPointer { members.table.find(bytes, at: $0, into: slots) }
            }
            return slots
        }
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeCount(count)
        writer.writeRun(bytes)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        count = try reader.readCount(atMost: 1 << 16)
        bytes = try reader.readArray()
    }
}

/// A note's value that names a player: runs of their ID and their `ProfileKey`, so that a ranking converts neither.
/// Valid while its bytes are.
struct StoredPlayer {
    let user: Notes.Bytes
    let profileKey: Notes.Bytes

    init(_ bytes: Notes.Bytes) {
        var runs = ByteStrings(bytes)
        user = runs.next() ?? Notes.Bytes(start: nil, count: 0)
        profileKey = runs.next() ?? user
    }

    static func bytes(of user: [UInt8]) -> [UInt8] {
        var writer = ByteWriter()
        writer.writeRun(user)
        writer.writeRun(ProfileKey(user: user).bytes)
        return writer.bytes
    }
}
