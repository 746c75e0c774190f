internal import Leaderboards
import NodeCalls
package import ShardModel

/// Asks each of several shards for the next keys of a project:
///
///   run     project
///   varint  shards, then for each: varint number, place, varint keys at most
///
/// where a place is u8 0 and an optional id, or u8 1 and u64 hash.
package struct KeysQuestion: PeerMessage, Hashable {
    package var project: String
    package var questions: [KeyGathering.Question]

    package init(project: String, _ questions: [KeyGathering.Question]) {
        self.project = project
        self.questions = questions
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        writer.writeVarint(UInt64(questions.count))
        for question in questions {
            writer.writeCount(question.shard)
            switch question.place {
            case .behind(let id):
                writer.write(UInt8(0))
                writer.writeOptional(id)
            case .hash(let hash):
                writer.write(UInt8(1))
                writer.write(hash)
            }
            writer.writeCount(question.countMax)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        project = try reader.readString()
        questions = []
        for _ in 0..<(try reader.readCount(atMost: 1 << 16)) {
            let shard = try reader.readCount(atMost: ShardPlace.numberMax)
            let place: KeyPlace
            switch try reader.read(UInt8.self) {
            case 0: place = .behind(id: try reader.readOptionalString())
            case 1: place = .hash(try reader.read())
            default: throw .invalid("place of a key")
            }
            questions.append(KeyGathering.Question(shard: shard, place: place, countMax: try reader.readCount()))
        }
    }
}
