import TestSupport
import Foundation

/// A socket that stands in for a node, for one request.
final class OneRequestListener {
    let port: Int
    private let descriptor: Int32
    private var connection: Int32 = -1

    init() throws {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
        var size = socklen_t(MemoryLayout<sockaddr_in>.size)
        let isBound = withUnsafeMutablePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, size) == 0 && listen(descriptor, 8) == 0 && getsockname(descriptor, $0, &size) == 0
            }
        }
        guard isBound else { throw Failure("no listener: \(systemError())") }
        port = Int(UInt16(bigEndian: address.sin_port))
        self.descriptor = descriptor
    }

    /// Waits for a connection and the head of a request on it.
    func firstRequest() throws -> String {
        connection = accept(descriptor, nil, nil)
        guard connection >= 0 else { throw Failure("no connection: \(systemError())") }
        var text = ""
        var buffer = [UInt8](repeating: 0, count: 4096)
        while !text.contains("\r\n\r\n") {
            let count = read(connection, &buffer, buffer.count)
            guard count > 0 else { throw Failure("the connection ended: \(text)") }
            text += String(decoding: buffer[..<count], as: UTF8.self)
        }
        return text
    }

    func answer(json: String) throws {
        let head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: \(json.utf8.count)\r\n\r\n"
        let bytes = Array((head + json).utf8)
        guard write(connection, bytes, bytes.count) == bytes.count else { throw Failure("not sent: \(systemError())") }
    }

    deinit {
        close(connection)
        close(descriptor)
    }
}
