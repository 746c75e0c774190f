import Foundation
import PostgresSupport
import TestSupport

/// Where a node keeps tenants and its history.
enum Databases: CaseIterable {
    case sqlite, postgres

    func settings() async throws -> [String] {
        guard self == .postgres else { return [] }
        // The server's certificate isn't valid on the node's date.
        let url = try await TestServer.shared.value.makeDatabaseURL().prefix { $0 != "?" } + "?sslmode=require"
        return ["control=\(url)", "history=\(url)"]
    }
}

extension AdminNode {
    /// A node that believes that it is another time.
    convenience init(_ directory: TemporaryDirectory, settings: [String], at time: String) throws {
        let clock = directory.path + "/clock.so"
        if !FileManager.default.fileExists(atPath: clock) {
            let source = Repository.path + "/Tests/Golden/clock.c"
            let built = try ChildProcess.run(
                ["/usr/bin/gcc", "-shared", "-fPIC", "-o", clock, source, "-ldl"], environment: ["PATH": "/usr/bin"])
            guard built.status == .exited(0) else { throw Failure(built.text) }
        }
        let offset = Int(try Date(time, strategy: .iso8601).timeIntervalSinceNow)
        try self.init(
            directory, settings: settings + ["clock-confirm-seconds=0"],
            environment: ["LD_PRELOAD": clock, "CLOCK_OFFSET_SECONDS": "\(offset)"])
    }

    /// Runs steps of a guide, with `laurel` at hand. Returns those that print something else.
    func surprises(in steps: ArraySlice<Guide.Step>) throws -> [String] {
        let tools = (try builtProduct("laurel") as NSString).deletingLastPathComponent
        let start = Guide.Step(commands: "export PATH=\(tools):/usr/bin:$PATH LAUREL_ADMIN=\(address)\n")
        let outputs = try Guide.run([start] + steps, directory: directory, port: laureld.port).dropFirst()
        guard outputs.count == steps.count else { throw Failure("\(outputs)") }
        return zip(outputs, steps).filter { !Guide.matches($0, $1.output ?? "") }.map {
            "\($1.commands)\nprinted\n\($0)"
        }
    }

    /// The sum of a column of a report.
    func sum(_ column: String, of arguments: String...) throws -> Int {
        let report = try Self.run(arguments + ["--json"], environment: ["LAUREL_ADMIN": address], directory: directory)
            .json()
        return (report["items"] as? [[String: Any]] ?? []).reduce(0) { $0 + ($1[column] as? Int ?? 0) }
    }
}
