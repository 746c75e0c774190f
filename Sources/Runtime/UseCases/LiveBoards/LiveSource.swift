package import NIOCore
package import NodeCalls
package import ShardModel

/// A page of a ranking that can be watched: how it is asked for, and how it is written down.
package struct LiveSource: Sendable {
    /// Everything that decides what the page shows. Watchers of the same source share one page.
    package var name: String
    package var page: @Sendable () async throws -> Positioned<Page>
    package var write: @Sendable (Positioned<Page>) -> ByteBuffer
    /// The entries of users, in their order, as they see them. Nil for each that has none.
    package var entries: @Sendable (_ users: [[UInt8]]) async throws -> [Entry?]
    /// Those of the users who are hidden or anonymous.
    package var hidden: @Sendable (_ users: [[UInt8]]) async throws -> [[UInt8]]
    /// For a player: the source that replaces this one once they are hidden, and still shows them.
    package var whenHidden: (@Sendable () throws -> LiveSource)?
    /// A user whose own entry is sent, in place of the visitor's.
    package var user: [UInt8]?
    /// Describes an error that ends only this source. Nil if the error ends the whole request.
    package var writeRefusal: @Sendable (any Error) -> ByteBuffer? = { _ in nil }
    package var writeOwn: @Sendable (Entry?) -> ByteBuffer
    /// Somebody has passed a user, who was at another rank before.
    package var writePassed: @Sendable (Entry, _ before: Entry) -> ByteBuffer

    package init(
        name: String, page: @escaping @Sendable () async throws -> Positioned<Page>,
        write: @escaping @Sendable (Positioned<Page>) -> ByteBuffer,
        entries: @escaping @Sendable (_ users: [[UInt8]]) async throws -> [Entry?],
        hidden: @escaping @Sendable (_ users: [[UInt8]]) async throws -> [[UInt8]] = { _ in [] },
        writeOwn: @escaping @Sendable (Entry?) -> ByteBuffer,
        writePassed: @escaping @Sendable (Entry, _ before: Entry) -> ByteBuffer
    ) {
        self.name = name
        self.page = page
        self.write = write
        self.entries = entries
        self.hidden = hidden
        self.writeOwn = writeOwn
        self.writePassed = writePassed
    }
}

/// Server-sent events (https://html.spec.whatwg.org/multipage/server-sent-events.html).
enum LiveEvent {
    /// - Parameter data: JSON on one line
    static func text(_ name: String? = nil, id: String? = nil, _ data: ByteBuffer) -> ByteBuffer {
        var text = ByteBuffer()
        text.reserveCapacity(data.readableBytes + 64)
        if let name { text.writeString("event: \(name)\n") }
        if let id { text.writeString("id: \(id)\n") }
        text.writeStaticString("data: ")
        text.writeImmutableBuffer(data)
        text.writeStaticString("\n\n")
        return text
    }

    /// Ignored by browsers, and keeps proxies from ending a silent connection.
    static let comment = ByteBuffer(string: ":\n\n")

    /// How long a browser waits before it comes back.
    static func retry(after time: Duration) -> ByteBuffer {
        ByteBuffer(string: "retry: \(Int(time / .milliseconds(1)))\n\n")
    }
}
