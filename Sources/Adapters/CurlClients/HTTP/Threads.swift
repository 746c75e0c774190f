import CCurl

private final class ThreadBody {
    let run: @Sendable () -> Void

    init(_ run: @escaping @Sendable () -> Void) { self.run = run }
}

/// Runs `body` on a detached thread. Unlike Foundation's `Thread`, it reports a failure, by returning false.
func startThread(named name: String, _ body: @escaping @Sendable () -> Void) -> Bool {
    let context = unsafe Unmanaged.passRetained(ThreadBody(body))
    let isStarted = unsafe laurel_start_thread(name, context.toOpaque()) {
        unsafe Unmanaged<ThreadBody>.fromOpaque($0!).takeRetainedValue().run()
        return nil
    }
    if !isStarted { unsafe context.release() }
    return isStarted
}
