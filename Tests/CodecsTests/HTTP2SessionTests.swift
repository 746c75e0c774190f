import Codecs
import NIOCore
import Testing

@Suite("HTTP/2 sessions")
struct HTTP2SessionTests {
    private enum Frame: UInt8 {
        case data = 0
        case headers = 1
        case reset = 3
        case settings = 4
    }

    private let session = HTTP2Session(fieldByteCountMax: 1000)

    init() {
        _ = session.receive(ByteBuffer(string: "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"))
        send(.settings, on: 0, [])
    }

    private func send(_ frame: Frame, on stream: Int, _ payload: [UInt8]) {
        var bytes = ByteBuffer()
        let endHeaders: UInt8 = frame == .headers ? 4 : 0
        bytes.writeMultipleIntegers(UInt8(0), UInt16(payload.count), frame.rawValue, endHeaders, UInt32(stream))
        bytes.writeBytes(payload)
        _ = session.receive(bytes)
        _ = session.send(to: &bytes, upTo: .max)
    }

    /// `POST https://x/`
    private static let head = [0x83, 0x87, 0x84, 0x01, 0x01, UInt8(ascii: "x")]

    private func open(_ id: Int) -> HTTP2Stream? {
        send(.headers, on: id, Self.head)
        return session.nextChanged()
    }

    @Test("A reset stream keeps its slot until it is released, and leaves nothing to the next request")
    func slots() throws {
        var streams: [HTTP2Stream] = []
        for id in stride(from: 1, to: 2 * HTTP2Session.slotCountMax, by: 2) {
            streams.append(try #require(open(id)))
            send(.data, on: id, [1, 2, 3])
            send(.reset, on: id, [0, 0, 0, 8])
            #expect(session.nextChanged()?.isClosed == true)
        }
        #expect(open(1001) == nil && session.isCrowded)
        session.release(streams[7])
        let next = try #require(open(1003))
        #expect(next.slot == 7 && !next.isClosed && next.input.readableBytes == 0)
    }

    @Test("A body that nobody reads doesn't grow beyond its window")
    func window() throws {
        let stream = try #require(open(1))
        for _ in 0..<10 { send(.data, on: 1, Array(repeating: 0, count: 16_000)) }
        #expect(stream.input.readableBytes == 64_000)
        #expect(stream.isClosed || session.isOver)
    }

    @Test("Requests that are reset before anybody has seen them take no slots from others")
    func unseen() throws {
        for id in stride(from: 1, to: 4 * HTTP2Session.slotCountMax, by: 2) {
            send(.headers, on: id, Self.head)
            send(.reset, on: id, [0, 0, 0, 8])
        }
        #expect(try #require(open(1001)).isClosed == false)
        #expect(!session.isCrowded)
    }

    @Test("Resets and pings are allowed again after 30 seconds")
    func periods() {
        var limits = FrameLimits()
        let verdicts = [0, 30, 60, 90, 119].map { limits.admit(1000, at: .uptimeNanoseconds(0) + .seconds($0)) }
        #expect(verdicts == [true, true, true, true, false])
    }

    @Test("A response pays for two frames, but not in advance")
    func responses() {
        var limits = FrameLimits()
        let verdicts = [1, 0, 1000, 2, 3].map { count in
            defer { limits.noteResponse() }
            return limits.admit(count, at: .uptimeNanoseconds(0))
        }
        #expect(verdicts == [true, true, true, true, false])
    }
}
