internal import CNghttp2
internal import NIOCore

/// The functions that libnghttp2 calls. They only change streams and note that they did.
extension HTTP2Session {
    /// A head over the limit is still read to its end, to be answered. Beyond this size its stream is reset instead, which
    /// stops the validation of fields: one byte can stand for a field of 4 KiB.
    private static let validatedByteCountMax = 128 << 10

    /// Never changed after it is made, like `callbacks`.
    nonisolated(unsafe) static let options: OpaquePointer? = {
        var options: OpaquePointer?
        unsafe nghttp2_option_new(&options)
        unsafe nghttp2_option_set_no_auto_window_update(options, 1)
        unsafe nghttp2_option_set_no_closed_streams(options, 1)
        // The library would also count viewers who leave. `FrameLimits` takes its place.
        unsafe nghttp2_option_set_stream_reset_rate_limit(options, 1 << 32, 1 << 32)
        // HTTP/1 clients may send spaces around a value, too.
        unsafe nghttp2_option_set_no_rfc9113_leading_and_trailing_ws_validation(options, 1)
        return unsafe options
    }()

    nonisolated(unsafe) static let callbacks: OpaquePointer? = {
        var all: OpaquePointer?
        unsafe nghttp2_session_callbacks_new(&all)
        unsafe nghttp2_session_callbacks_set_on_begin_headers_callback(all) { _, frame, user in
            unsafe session(user).beginFields(frame!.pointee.headers)
        }
        unsafe nghttp2_session_callbacks_set_on_header_callback(all) { _, _, name, nameCount, value, count, _, user in
            unsafe session(user).addField(.init(start: name, count: nameCount), .init(start: value, count: count))
        }
        unsafe nghttp2_session_callbacks_set_on_data_chunk_recv_callback(all) { _, _, id, bytes, count, user in
            unsafe session(user).addInput(.init(start: bytes, count: count), to: id)
            return 0
        }
        unsafe nghttp2_session_callbacks_set_on_frame_recv_callback(all) { _, frame, user in
            unsafe session(user).received(frame!.pointee.hd)
            return 0
        }
        unsafe nghttp2_session_callbacks_set_on_invalid_frame_recv_callback(all) { _, _, _, user in
            unsafe session(user).overheadCount += 1
            return 0
        }
        unsafe nghttp2_session_callbacks_set_on_frame_send_callback(all) { _, frame, user in
            if unsafe frame!.pointee.hd.type == NGHTTP2_GOAWAY.rawValue,
                unsafe frame!.pointee.goaway.last_stream_id == .max
            {
                unsafe session(user).sentShutdownNotice()
            }
            return 0
        }
        unsafe nghttp2_session_callbacks_set_on_stream_close_callback(all) { _, id, _, user in
            unsafe session(user).closed(id)
            return 0
        }
        return unsafe all
    }()

    static func provider(of stream: HTTP2Stream) -> nghttp2_data_provider {
        let source = unsafe nghttp2_data_source(ptr: Unmanaged.passUnretained(stream).toOpaque())
        return unsafe nghttp2_data_provider(source: source) { _, _, frame, count, flags, source, user in
            let stream = unsafe Unmanaged<HTTP2Stream>.fromOpaque(source!.pointee.ptr).takeUnretainedValue()
            return unsafe session(user).fill(.init(start: frame, count: count), from: stream, flags: &flags!.pointee)
        }
    }

    private func stream(_ id: Int32) -> HTTP2Stream? {
        guard let pointer = unsafe nghttp2_session_get_stream_user_data(handle, id) else { return nil }
        return unsafe Unmanaged<HTTP2Stream>.fromOpaque(pointer).takeUnretainedValue()
    }

    private func beginFields(_ frame: nghttp2_headers) -> Int32 {
        let id = unsafe frame.hd.stream_id
        receiving = unsafe frame.cat == NGHTTP2_HCAT_REQUEST ? open(id) : stream(id)
        guard let receiving else {
            overheadCount += 1
            unsafe nghttp2_submit_rst_stream(handle, 0, id, NGHTTP2_REFUSED_STREAM.rawValue)
            return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE.rawValue
        }
        return unsafe nghttp2_session_set_stream_user_data(handle, id, Unmanaged.passUnretained(receiving).toOpaque())
    }

    private func addField(_ name: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) -> Int32 {
        guard let receiving else { return 0 }
        receiving.fieldByteCount += name.count + value.count + 32
        guard receiving.fieldByteCount <= max(fieldByteCountMax, Self.validatedByteCountMax) else {
            overheadCount += 1
            reset(receiving, .enhanceYourCalm)
            return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE.rawValue
        }
        // Trailers are ignored.
        guard !receiving.isAnnounced else { return 0 }
        receiving.isHeadTooLarge = receiving.fieldByteCount > fieldByteCountMax
        if unsafe !receiving.isHeadTooLarge || name.spells(":method") { unsafe receiving.fields.append(name, value) }
        return 0
    }

    private func addInput(_ bytes: UnsafeRawBufferPointer, to id: Int32) {
        // Only the stream's window waits for the reader, so a slow upload doesn't block other requests.
        unsafe nghttp2_session_consume_connection(handle, bytes.count)
        guard let stream = stream(id) else { return }
        // The library resets a stream that overruns its window, but still delivers that frame.
        guard stream.input.readableBytes + bytes.count <= Self.windowByteCount else {
            unsafe nghttp2_session_set_stream_user_data(handle, id, nil)
            return close(stream)
        }
        unsafe stream.input.writeBytes(bytes)
        noteChange(of: stream)
    }

    private func received(_ frame: nghttp2_frame_hd) {
        let type = nghttp2_frame_type(UInt32(frame.type))
        switch type {
        case NGHTTP2_HEADERS, NGHTTP2_DATA:
            guard let stream = stream(frame.stream_id) else { return }
            if type == NGHTTP2_HEADERS { stream.isAnnounced = true }
            stream.isInputComplete = frame.has(NGHTTP2_FLAG_END_STREAM)
            if frame.length == 0, !stream.isInputComplete { overheadCount += 1 }
            noteChange(of: stream)
        case NGHTTP2_PING where frame.has(NGHTTP2_FLAG_ACK) && retirement == .awaitingPing: finishRetiring()
        case NGHTTP2_RST_STREAM, NGHTTP2_PING, NGHTTP2_SETTINGS: overheadCount += 1
        default: break
        }
    }

    private func closed(_ id: Int32) {
        if let stream = stream(id) { close(stream) }
    }

    private func fill(_ frame: UnsafeMutableRawBufferPointer, from stream: HTTP2Stream, flags: inout UInt32) -> Int {
        guard stream.hasOutput || stream.isOutputComplete else { return Int(NGHTTP2_ERR_DEFERRED.rawValue) }
        let count = min(frame.count, stream.output.readableBytes)
        unsafe stream.output.withUnsafeReadableBytes { unsafe frame.copyMemory(from: .init(rebasing: $0[..<count])) }
        stream.output.moveReaderIndex(forwardBy: count)
        if !stream.hasOutput {
            if stream.isOutputComplete { flags |= NGHTTP2_DATA_FLAG_EOF.rawValue }
            noteChange(of: stream)
        }
        return count
    }
}

private func session(_ user: UnsafeMutableRawPointer?) -> HTTP2Session {
    unsafe Unmanaged<HTTP2Session>.fromOpaque(user!).takeUnretainedValue()
}

extension nghttp2_frame_hd {
    fileprivate func has(_ flag: nghttp2_flag) -> Bool { UInt32(flags) & flag.rawValue != 0 }
}
