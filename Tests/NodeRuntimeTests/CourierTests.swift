import NIOCore
import NIOPosix
import NodeCalls
import Synchronization
import Testing

@Suite("Work for other event loops", .timeLimit(.minutes(20)))
struct CourierTests {
    private final class Recipient: Deliverable {
        let eventLoop: any EventLoop
        let arrived = Mutex<[Int]>([])

        init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

        func deliver() { note(-1) }

        func note(_ number: Int) {
            eventLoop.preconditionInEventLoop()
            arrived.withLock { $0.append(number) }
        }
    }

    @Test("parcels and closures arrive once, in order and on their event loop")
    func order() async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 3)
        let home = group.next()
        let recipients = [Recipient(on: group.next()), Recipient(on: group.next())]
        let counts = [1, 2000] + Array(1...30)
        for count in counts {
            try await home.submit {
                for number in 0..<count {
                    for recipient in recipients {
                        Courier.send(to: recipient.eventLoop) { recipient.note(number) }
                        Courier.send(recipient, to: recipient.eventLoop)
                    }
                }
            }.get()
        }
        try await home.submit {}.get()
        let expected = counts.flatMap { 0..<$0 }.flatMap { [$0, -1] }
        for recipient in recipients {
            let arrived = try await recipient.eventLoop.submit { recipient.arrived.withLock { $0 } }.get()
            #expect(arrived == expected)
        }
        try await group.shutdownGracefully()
    }
}
