import Leaderboards
import ShardModel

/// The key of a note: a letter and runs. Components declare their letters in `storage`, and the kernel has `b`, `s`
/// and 0xA7.
struct NoteKey<Value> {
    let bytes: [UInt8]

    init(in prefix: [UInt8] = [], _ letter: Unicode.Scalar, _ parts: [UInt8]...) {
        var writer = ByteWriter()
        writer.write(UInt8(ascii: letter))
        for part in parts { writer.writeRun(part) }
        bytes = prefix + writer.bytes
    }
}

/// The keys of notes about a whole leaderboard.
enum Note {}

/// The keys of notes that go when their season does.
struct SeasonNote {
    let prefix: [UInt8]

    init(window: String, season: String) { prefix = NoteKey<Never>("s", Array(window.utf8), Array(season.utf8)).bytes }

    /// An empty note that marks a backfill until it is sealed.
    var backfill: [UInt8] { NoteKey<Never>(in: prefix, "b").bytes }
}

extension Leaderboard.SeasonSlot {
    var note: SeasonNote { SeasonNote(window: window, season: season.id) }
}

extension Note {
    /// The first run after the letter, which is the player in every note about one. Nil if no run follows.
    static func player(inKey key: UnsafeRawBufferPointer) -> UnsafeRawBufferPointer? {
        var reader = ByteReader(key)
        do throws(ByteReader.Problem) {
            if try reader.read(UInt8.self) == seasons[0] {
                for _ in 0..<2 { _ = try reader.readRun() }
                _ = try reader.read(UInt8.self)
            }
            return try reader.readRun()
        } catch {
            return nil
        }
    }

    static let seasons = Array(SeasonNote(window: "", season: "").prefix.prefix(1))
}
