import Synchronization

/// Where clients reach a server, which is known once it listens.
final class ServedAddress: Sendable {
    private let value = Mutex("")

    var text: String {
        get { value.withLock { $0 } }
        set { value.withLock { $0 = newValue } }
    }
}
