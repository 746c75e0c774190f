import TestSupport
import Foundation

/// Server-sent events as they come.
final class EventStream {
    private let connection: RawConnection

    /// - Parameter target: path and query
    init(port: Int, _ target: String, key: String? = nil) throws {
        connection = try RawConnection(port: port)
        let credential = key.map { "X-Api-Key: \($0)\r\n" } ?? ""
        try connection.send("GET \(target) HTTP/1.1\r\nHost: localhost\r\n\(credential)\r\n")
        let status = try connection.receiveLine()
        guard status.hasPrefix("HTTP/1.1 200 ") else { throw Failure(status) }
        while try !connection.receiveLine().isEmpty {}
    }

    /// The data of the next event of a kind that contains some text.
    func event(_ kind: String = "", containing text: String) throws -> String {
        var name = ""
        while true {
            let line = try connection.receiveLine()
            if line.isEmpty { name = "" }
            if line.hasPrefix("event: ") { name = String(line.dropFirst(7)) }
            if line.hasPrefix("data: "), name == kind, line.contains(text) { return String(line.dropFirst(6)) }
        }
    }

    /// What comes until the server ends it.
    func rest() throws -> String { try connection.receiveAll() }
}
