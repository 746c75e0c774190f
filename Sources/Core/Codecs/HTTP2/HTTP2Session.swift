internal import CNghttp2
internal import DequeModule
package import NIOCore

/// The server's side of an HTTP/2 connection, without I/O or timers. libnghttp2 does framing, header compression, flow
/// control and validation.
///
/// The session never calls its user. After `receive` and `send`, the user asks `nextChanged` for streams to look at.
/// Invariant: a stream that `nextChanged` has returned stays with the same request until it is released.
@safe package final class HTTP2Session {
    package enum Reason: UInt32 {
        case noError = 0
        case cancel = 8
        case enhanceYourCalm = 11
    }

    package static let streamCountMax = 100
    /// A request may still be running after its stream was reset. Streams beyond this number are refused.
    package static let slotCountMax = 2 * streamCountMax
    /// The protocol's initial window, which the server doesn't change.
    static let windowByteCount = 65_535

    private(set) var handle: OpaquePointer?
    let fieldByteCountMax: Int
    private(set) var streams: [HTTP2Stream] = []
    private var freeSlots: [Int] = []
    private var changedSlots: Deque<Int> = []
    private var pairs: [nghttp2_nv] = unsafe []
    /// The stream whose fields are arriving.
    var receiving: HTTP2Stream?
    /// The result of the current `receive`.
    var overheadCount = 0
    var retirement = Retirement.notBegun
    var isBroken = false

    package init(fieldByteCountMax: Int) {
        self.fieldByteCountMax = fieldByteCountMax
        let user = unsafe Unmanaged.passUnretained(self).toOpaque()
        let result = unsafe nghttp2_session_server_new2(&handle, Self.callbacks, user, Self.options)
        precondition(result == 0, "no memory for an HTTP/2 session")
        let settings = [
            (NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, Self.streamCountMax),
            (NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, fieldByteCountMax), (NGHTTP2_SETTINGS_NO_RFC7540_PRIORITIES, 1),
        ].map { nghttp2_settings_entry(settings_id: Int32($0.rawValue), value: UInt32($1)) }
        unsafe nghttp2_submit_settings(handle, 0, settings, settings.count)
    }

    deinit { unsafe nghttp2_session_del(handle) }

    // MARK: The connection

    /// Returns the number of frames for `FrameLimits`: pings, settings, resets, and invalid, refused or empty frames.
    package func receive(_ bytes: ByteBuffer) -> Int {
        overheadCount = 0
        if isBroken { return 0 }
        let result = unsafe bytes.withUnsafeReadableBytes {
            unsafe nghttp2_session_mem_recv(handle, $0.baseAddress?.assumingMemoryBound(to: UInt8.self), $0.count)
        }
        if result < 0 { end() }
        return overheadCount
    }

    /// Appends frames until `output` has `byteCount` bytes. Returns whether there may be more.
    package func send(to output: inout ByteBuffer, upTo byteCount: Int) -> Bool {
        while !isBroken {
            guard output.readableBytes < byteCount else { return true }
            var start: UnsafePointer<UInt8>?
            let count = unsafe nghttp2_session_mem_send(handle, &start)
            if count < 0 { end() }
            guard count > 0 else { break }
            unsafe output.writeBytes(UnsafeRawBufferPointer(start: start, count: count))
        }
        return false
    }

    package var hasOutput: Bool { unsafe !isBroken && nghttp2_session_want_write(handle) != 0 }

    /// So many requests still run after their streams were reset that new ones may soon be refused.
    package var isCrowded: Bool { streams.count - freeSlots.count > Self.slotCountMax - Self.streamCountMax / 2 }

    // MARK: Streams

    /// A stream that is new, has more input, has sent its output or has closed.
    package func nextChanged() -> HTTP2Stream? {
        while let slot = changedSlots.popFirst() {
            let stream = streams[slot]
            stream.isChanged = false
            guard stream.isAnnounced else { continue }
            stream.isSeen = true
            return stream
        }
        return nil
    }

    /// Lets the client send as many bytes again.
    package func takeInput(of stream: HTTP2Stream) -> ByteBuffer {
        let bytes = stream.input
        stream.input = ByteBuffer()
        if !stream.isClosed { unsafe nghttp2_session_consume_stream(handle, stream.id, bytes.readableBytes) }
        return bytes
    }

    /// Sends the head of an interim response.
    package func inform(_ stream: HTTP2Stream, _ head: borrowing FieldList) {
        guard !stream.isClosed else { return }
        fillPairs(head)
        unsafe nghttp2_submit_headers(handle, 0, stream.id, nil, pairs, pairs.count, nil)
    }

    /// Sends a response. If `isComplete` is false, `write` sends the rest of its body.
    package func respond(
        on stream: HTTP2Stream, _ head: borrowing FieldList, body: UnsafeRawBufferPointer, isComplete: Bool
    ) {
        guard !stream.isClosed else { return }
        fillPairs(head)
        if unsafe body.isEmpty, isComplete {
            unsafe nghttp2_submit_response(handle, stream.id, pairs, pairs.count, nil)
            return
        }
        unsafe stream.output.writeBytes(body)
        stream.isOutputComplete = isComplete
        var provider = unsafe Self.provider(of: stream)
        unsafe nghttp2_submit_response(handle, stream.id, pairs, pairs.count, &provider)
    }

    /// Precondition: the stream has no output left.
    package func write(_ bytes: ByteBuffer, on stream: HTTP2Stream, isLast: Bool) {
        guard !stream.isClosed else { return }
        precondition(!stream.hasOutput)
        (stream.output, stream.isOutputComplete) = (bytes, isLast)
        unsafe nghttp2_session_resume_data(handle, stream.id)
    }

    /// The stream closes when the frame is sent.
    package func reset(_ stream: HTTP2Stream, _ reason: Reason) {
        if !stream.isClosed { unsafe nghttp2_submit_rst_stream(handle, 0, stream.id, reason.rawValue) }
    }

    package func release(_ stream: HTTP2Stream) {
        precondition(stream.isClosed)
        stream.recycle()
        freeSlots.append(stream.slot)
    }

    /// Nil if all slots are in use.
    func open(_ id: Int32) -> HTTP2Stream? {
        if freeSlots.isEmpty, streams.count < Self.slotCountMax {
            freeSlots.append(streams.count)
            streams.append(HTTP2Stream(slot: streams.count))
        }
        guard let slot = freeSlots.popLast() else { return nil }
        streams[slot].id = id
        return streams[slot]
    }

    func close(_ stream: HTTP2Stream) {
        stream.isClosed = true
        if receiving === stream { receiving = nil }
        if stream.isSeen { noteChange(of: stream) } else { release(stream) }
    }

    func noteChange(of stream: HTTP2Stream) {
        if !stream.isChanged { changedSlots.append(stream.slot) }
        stream.isChanged = true
    }

    /// The library copies the fields, and converts their names to lower case.
    private func fillPairs(_ head: borrowing FieldList) {
        unsafe pairs.removeAll(keepingCapacity: true)
        unsafe head.visit { name, value in
            // A value that never repeats would push the others out of the compression table.
            let flag = unsafe name.spells("X-Request-Id") ? NGHTTP2_NV_FLAG_NO_INDEX : NGHTTP2_NV_FLAG_NONE
            unsafe pairs.append(
                nghttp2_nv(
                    name: .init(OpaquePointer(name.baseAddress)), value: .init(OpaquePointer(value.baseAddress)),
                    namelen: name.count, valuelen: value.count, flags: UInt8(flag.rawValue)))
        }
    }
}
