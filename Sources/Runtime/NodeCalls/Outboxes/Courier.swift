package import NIOCore
internal import NIOPosix

/// Takes work from one event loop to others.
///
/// Each hand-over may wake the other loop, which costs more than a small request. So all work for one loop goes together,
/// once everything that has arrived here was processed.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
package final class Courier: @unchecked Sendable {
    package typealias Work = @Sendable () -> Void

    private static let couriers = PerEventLoop { Courier($0) }

    private let home: any EventLoop
    /// There are few event loops.
    private var loads: [(destination: any EventLoop, work: [Work])] = []
    private var isScheduled = false

    private init(_ home: any EventLoop) { self.home = home }

    /// Runs work on another event loop. Work from one loop to another runs in the order in which it was given.
    package static func send(to destination: any EventLoop, _ work: @escaping Work) {
        guard let home = MultiThreadedEventLoopGroup.currentEventLoop else { return destination.execute(work) }
        couriers[home].take(work, to: destination)
    }

    private func take(_ work: @escaping Work, to destination: any EventLoop) {
        if let index = loads.firstIndex(where: { $0.destination === destination }) {
            loads[index].work.append(work)
        } else {
            loads.append((destination, [work]))
        }
        if isScheduled { return }
        isScheduled = true
        home.execute { self.leave() }
    }

    private func leave() {
        isScheduled = false
        for index in loads.indices where !loads[index].work.isEmpty {
            let work = loads[index].work
            loads[index].work = []
            loads[index].destination.execute { for piece in work { piece() } }
        }
    }
}
