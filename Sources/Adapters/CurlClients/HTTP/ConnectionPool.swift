import CCurl

/// libcurl's multi handle and its open connections. It must outlive the attempts that run in it.
@safe final class ConnectionPool {
    let handle: OpaquePointer

    init?() {
        guard let handle = unsafe laurel_pool_create() else { return nil }
        unsafe self.handle = handle
    }

    deinit { unsafe laurel_pool_destroy(handle) }

    /// For `laurel_pool_wake`.
    var waker: CInt { unsafe laurel_pool_waker(handle) }

    func wait(atMost time: Duration) {
        unsafe laurel_pool_wait(handle, CInt(clamping: max(0, Int((time / .milliseconds(1)).rounded(.up)))))
    }

    func perform() { unsafe laurel_pool_perform(handle) }

    /// A transfer whose attempt has ended.
    func nextEnded() -> Transfer? {
        guard let context = unsafe laurel_pool_next_ended(handle) else { return nil }
        return unsafe Attempt.from(context).transfer
    }
}

/// The TLS sessions of one origin. A cache of libcurl has only eight, so origins would evict each other's.
@safe final class SessionCache {
    let handle: OpaquePointer? = unsafe laurel_sessions_create()

    deinit { unsafe laurel_sessions_destroy(handle) }
}
