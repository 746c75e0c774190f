package import ShardModel

/// A region's introduction, as question and as answer. The epoch is that of its map.
package struct RegionGreeting: Hashable, FieldCoded {
    package var region: String
    package var epoch: UInt64

    package init(region: String, epoch: UInt64) {
        self.region = region
        self.epoch = epoch
    }

    package static let layout = Layout(Self.init, .text(\.region), .varint(\.epoch))
}

/// A question for a region's mirror of another one: run the call's name, run its request, varint the accepted age in milliseconds.
package struct MirrorQuestion: PeerMessage {
    package let question: any LeaderboardQuestion
    package let ageMax: Duration

    package init(_ question: any LeaderboardQuestion, ageMax: Duration) {
        self.question = question
        self.ageMax = ageMax
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(type(of: question).operation.rawValue)
        writer.writeRun(question.encoded)
        writer.writeCount(Int(ageMax / .milliseconds(1)))
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        guard
            let kind = LeaderboardCalls.byOperation[PeerOperation(rawValue: try reader.readString())]
                as? any LeaderboardQuestion.Type
        else {
            throw .invalid("question")
        }
        question = try kind.decode(try reader.readArray())
        ageMax = .milliseconds(try reader.readCount())
    }
}

/// run the answer with its position, varint its age in milliseconds.
package struct MirrorAnswer: Hashable, FieldCoded {
    private let bytes: [UInt8]
    private let age: Int

    package static let layout = Layout(Self.init, .bytes(\.bytes), .count(\.age))
}

extension MirrorAnswer {
    package init(_ answer: Positioned<some PeerMessage>) {
        bytes = answer.encoded
        age = Int(((answer.age ?? .zero) / .milliseconds(1)).rounded(.up))
    }

    package func decoded<Value: PeerMessage>() throws(ByteReader.Problem) -> Positioned<Value> {
        var answer = try Positioned<Value>.decode(bytes)
        answer.age = .milliseconds(age)
        return answer
    }
}

/// The name of a region or a project.
package struct PeerName: Hashable, FieldCoded {
    package let name: String

    package init(_ name: String) { self.name = name }

    package static let layout = Layout(Self.init, .text(\.name))
}
