import Synchronization

/// A value that several threads change.
final class Mutable<Value: Sendable>: Sendable {
    private let state: Mutex<Value>

    init(_ value: Value) { state = Mutex(value) }

    var value: Value {
        get { state.withLock { $0 } }
        set { state.withLock { $0 = newValue } }
    }

    /// Changes the value atomically.
    func change(_ body: (inout Value) -> Void) { state.withLock { body(&$0) } }
}
