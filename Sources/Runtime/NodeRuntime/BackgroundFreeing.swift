internal import Dispatch
internal import NIOCore
internal import NIOPosix
internal import ShardEngine

/// Frees large leaderboards and seasons off the event loops. One at a time, so that a thousand of them take one core.
enum BackgroundFreeing {
    private static let queue = DispatchQueue(label: "freeing")

    static func start() {
        Allocator.freeLargeStructures { garbage in
            guard let eventLoop = MultiThreadedEventLoopGroup.currentEventLoop else { return release(garbage) }
            // The current step may hold references until it ends, and the last one frees the structure.
            eventLoop.execute { release(garbage) }
        }
    }

    /// The delay is for references outside an event loop's step, such as those of a follower's thread.
    private static func release(_ garbage: Allocator.Garbage) {
        queue.asyncAfter(deadline: .now() + .milliseconds(50)) { garbage.release() }
    }
}
