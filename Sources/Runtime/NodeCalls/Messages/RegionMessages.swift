package import ShardModel

/// A region's introduction, as question and as answer: run its name, varint the epoch of its map.
package struct RegionGreeting: PeerMessage, Hashable {
    package var region: String
    package var epoch: UInt64

    package init(region: String, epoch: UInt64) {
        self.region = region
        self.epoch = epoch
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(region)
        writer.writeVarint(epoch)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        region = try reader.readString()
        epoch = try reader.readVarint()
    }
}

/// A project's name: a run.
package struct ProjectQuestion: PeerMessage, Hashable {
    package var project: String

    package init(_ project: String) { self.project = project }

    package func write(to writer: inout ByteWriter) { writer.writeRun(project) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { project = try reader.readString() }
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
package struct MirrorAnswer: PeerMessage, Hashable {
    private let bytes: [UInt8]
    private let age: Int

    package init(_ answer: Positioned<some PeerMessage>) {
        bytes = answer.encoded
        age = Int(((answer.age ?? .zero) / .milliseconds(1)).rounded(.up))
    }

    package func decoded<Value: PeerMessage>() throws(ByteReader.Problem) -> Positioned<Value> {
        var answer = try Positioned<Value>.decode(bytes)
        answer.age = .milliseconds(age)
        return answer
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(bytes)
        writer.writeCount(age)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        (bytes, age) = (try reader.readArray(), try reader.readCount())
    }
}

/// A region's name: a run.
package struct RegionName: PeerMessage, Hashable {
    package let name: String

    package init(_ name: String) { self.name = name }

    package func write(to writer: inout ByteWriter) { writer.writeRun(name) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { name = try reader.readString() }
}
