internal import Glibc
package import NIOCore
internal import NIOPosix
package import ShardEngine
internal import Synchronization

/// An object that continues on another event loop. Unlike a closure, it can be sent without an allocation.
package protocol Deliverable: AnyObject, Sendable {
    /// Called on the destination's event loop.
    func deliver()
}

/// A shard, as code on its event loop calls it.
package protocol WorkReceiver: AnyObject, Sendable {
    func arrive(_ work: any ShardWork, at place: ShardPlace)
    /// Nil while another thread has the shard's memory.
    func lookAhead(toValueAt scanPlace: UInt64) -> ValueLookahead?
}

/// Takes work from one event loop to another, where it runs in the order in which it was sent.
///
/// Each hand-over may wake the other loop, which costs more than a small request. So all work for one loop goes together,
/// once everything that has arrived here was processed.
///
/// Only `spares` is used outside the sending loop, hence `@unchecked Sendable`.
package final class Courier: @unchecked Sendable {
    package static func send(to destination: any EventLoop, _ body: @escaping @Sendable () -> Void) {
        send(.call(body), to: destination)
    }

    package static func send(_ parcel: any Deliverable, to destination: any EventLoop) {
        send(.parcel(parcel), to: destination)
    }

    package static func send(
        _ work: any ShardWork, at place: ShardPlace, to shard: any WorkReceiver, on destination: any EventLoop
    ) {
        send(.work(work, place, shard), to: destination)
    }

    /// For work with a `scatteredValue`. It runs after the rest of its hand-over, and the destination may be
    /// the current event loop.
    package static func send(
        _ work: any ShardWork, at place: ShardPlace, reading scanPlace: UInt64, to shard: any WorkReceiver,
        on destination: any EventLoop
    ) {
        guard let courier = Routes.current?.courier(to: destination) else {
            return send(work, at: place, to: shard, on: destination)
        }
        (courier.filling ?? courier.beginLoad()).scattered.add(work, at: place, reading: scanPlace, to: shard)
    }

    private let home: any EventLoop
    private let destination: any EventLoop
    private var filling: Load?
    private let spares = Mutex<[Load]>([])

    private static let spareCountMax = 8
    private static let keptItemCount = 1024

    private init(from home: any EventLoop, to destination: any EventLoop) {
        self.home = home
        self.destination = destination
    }

    private static func send(_ item: consuming Item, to destination: any EventLoop) {
        guard let routes = Routes.current else { return destination.execute { [item] in item.deliver() } }
        let courier = routes.courier(to: destination)
        (courier.filling ?? courier.beginLoad()).items.append(item)
    }

    private func beginLoad() -> Load {
        let load = spares.withLock { $0.popLast() } ?? Load()
        filling = load
        // A closure that captures a single object needs no allocation.
        home.execute { self.leave() }
        return load
    }

    private func leave() {
        guard let load = filling.take() else { return }
        load.courier = self
        destination.execute { load.deliver() }
    }
}

extension Courier {
    private enum Item: Sendable {
        case call(@Sendable () -> Void)
        case parcel(any Deliverable)
        case work(any ShardWork, ShardPlace, any WorkReceiver)

        func deliver() {
            switch self {
            case .call(let body): body()
            case .parcel(let parcel): parcel.deliver()
            case .work(let work, let place, let shard): shard.arrive(work, at: place)
            }
        }
    }

    /// The items of one hand-over. Sendable because only its current holder accesses it.
    private final class Load: @unchecked Sendable {
        var items: [Item] = []
        var scattered = ScatteredWork()
        var courier: Courier?

        func deliver() {
            for item in items { item.deliver() }
            items.removeAll(keepingCapacity: items.count <= keptItemCount)
            scattered.deliver()
            courier.take()?.spares.withLock { if $0.count < spareCountMax { $0.append(self) } }
        }
    }

    /// The couriers that leave from one event loop. They end with its thread.
    private final class Routes {
        private let home: any EventLoop
        private var destinations: [ObjectIdentifier] = []
        private var couriers: [Courier] = []

        private static let key: pthread_key_t = {
            var key = pthread_key_t()
            let result = pthread_key_create(&key) { Unmanaged<AnyObject>.fromOpaque($0!).release() }
            precondition(result == 0, "can't create a thread-specific key: error \(result)")
            return key
        }()

        private init(_ home: any EventLoop) { self.home = home }

        /// Nil if this thread isn't an event loop.
        static var current: Routes? {
            if let routes = pthread_getspecific(key) { return Unmanaged.fromOpaque(routes).takeUnretainedValue() }
            guard let home = MultiThreadedEventLoopGroup.currentEventLoop else { return nil }
            let routes = Routes(home)
            pthread_setspecific(key, Unmanaged.passRetained(routes).toOpaque())
            return routes
        }

        func courier(to destination: any EventLoop) -> Courier {
            // There are few event loops.
            if let index = destinations.firstIndex(of: ObjectIdentifier(destination)) { return couriers[index] }
            let courier = Courier(from: home, to: destination)
            destinations.append(ObjectIdentifier(destination))
            couriers.append(courier)
            return courier
        }
    }
}
