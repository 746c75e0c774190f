internal import AsyncIO
internal import CUring
internal import Glibc
internal import NIOCore
internal import NIOPosix
internal import Synchronization

/// The io_uring of one event loop.
///
/// In each *round*, one system call sends all answers that are ready and receives from all sockets that have something. The
/// event loop waits for the ring's eventfd as it waits for a pipe.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
@safe final class SocketRing: @unchecked Sendable {
    private let eventLoop: any EventLoop
    private let ring: OpaquePointer
    private var isOpen = true
    /// Connections of the event loop, whether or not they use the ring.
    var connectionCount = 0
    private let joined = Atomic(0)
    /// For any thread.
    var joinedCount: Int { joined.load(ordering: .relaxed) }

    private var connections: [RingConnection?] = []
    private var freePlaces: [UInt32] = []
    /// Places of connections that have ended since the last round.
    private var endedPlaces: [UInt32] = []
    private var lastGeneration: UInt32 = 0

    /// Connections that want to read, and have something to receive.
    private var readable: [RingConnection] = []
    /// Those that have received something.
    private var arrived: [RingConnection] = []
    private let input: UnsafeMutableRawBufferPointer
    private var inputCount = 0
    private var receivingCount = 0

    /// What is about to be sent.
    private let output: UnsafeMutableRawBufferPointer
    private var outputCount = 0
    private var sendingCount = 0
    /// Connections whose handlers learn what became of their answers.
    private var sent: [RingConnection] = []

    private var isRoundScheduled = false
    private var isInRound = false
    /// Something was prepared that the kernel hasn't seen.
    private var isPrepared = false
    /// Rounds since the event loop looked at its other descriptors.
    private var roundCount = 0
    /// Memory for long input, which connections share.
    private var spareBuffer: ByteBuffer?
    private var spareList: [RingConnection] = []
    /// Nil if the operator has chosen a scheduling policy.
    private var wakePolicy = SchedulingPolicy.current == .normal ? WakePolicy() : nil

    /// Connections beyond this many are left to NIO.
    private static let connectionCountMax = 16_384
    private static let byteCountMax = 512 << 10
    private static let roundCountMax = 4

