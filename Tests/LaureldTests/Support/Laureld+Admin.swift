import Foundation
import TestSupport

/// The admin API, without starting `laurel`. The node needs `adminSettings`.
extension Laureld {
    static let adminSettings = ["admin=127.0.0.1:0"]

    /// A request of the operator that must succeed. `path` follows `/admin/v1/`.
    @discardableResult
    func administer(_ method: String, _ path: String, _ json: String? = nil) throws -> Client.Response {
        let address = try AdminNode.address(of: process)
        guard let port = address.split(separator: ":").last.flatMap({ Int($0) }) else {
            throw Failure("no port in '\(address)'")
        }
        let token = try String(contentsOfFile: dataDirectory + "/operator.key", encoding: .utf8)
            .trimmingCharacters(in: .newlines)
        let headers = [("Authorization", "Bearer " + token), ("Content-Type", "application/json")]
        let connection = try HTTPConnection(port: port)
        try connection.send(
            HTTPConnection.request(method, "/admin/v1/" + path, headers: headers, body: json.map { Array($0.utf8) }))
        let response = try connection.receive()
        guard response.status < 300 else {
            throw Failure("\(method) \(path): \((try? response.decoded(Problem.self))?.detail ?? response.text)")
        }
        return response
    }

    /// Runs the due background jobs, or only these kinds, and waits for them.
    func catchUp(_ only: String...) throws { try catchUp(only) }

    func catchUp(_ only: [String]) throws {
        let kinds = only.map { "\"\($0)\"" }.joined(separator: ",")
        // The node gives up before the client does, so that it can name the reason.
        try administer("POST", "catch-up", #"{"only":[\#(kinds)],"wait":\#(Int(patience * 0.9))}"#)
    }
}
