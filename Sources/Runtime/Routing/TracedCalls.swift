import Leaderboards
package import NodeCalls
package import NodeRuntime
import ShardModel
package import Telemetry

// Traces between nodes. Both calls are text:
//
//   traced          the caller's traceparent, a space, the name of an operation, a space, then its request as it is
//   trace-of-event  the id of an event. The answer is a traceparent, or empty

extension PeerLinks {
    /// `call`, with a span if the task is traced. A node that knows no traces is asked again without.
    func callInTrace(
        _ operation: PeerOperation, _ request: [UInt8], to node: UInt64, within time: Duration
    ) async throws(ServiceError) -> [UInt8] {
        guard let span = TraceSpan.begin("call \(operation.rawValue)", .client) else {
            return try await call(operation, request, to: node, within: time)
        }
        var answer: [UInt8]?
        defer { span.finish(hasFailed: answer == nil) }
        do throws(ServiceError) {
            answer = try await call(
                .traced, "\(span.context) \(operation.rawValue) ".utf8 + request, to: node, within: time)
        } catch {
            guard error == .unknownOperation else { throw error }
            answer = try await call(operation, request, to: node, within: time)
        }
        return answer!
    }
}

/// Answers both calls.
package struct TraceHandler: PeerHandler {
    private let base: any PeerHandler

    package init(_ base: any PeerHandler) { self.base = base }

    package func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        if operation == .traceOfEvent {
            return Array((LogMark(event: String(decoding: request, as: UTF8.self))?.trace?.description ?? "").utf8)
        }
        guard operation == .traced else { return nil }
        let parts = request.split(separator: UInt8(ascii: " "), maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.count == 3 else { return nil }
        let (parent, name) = (String(decoding: parts[0], as: UTF8.self), String(decoding: parts[1], as: UTF8.self))
        let span = TraceSpan.begin(name, .server, in: TraceContext(traceparent: parent))
        defer { span?.finish() }
        return await Tracer.$current.withValue(span?.context) {
            await base.answer(PeerOperation(rawValue: name), Array(parts[2]))
        }
    }
}

/// Finds the trace of the request that caused an event, as long as the shard's owner remembers it.
package struct EventTraces: Sendable {
    private let node: Node
    private let links: (any PeerLinks)?

    /// - Parameter links: nil for a standalone node
    package init(_ node: Node, links: (any PeerLinks)?) {
        self.node = node
        self.links = links
    }

    package func context(of event: String) async -> TraceContext? {
        guard Tracer.shared != nil, let origin = LogMark(event: event),
            origin.shard.number < node.places.layout.shardCount
        else {
            return nil
        }
        if let own = origin.trace { return own }
        guard let links, let owner = node.owner(at: ShardPlace(index: Int(origin.shard.number))),
            let answer = try? await links.call(.traceOfEvent, Array(event.utf8), to: owner, within: .seconds(1))
        else { return nil }
        return TraceContext(traceparent: String(decoding: answer, as: UTF8.self))
    }
}

extension LogMark {
    /// The operation that an event's id names. Its time doesn't matter to a trace.
    fileprivate init?(event id: String) { self.init(event: id, at: Timestamp(milliseconds: 0)) }

    fileprivate var trace: TraceContext? {
        Tracer.shared?.operations.context(ofOperation: operation, record: record, shard: shard.number)
    }
}
