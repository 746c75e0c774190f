import NIOCore
import NIOPosix
import Testing

@testable import NodeRuntime
@testable import ShardEngine

@Suite("Freeing large structures", .timeLimit(.minutes(20)))
struct BackgroundFreeingTests {
    private final class Structure {
        let freed: CheckedContinuation<Bool, Never>

        init(freed: CheckedContinuation<Bool, Never>) { self.freed = freed }

        deinit { freed.resume(returning: MultiThreadedEventLoopGroup.currentEventLoop == nil) }
    }

    @Test("A structure that an event loop drops is freed on another thread")
    func offLoop() async throws {
        try await NodePlace().run { node async throws in
            let eventLoop = try node.shards()[0].eventLoop
            let isOffLoop: Bool = await withCheckedContinuation { freed in
                eventLoop.execute { Allocator.free(Structure(freed: freed)) }
            }
            #expect(isOffLoop)
        }
    }
}
