package import NodeCalls
internal import ShardModel

/// A call that a third node passes on, because the link to its target is broken. It is never passed on twice.
struct RelayedCall: PeerMessage, FieldCoded {
    var target: UInt64
    var name: String
    var milliseconds: Int
    var request: [UInt8]

    static let operation: PeerOperation = "relay"
    static let layout = Layout(
        Self.init(target:name:milliseconds:request:), .fixed(\.target), .text(\.name), .count(\.milliseconds),
        .bytes(\.request))

    /// The target's answer, or the error of the second hop, which says whether the call may have been carried out.
    static func answer(in bytes: [UInt8]) -> Result<[UInt8], ServiceError> {
        Result { () throws(ServiceError) in try (decodeAnswer(bytes) as PeerBytes).bytes }
    }
}

extension RelayedCall {
    init(_ operation: PeerOperation, _ request: [UInt8], to target: UInt64, within time: Duration) {
        self.init(
            target: target, name: operation.rawValue, milliseconds: max(1, Int(time / .milliseconds(1))),
            request: request)
    }
}

extension NodeLinks: PeerHandler {
    /// Passes a call on for another node.
    package func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        guard operation == RelayedCall.operation else { return nil }
        return await carryOut(request) { (relayed: RelayedCall) async throws(ServiceError) in
            PeerBytes(
                try await call(
                    PeerOperation(rawValue: relayed.name), relayed.request, to: relayed.target,
                    within: .milliseconds(relayed.milliseconds), mayRelay: false))
        }
    }
}
