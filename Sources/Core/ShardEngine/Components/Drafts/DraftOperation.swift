import Leaderboards
import ShardModel

// Operation 46, a change of a leaderboard's draft. A slot is an index among the leaderboard's seasons.
//
//   u32     leaderboard number
//   u8      0 store: a `ReplayRecord`
//           1 open: run window, run season, i64 start, i64 end, i64 closes at
//           2 seal, 3 discard: varint slot
//           4 score: run user, a `StoredEntry`, optional run operator, varint slots and each as varint
//           5 reorder: varint slot, run user, varint index
//           6 add a member: run user
//           7 exchange: the new definition, a `ReplayRecord`, i64 growth of the counted metadata
struct DraftOperation: LeaderboardOperation {
    var tag: OperationTag { .draft }
    enum Change {
        case store(ReplayRecord)
        case open(window: String, Season, closesAt: Timestamp)
        case seal(slot: Int)
        case discard(slot: Int)
        /// Combines a new score with the user's entries.
        case score(user: [UInt8], StoredEntry, SubmissionTerms.Override?, slots: [Int])
        /// Moves an entry among those with the same score and time.
        case reorder(slot: Int, user: [UInt8], index: Int)
        case addMember([UInt8])
        case exchange(LeaderboardDefinition, ReplayRecord, metadataBytes: Int)
    }

    let leaderboard: UInt32
    let change: Change
}

extension DraftOperation: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        switch change {
        case .store(let replays): writer.write(case: 0, .value(replays))
        case .open(let window, let season, let closesAt):
            writer.write(case: 1, .text(window), .text(season.id))
            for time in [season.start, season.end ?? .never, closesAt] { writer.write(time.milliseconds) }
        case .seal(let slot): writer.write(case: 2, .count(slot))
        case .discard(let slot): writer.write(case: 3, .count(slot))
        case .score(let user, let score, let other, let slots):
            writer.write(UInt8(4))
            writer.writeRun(user)
            score.write(to: &writer)
            writer.writeOptional(other?.rawValue)
            writer.writeCount(slots.count)
            for slot in slots { writer.writeCount(slot) }
        case .reorder(let slot, let user, let index): writer.write(case: 5, .count(slot), .bytes(user), .count(index))
        case .addMember(let user): writer.write(case: 6, .bytes(user))
        case .exchange(let definition, let replays, let metadataBytes):
            writer.write(case: 7, .value(definition), .value(replays))
            writer.write(Int64(metadataBytes))
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        switch try reader.read(UInt8.self) {
        case 0: change = .store(try reader.readValue())
        case 1:
            let window = try reader.readString()
            let season = Season(
                id: try reader.readString(), start: try reader.readTime(), end: try reader.readTime().orNil)
            change = .open(window: window, season, closesAt: try reader.readTime())
        case 2: change = .seal(slot: try reader.readCount())
        case 3: change = .discard(slot: try reader.readCount())
        case 4:
            let user = try reader.readArray()
            let score: StoredEntry = try reader.readValue()
            let other = try reader.readOptionalString().flatMap(SubmissionTerms.Override.init)
            var slots: [Int] = []
            for _ in try reader.readIndices() { slots.append(try reader.readCount()) }
            change = .score(user: user, score, other, slots: slots)
        case 5:
            change = .reorder(slot: try reader.readCount(), user: try reader.readArray(), index: try reader.readCount())
        case 6: change = .addMember(try reader.readArray())
        case 7:
            change = .exchange(
                try LeaderboardDefinition(from: &reader), try reader.readValue(),
                metadataBytes: Int(try reader.read(Int64.self)))
        default: throw .invalid("change of a draft")
        }
    }
}
