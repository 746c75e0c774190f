internal import NIOCore
import NodeCalls
internal import RedisProtocol

// The protocol of a link, all of it RESP. First, and once:
//
//   LAUREL.HELLO <lowest version> <highest version> <cluster> <own number> <number of the node that is meant>
//     *2 :version :number       the highest version that both speak; the number of who answers
//     -NOPROTO, -WRONGCLUSTER, -WRONGNODE …   and the connection is closed
//
// Then any number of calls, without waiting for answers. Answers come in any order:
//
//   LAUREL.CALL <number> <operation> <request>
//     *2 :number $answer
//     *2 :number -NOTDONE unknown operation
//     *2 :number -TOOLARGE …             it was carried out, and its answer can't be sent
//
// A stopping node says so. It answers all calls sent before the other side read that; the other side closes the
// connection when no call is under way:
//
//     +LAUREL.BYE
enum PeerProtocol {
    /// The protocol versions that this version of Laurel speaks. To change a layout, add a version and keep the ones
    /// before it for one release.
    static let versions: ClosedRange<Int64> = 1...1

    static let farewell = "LAUREL.BYE"
    static let notDone = "NOTDONE unknown operation"
    static let tooLarge = "TOOLARGE the answer is larger than nodes send each other"

    /// The meaning of an error in place of an answer.
    static func error(_ text: String) -> ServiceError {
        text.hasPrefix("NOTDONE ") ? .unknownOperation : .outcomeUnknown(text)
    }

    static func greeting(_ configuration: NodeLinkConfiguration, to node: UInt64) -> ByteBuffer {
        let words = [
            "LAUREL.HELLO", "\(versions.lowerBound)", "\(versions.upperBound)", configuration.cluster,
            "\(configuration.node)", "\(node)",
        ]
        var writer = ReplyWriter()
        writer.arrayHeader(words.count)
        for word in words { writer.bulk(word) }
        return writer.buffer
    }

    static func write(_ number: Int64, _ operation: String, _ request: [UInt8], to output: inout ByteBuffer) {
        var writer = ReplyWriter()
        swap(&writer.buffer, &output)
        writer.buffer.reserveCapacity(minimumWritableBytes: request.count + 96)
        writer.arrayHeader(4)
        writer.bulk("LAUREL.CALL")
        writer.bulk(String(number))
        writer.bulk(operation)
        writer.bulk(request)
        swap(&writer.buffer, &output)
    }
}

/// A greeting as it arrived.
struct Greeting: Hashable {
    var versions: ClosedRange<Int64>
    var cluster: String
    var node: UInt64
    var meant: UInt64
}

extension Greeting {
    /// Nil if the arguments aren't a greeting.
    init?(_ arguments: CommandArguments) {
        guard arguments.isNamed("laurel.hello"), arguments.count >= 6, let lowest = arguments.integer(at: 1),
            let highest = arguments.integer(at: 2), lowest <= highest, let node = UInt64(arguments.string(at: 4)),
            let meant = UInt64(arguments.string(at: 5))
        else { return nil }
        self.init(versions: lowest...highest, cluster: arguments.string(at: 3), node: node, meant: meant)
    }

    /// The highest common version, or the reason for a refusal.
    func version(for configuration: NodeLinkConfiguration) -> Result<Int64, LinkError> {
        guard cluster == configuration.cluster else {
            return .failure(LinkError("WRONGCLUSTER this node belongs to another cluster than '\(cluster)'"))
        }
        guard meant == configuration.node else {
            return .failure(LinkError("WRONGNODE this is node \(configuration.node), not \(meant)"))
        }
        guard versions.overlaps(PeerProtocol.versions) else {
            let ours = PeerProtocol.versions
            return .failure(
                LinkError(
                    "NOPROTO this node speaks versions \(ours.lowerBound) to \(ours.upperBound) of the protocol between nodes, not "
                        + "\(versions.lowerBound) to \(versions.upperBound)"))
        }
        return .success(min(versions.upperBound, PeerProtocol.versions.upperBound))
    }
}
