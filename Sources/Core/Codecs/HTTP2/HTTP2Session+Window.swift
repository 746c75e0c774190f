internal import CNghttp2

/// The client's window for the whole connection. A proxy gives it back only as its own clients read, so one that
/// doesn't read can hold all of a small window.
extension HTTP2Session {
    package var isWindowUsedUp: Bool { unsafe !isBroken && nghttp2_session_get_remote_window_size(handle) <= 0 }

    /// Whether a response waits for nothing but the connection's window.
    package var hasStarvedStream: Bool { streams.contains(where: isStarved) }

    /// Cancels the response of which the client has the most unread, if another one waits for the window.
    package func cancelLargestWindowHolder() {
        let open = streams.filter { $0.isAnnounced && !$0.isClosed }
        let initial = unsafe nghttp2_session_get_remote_settings(handle, NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE)
        // One that holds little isn't the cause: a response that was sent completely can hold the rest.
        guard let holder = open.min(by: { window(of: $0) < window(of: $1) }),
            Int(initial) - window(of: holder) >= Self.windowByteCount / 2,
            open.contains(where: { $0 !== holder && isStarved($0) })
        else { return }
        reset(holder, .cancel)
    }

    private func isStarved(_ stream: HTTP2Stream) -> Bool {
        isWindowUsedUp && !stream.isClosed && stream.hasOutput && window(of: stream) > 0
    }

    private func window(of stream: HTTP2Stream) -> Int {
        unsafe Int(nghttp2_session_get_stream_remote_window_size(handle, stream.id))
    }
}
