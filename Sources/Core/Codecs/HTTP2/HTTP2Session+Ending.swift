internal import CNghttp2

/// The ways in which a connection ends. A client may be a proxy, whose requests come from people who have nothing to
/// do with each other. Whatever one of them can cause therefore only retires the connection.
extension HTTP2Session {
    enum Retirement {
        case notBegun
        case noticeQueued
        case awaitingPing
        /// The last stream is named.
        case complete
    }

    /// The connection has nothing left to do, and must be closed.
    package var isOver: Bool { unsafe isBroken || nghttp2_session_want_read(handle) == 0 && !hasOutput }

    /// New requests are ignored.
    package var isRetired: Bool { retirement == .complete }

    /// Tells the client to send no more requests. Those that it sends before it learns this are still served: the last
    /// stream is named only after a ping has returned (RFC 9113, 6.8).
    package func beginRetiring() {
        guard !isBroken, retirement == .notBegun else { return }
        retirement = .noticeQueued
        unsafe nghttp2_submit_shutdown_notice(handle)
    }

    /// Names the last stream. It gives no error code, for which some clients would abandon the accepted requests.
    package func finishRetiring() {
        guard !isBroken, !isRetired else { return }
        retirement = .complete
        let last = unsafe nghttp2_session_get_last_proc_stream_id(handle)
        unsafe nghttp2_submit_goaway(handle, 0, last, Reason.noError.rawValue, nil, 0)
    }

    /// A ping that was submitted together with the notice would overtake it.
    func sentShutdownNotice() {
        guard retirement == .noticeQueued else { return }
        retirement = .awaitingPing
        unsafe nghttp2_submit_ping(handle, 0, nil)
    }

    /// Sends GOAWAY, and abandons all requests.
    package func terminate(_ reason: Reason) {
        if !isBroken { unsafe nghttp2_session_terminate_session(handle, reason.rawValue) }
    }

    /// Closes all streams, and sends nothing more.
    package func end() {
        isBroken = true
        for stream in streams where stream.isAnnounced { close(stream) }
    }
}