    init(on eventLoop: any EventLoop) throws {
        self.eventLoop = eventLoop
        var limits = rlimit()
        unsafe getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limits)
        let count = UInt32(min(UInt64(limits.rlim_cur), UInt64(Self.connectionCountMax)))
        var ring: OpaquePointer?
        var event: CInt = -1
        let result = unsafe uring_sockets_open(&ring, &event, count)
        guard result == 0, let ring = unsafe ring else { throw IOError(errnoCode: -result, reason: "io_uring") }
        unsafe self.ring = ring
        unsafe input = .allocate(byteCount: Self.byteCountMax, alignment: 64)
        unsafe output = .allocate(byteCount: Self.byteCountMax, alignment: 64)
        freePlaces = (0..<count).reversed()
        connections = Array(repeating: nil, count: Int(count))
        wait(for: event)
    }

    deinit {
        unsafe input.deallocate()
        unsafe output.deallocate()
    }

    private func wait(for event: CInt) {
        let waiting = NIOPipeBootstrap(group: eventLoop)
            // More than the eight bytes of an eventfd, so that NIO sees that nothing is left.
            .channelOption(.recvAllocator, value: FixedSizeRecvByteBufferAllocator(capacity: 16))
            .channelInitializer { [self] channel in
                channel.eventLoop.makeCompletedFuture { try channel.pipeline.syncOperations.addHandler(Waiter(self)) }
            }
            .takingOwnershipOfDescriptor(input: event)
        waiting.whenFailure { [self] _ in
            close(event)
            end()
        }
    }

    private final class Waiter: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        private let ring: SocketRing

        init(_ ring: SocketRing) { self.ring = ring }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            ring.roundCount = 0
            ring.round()
        }

        /// The event loop ends.
        func channelInactive(context: ChannelHandlerContext) { ring.end() }
    }

    private func end() {
        guard isOpen else { return }
        isOpen = false
        for connection in connections { connection?.leave() }
        unsafe uring_sockets_close(ring)
    }

    // MARK: Connections

    /// Nil if there is no room.
    func add(_ connection: RingConnection, descriptor: CInt) -> Place? {
        guard isOpen, let index = freePlaces.popLast() else { return nil }
        guard unsafe uring_sockets_add(ring, index, descriptor) == 0 else {
            freePlaces.append(index)
            return nil
        }
        joined.add(1, ordering: .relaxed)
        lastGeneration = (lastGeneration + 1) & 0x3FFF_FFFF
        let place = Place(index: index, generation: lastGeneration)
        connections[Int(index)] = connection
        watch(place)
        return place
    }

    func watch(_ place: Place) {
        unsafe uring_sockets_watch(ring, place.index, place.generation)
        isPrepared = true
        scheduleRound()
    }

    func remove(_ place: Place) {
        connections[Int(place.index)] = nil
        guard isOpen else { return }
        unsafe uring_sockets_unwatch(ring, place.index, place.generation)
        isPrepared = true
        // What was prepared for this socket must not reach the next one at its place. The client sees the end when the
        // ring has let go of the socket.
        endedPlaces.append(place.index)
        scheduleRound()
    }

    /// Receives soon from a connection that has something.
    func receive(from connection: RingConnection) {
        readable.append(connection)
        if !isInRound { scheduleReceiving() }
    }

    // MARK: Sending

    /// Sends bytes in the next round. Returns their offset in the output; nil if there is no room. Precondition: the
    /// connection is sending nothing else.
    func send(_ bytes: UnsafeRawBufferPointer, _ place: Place) -> Int? {
        let (start, count) = (outputCount, bytes.count)
        guard start + count <= Self.byteCountMax else { return nil }
        unsafe UnsafeMutableRawBufferPointer(rebasing: output[start...]).copyMemory(from: bytes)
        outputCount += count
        sendingCount += 1
        isPrepared = true
        unsafe uring_sockets_send(ring, place.index, place.generation, output.baseAddress! + start, UInt32(count))
        scheduleRound()
        return start
    }

    /// Sends everything now, for a connection that can't wait.
    func finishSending() {
        // The kernel takes everything at once, unless it lacks memory for a moment.
        repeat { enter() } while sendingCount > 0 && isOpen
        if !readable.isEmpty, !isInRound { scheduleReceiving() }
    }

    // MARK: Rounds

    /// A round runs after everything else that is ready, so that most answers go together.
    private func scheduleRound() {
        if isRoundScheduled { return }
        isRoundScheduled = true
        eventLoop.execute { [self] in
            isRoundScheduled = false
            roundCount += 1
            round()
        }
    }

    /// The event loop runs what is scheduled before it looks at its other descriptors, so it gets a pause now and then.
    private func scheduleReceiving() {
        if roundCount < Self.roundCountMax { scheduleRound() } else { unsafe uring_sockets_wake(ring) }
    }

    private func round() {
        guard isOpen else { return }
        isInRound = true
        takeResults()
        if roundCount < Self.roundCountMax, !readable.isEmpty {
            drain(exchange(&readable, with: takeSpareList())) { prepareToReceive($0) }
        }
        if isPrepared { enter() }
        deliver()
        isInRound = false
        if !readable.isEmpty { scheduleReceiving() }
    }

    private func prepareToReceive(_ connection: RingConnection) {
        guard let place = connection.place else { return }
        let count = connection.receivedByteCountMax
        // It comes first in the next round.
        guard inputCount + count <= Self.byteCountMax else { return receive(from: connection) }
        unsafe uring_sockets_receive(
            ring, place.index, place.generation, input.baseAddress! + inputCount, UInt32(count))
        connection.beginReceiving(at: inputCount)
        inputCount += count
        receivingCount += 1
        isPrepared = true
    }

    private func deliver() {
        while !arrived.isEmpty {
            wakePolicy?.count(reads: arrived.count, at: .now())?.apply()
            drain(exchange(&arrived, with: takeSpareList())) { unsafe $0.deliver(from: UnsafeRawBufferPointer(input)) }
        }
        if receivingCount == 0 { inputCount = 0 }
    }

    private func enter() {
        guard isOpen else { return }
        // Results may lead to more that has to be prepared.
        isPrepared = false
        let result = unsafe uring_sockets_enter(ring)
        takeResults()
        guard result == 0, sendingCount == 0 else {
            isPrepared = true
            return scheduleRound()
        }
        outputCount = 0
        if !endedPlaces.isEmpty { freeEndedPlaces() }
        guard !sent.isEmpty else { return }
        drain(exchange(&sent, with: takeSpareList())) { $0.sendRest() }
    }

    private func freeEndedPlaces() {
        for place in endedPlaces {
            unsafe uring_sockets_remove(ring, place)
            freePlaces.append(place)
        }
        endedPlaces.removeAll(keepingCapacity: true)
    }

    private func takeResults() {
        var event = uring_event()
        while unsafe uring_sockets_next(ring, &event) != 0 {
            let place = Place(index: event.place, generation: event.generation)
            let connection = connections[Int(place.index)].flatMap { $0.place == place ? $0 : nil }
            let count = Int(max(0, event.result))
            switch event.kind {
            case UInt32(URING_READABLE):
                connection?.becameReadable(isWatched: event.goes_on != 0, error: event.result < 0)
            case UInt32(URING_RECEIVED):
                receivingCount -= 1
                guard let connection else { continue }
                connection.received(count, error: min(0, event.result))
                arrived.append(connection)
            default:
                sendingCount -= 1
                guard let connection else { continue }
                unsafe connection.sent(count, of: UnsafeRawBufferPointer(output))
                if connection.hasRest { sent.append(connection) }
            }
        }
    }

    // MARK: Memory

    func takeBuffer() -> ByteBuffer? { spareBuffer.take() }

    /// Keeps a buffer's memory for the next connection, unless a handler still uses it.
    func reuse(_ buffer: inout ByteBuffer) {
        if buffer.modifyIfUniquelyOwned({ $0.clear() }) != nil { spareBuffer = buffer }
    }

    private func takeSpareList() -> [RingConnection] { exchange(&spareList, with: []) }

    /// Visits the connections of a list, and keeps its memory.
    @inline(__always)
    private func drain(_ list: consuming [RingConnection], _ visit: (RingConnection) -> Void) {
        for index in 0..<list.count { visit(list[index]) }
        list.removeAll(keepingCapacity: true)
        spareList = list
    }
}

/// A connection's socket in its ring.
struct Place: Equatable {
    let index: UInt32
    /// Tells results for this connection from those for its predecessors.
    let generation: UInt32
}
