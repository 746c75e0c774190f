import ShardModel

/// Reads a request of another node, carries it out, and returns the answer in bytes.
package func carryOut<Request: PeerMessage, Value: PeerMessage>(
    _ request: [UInt8], _ body: (Request) async throws(ServiceError) -> Value
) async -> [UInt8] {
    do throws(ServiceError) {
        return PeerAnswer(.success(try await body(try decodeRequest(request)))).encoded
    } catch {
        return PeerAnswer<Value>(.failure(error)).encoded
    }
}

/// An unreadable request has changed nothing.
package func decodeRequest<Request: PeerMessage>(_ bytes: [UInt8]) throws(ServiceError) -> Request {
    do {
        return try Request.decode(bytes)
    } catch {
        throw .unavailable("a request of another node can't be read: \(error)", retryAfter: 1)
    }
}

/// The value that another node returned; throws the error that it returned instead. After an unreadable answer nobody knows what
/// the call has changed.
package func decodeAnswer<Value: PeerMessage>(_ bytes: [UInt8]) throws(ServiceError) -> Value {
    let answer: PeerAnswer<Value>
    do {
        answer = try PeerAnswer<Value>.decode(bytes)
    } catch {
        throw .outcomeUnknown("the answer of another node can't be read: \(error)")
    }
    return try answer.result.get()
}
