import TestSupport
import Foundation
import Testing

extension RealProcess {
    @Suite("The status of a cluster")
    struct ClusterStatusTests {
        @Test("A hundred moves fit on a terminal's screen, and a pipe gets them all", arguments: [true, false])
        func moves(onTerminal: Bool) throws {
            let node = try OneRequestListener()
            let command = "'\(try builtProduct("laurel"))' cluster status"
            let process = try ChildProcess(
                onTerminal ? ["/usr/bin/script", "-qec", command, "/dev/null"] : ["/bin/sh", "-c", command],
                environment: ["LAUREL_ADMIN": "127.0.0.1:\(node.port)", "LAUREL_TOKEN": "token"])
            _ = try node.firstRequest()
            let moves = (0..<100).map { #"{"shard":\#($0),"from":"1","to":"2","state":"preparing"}"# }
            try node.answer(
                json: """
                    {"cluster":"prod","healthy":true,"problems":[],"nodes":[],"shards":{"owned":256},"logs":[],
                    "consumers":[],"quarantines":[],"orders":[],"moves":[\(moves.joined(separator: ","))]}
                    """)
            #expect(try process.wait() == .exited(0))
            let text = process.output.text
            #expect(text.ranges(of: "preparing").count == (onTerminal ? 8 : 100), "\(text)")
            #expect(text.contains("and 92 more") == onTerminal)
        }

        @Test(
            "A check doesn't pass because the response lacks a field",
            arguments: [
                ("cluster status", "{}", "healthy"), ("backup status", "{}", "state"),
                ("shards verify", #"{"items":[{}]}"#, "shard"), ("checkpoint verify", #"{"items":[{}]}"#, "shard"),
                ("checkpoint list", #"{"items":[]}"#, "unanswered"),
            ])
        func missingField(command: String, response: String, field: String) throws {
            let node = try OneRequestListener()
            let process = try ChildProcess(
                ["/bin/sh", "-c", "'\(try builtProduct("laurel"))' \(command) 2>&1"],
                environment: ["LAUREL_ADMIN": "127.0.0.1:\(node.port)", "LAUREL_TOKEN": "token"])
            _ = try node.firstRequest()
            try node.answer(json: response)
            #expect(try process.wait() != .exited(0))
            #expect(process.output.text.contains("has no \(field)."), "\(process.output.text)")
        }
    }
}
