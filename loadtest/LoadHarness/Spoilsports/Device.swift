internal import Foundation

/// One thread's client with a loopback address of its own. It never retries a refusal.
final class Device {
    struct Guest: Decodable {
        var user: String
        var token: String
    }

    struct Response {
        /// 0 if there was no response.
        var status: Int
        var body: String

        /// The first error code, if any. Batches and uploads report theirs inside a 200.
        var refusal: String? {
            let field = #""code":""#
            let code = body.withCString { text in
                strstr(text, field).map { found in
                    let start = found + field.utf8.count
                    return String(
                        decoding: UnsafeRawBufferPointer(start: start, count: strcspn(start, "\"")), as: UTF8.self)
                }
            }
            if (200..<300).contains(status) { return code.map { "\($0) in a 200" } }
            return code ?? (status == 0 ? "no response" : "status \(status)")
        }
    }

    private static let streamCountMax = 20
    private static let timeoutSeconds = 30

    private let address: String
    private let targets: [Target]
    private var connections: [Question?]
    private var streams: [Question] = []
    /// The index of the next request's target, modulo their number.
    var node = 0

    init(address: String, targets: [Target]) {
        (self.address, self.targets) = (address, targets)
        connections = targets.map { _ in nil }
    }

    /// A GET, or with a body a POST that has an idempotency key.
    func send(_ path: String, _ body: String? = nil, type: String = "application/json", as credential: String?)
        -> Response
    {
        let index = node % targets.count
        var headers = credential.map { [bearer($0)] } ?? []
        if body != nil { headers.append("Idempotency-Key: \(UUID().uuidString)") }
        while true {
            let kept = connections[index].take()
            do {
                let connection = try kept ?? connect()
                let (status, text) = try connection.http(
                    body == nil ? "GET" : "POST", path, type: type, headers: headers, body: body)
                connections[index] = connection
                return Response(status: status, body: text)
            } catch {
                // The node may have closed a kept connection in the meantime.
                if kept == nil { return Response(status: 0, body: "\(error)") }
            }
        }
    }

    /// Opens a stream and keeps it without reading it.
    func hold(_ path: String, as credential: String?) -> Response {
        do {
            let connection = try connect()
            let status = try connection.request("GET", path, headers: credential.map { [bearer($0)] } ?? [])
            guard status == 200 else { return Response(status: status, body: try connection.message()) }
            streams = streams.suffix(Self.streamCountMax - 1) + [connection]
            return Response(status: status, body: "")
        } catch {
            return Response(status: 0, body: "\(error)")
        }
    }

    private func connect() throws(HarnessError) -> Question {
        try Question(targets[node % targets.count], from: address, seconds: Self.timeoutSeconds)
    }
}

extension Device.Guest {
    func lap(_ milliseconds: Int, on track: String, attachmentBytes: Int = 0) -> String {
        // `String(repeating:count:)` appends each character, which would take processor time from the nodes.
        let text = String(
            decoding: [UInt8](repeating: UInt8(ascii: "g"), count: attachmentBytes / 3 * 4), as: UTF8.self)
        let attachment = text.isEmpty ? "" : #","attachment":"\#(text)""#
        return """
            {"leaderboard":"time-trial","user":"\(user)","score":\(milliseconds),\
            "dimensions":{"track":"\(track)"}\(attachment)}
            """
    }

    func points(_ points: Int, for clan: String) -> String {
        #"{"leaderboard":"clan-war","user":"\#(user)","score":\#(points),"dimensions":{"clan":"\#(clan)"}}"#
    }
}
