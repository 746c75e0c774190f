import AsyncIO
import CCurl
import Synchronization

/// Hands a response from the client's thread to one task, and wakes that task only for the event that it waits for.
final class ResponseBuffer: Sendable {
    enum Event { case head, bytes, end }

    private struct State {
        var head: OutgoingResponse?
        var bytes: [UInt8] = []
        var isPaused = false
        var hasEnded = false
        var failure: OutgoingError?
        var reader: (event: Event, continuation: CheckedContinuation<Void, Never>)?

        func has(_ event: Event) -> Bool {
            switch event {
            case .head: hasEnded || head != nil
            case .bytes: hasEnded || !bytes.isEmpty
            case .end: hasEnded
            }
        }
    }

    private let state = Mutex(State())
    private let capacity: Int
    private let isStreamed: Bool

    init(capacity: Int, isStreamed: Bool) {
        self.capacity = capacity
        self.isStreamed = isStreamed
    }

    func begin(_ head: OutgoingResponse) { update { $0.head = head } }

    func append(_ bytes: some Collection<UInt8>) -> laurel_flow {
        update { state in
            if state.hasEnded { return .abort }
            let room = capacity - state.bytes.count
            if bytes.count <= room || isStreamed && state.bytes.isEmpty {
                state.bytes.append(contentsOf: bytes)
                return .proceed
            }
            if isStreamed {
                state.isPaused = true
                return .pause
            }
            state.bytes.append(contentsOf: bytes.prefix(room))
            (state.hasEnded, state.failure) = (true, .responseTooLong)
            return .abort
        }
    }

    /// Returns false, and changes nothing, if the response has already ended.
    @discardableResult
    func end(_ failure: OutgoingError?) -> Bool {
        update { state in
            if state.hasEnded { return false }
            (state.hasEnded, state.failure) = (true, failure)
            return true
        }
    }

    func wait(for event: Event) async {
        await withCheckedContinuation { continuation in update { $0.reader = (event, continuation) } }
    }

    func response() throws(OutgoingError) -> OutgoingResponse {
        let state = state.withLock { $0 }
        // libcurl reports success if the connection closes amid the headers.
        guard var response = state.head else { throw state.failure ?? .connectionClosed }
        (response.received, response.failure) = (state.bytes, state.failure)
        return response
    }

    /// Removes the unread bytes. Throws the transfer's error once there are none.
    func take() throws(OutgoingError) -> (bytes: [UInt8], wasPaused: Bool) {
        let taken = state.withLock { state in
            defer { (state.bytes, state.isPaused) = ([], false) }
            return state
        }
        if taken.bytes.isEmpty, let failure = taken.failure { throw failure }
        return (taken.bytes, taken.isPaused)
    }

    private func update<Value: Sendable>(_ change: (inout State) -> Value) -> Value {
        var ready: CheckedContinuation<Void, Never>?
        defer { ready?.resume() }
        return state.withLock { state in
            let value = change(&state)
            if let reader = state.reader, state.has(reader.event) { (ready, state.reader) = (reader.continuation, nil) }
            return value
        }
    }
}
