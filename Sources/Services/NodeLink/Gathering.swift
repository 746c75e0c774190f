internal import NIOCore
internal import Synchronization

/// Collects elements from any thread for one event loop, which takes them together: all elements of one turn of the
/// loop cost one wake-up and one system call.
final class Gathering<Element: Sendable>: Sendable {
    private let eventLoop: any EventLoop
    private let elements = Mutex<[Element]>([])

    init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    /// - Parameter take: called on the event loop, with what was added since the last call
    func add(_ element: Element, _ take: @escaping @Sendable ([Element]) -> Void) {
        let isFirst = elements.withLock { elements in
            elements.append(element)
            return elements.count == 1
        }
        if isFirst { eventLoop.execute { take(self.elements.withLock { exchange(&$0, with: []) }) } }
    }
}
