import Admission
import Formats
import HTTPTypes
import HummingbirdCore
import Leaderboards
import NIOCore
import NodeCalls
import Synchronization

/// The line for a request.
extension AccessLog {
    /// Logs an answer: now if it is complete, or else when its last bytes were passed on.
    func note(
        _ response: inout Response, to request: Request, _ exchange: RequestNotes, client: IPAddress?,
        since start: NIODeadline
    ) {
        let entry = AccessEntry(
            id: response.requestID, method: request.method.rawValue, status: Int(response.status.code),
            agent: request.headers.value(of: .userAgent), client: client, start: start)
        guard case .stream(let write) = response.body else {
            return note(entry, exchange.found, bytesOut: response.body.byteCount ?? 0)
        }
        response.body = .stream { writer in
            let sent = CountingWriter.Sent()
            defer { self.note(entry, exchange.found, bytesOut: sent.byteCount.load(ordering: .relaxed)) }
            var counting: any ResponseBodyWriter = CountingWriter(base: writer, sent: sent)
            try await write(&counting)
        }
    }

    func note(_ entry: AccessEntry, _ found: RequestNotes.Found, bytesOut: Int) {
        append(entry.line(found, bytesOut: bytesOut, at: clock.now()))
    }
}

extension RequestNotes {
    /// Counts the bytes of a request's body: by its `Content-Length`, or as they arrive.
    func count(_ request: inout Request, _ arrived: ByteBuffer?) {
        if let arrived {
            note { $0.bytesIn = arrived.readableBytes }
        } else if let length = request.headers.value(of: .contentLength) {
            note { $0.bytesIn = ClientNumber.integer(length, in: ClientNumber.safeCounts) ?? 0 }
        } else if request.method != .get, request.method != .head {
            let counted = request.body.map { piece in
                self.note { $0.bytesIn += piece.readableBytes }
                return piece
            }
            request = request.with(counted)
        }
    }
}

/// The part of a line that is known when the answer begins.
struct AccessEntry: Sendable {
    let id: String?
    let method: String
    let status: Int
    let agent: String?
    let client: IPAddress?
    let start: NIODeadline

    func line(_ found: RequestNotes.Found, bytesOut: Int, at time: Timestamp) -> [UInt8] {
        var line = AccessLine(at: time)
        line.member("id", id)
        line.member("method", method, countMax: 16)
        line.member("route", found.route?.template ?? found.page)
        line.member("status", status)
        line.member("in", found.bytesIn)
        line.member("out", bytesOut)
        line.member("us", Int((NIODeadline.now() - start).nanoseconds / 1000))
        line.member("project", found.project)
        line.member("key", found.keyID)
        line.member("client", client?.description)
        line.member("agent", agent, countMax: 128)
        if let trace = found.trace { line.member("trace_id", trace) }
        line.end()
        return line.bytes
    }
}

private struct CountingWriter: ResponseBodyWriter {
    final class Sent: Sendable {
        let byteCount = Atomic(0)
    }

    var base: any ResponseBodyWriter
    let sent: Sent

    @concurrent
    mutating func write(_ buffer: ByteBuffer) async throws {
        try await base.write(buffer)
        sent.byteCount.add(buffer.readableBytes, ordering: .relaxed)
    }

    @concurrent
    consuming func finish(_ trailingHeaders: HTTPFields?) async throws { try await base.finish(trailingHeaders) }
}
