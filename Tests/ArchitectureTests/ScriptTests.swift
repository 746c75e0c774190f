import TestSupport
import Foundation
import Testing

/// The scripts in `.ci` that builds go through.
@Suite("Scripts")
struct ScriptTests {
    private let directory = FileManager.default.temporaryDirectory.appending(path: "laurel-scripts-\(UUID())").path()

    /// Runs a script of `.ci` in an empty directory. Returns its exit code, and its output with its errors.
    private func run(_ script: String, _ arguments: String...) throws -> (status: ChildProcess.Status, text: String) {
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        return try ChildProcess.run([Repository.root.path() + ".ci/" + script] + arguments, directory: directory)
    }

    /// A build that fails the first time, for this reason.
    private func build(failingWith reason: String) -> String {
        "echo building; [ -e second ] || { touch second; echo \"error: \(reason)\" >&2; exit 1; }"
    }

    @Test("A build that fails because a manifest was just checked out is tried once more")
    func modifiedManifest() throws {
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let build = build(failingWith: "input file '/a/.build/checkouts/b/Package.swift' was modified during the build")
        let (status, text) = try run("retry", "/bin/bash", "-c", build)
        #expect(status == .exited(0))
        #expect(text.split(separator: "\n").count { $0 == "building" } == 2, "\(text)")
    }

    @Test("A build that fails for another reason isn't, and its exit code stays")
    func otherFailure() throws {
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let (status, text) = try run("retry", "/bin/bash", "-c", build(failingWith: "cannot find 'a' in scope"))
        #expect(status == .exited(1))
        #expect(text.split(separator: "\n").count { $0 == "building" } == 1, "\(text)")
    }

    @Test("A first build reports how many modules are built, and keeps its exit code")
    func progress() throws {
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let script = """
            mkdir -p linux/release/Modules && touch linux/release/Modules/{RankTrees,NIOCore}.swiftmodule
            PROGRESS_SECONDS=1 "$0" . bash -c 'until grep -q "are built" log; do sleep 0.1; done; exit 3' 2>log
            echo "status $?" && cat log
            """
        let (_, text) = try run("retry", "/bin/bash", "-c", script, Repository.root.path() + ".ci/progress")
        #expect(text.hasPrefix("status 3") && text.contains("min: 1 of Laurel's"), "\(text)")
    }

    @Test("A stripped program keeps the names of its functions, and names the file with its debug information")
    func strip() throws {
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let source = "int answer(void) { return 42; } int main(void) { return answer(); }"
        #expect(try run("retry", "/bin/bash", "-c", "echo '\(source)' | gcc -g -x c - -o program").status == .exited(0))
        // The second time it is up to date.
        for _ in 0..<2 {
            let (status, text) = try run("strip", "program", "bin")
            #expect(status == .exited(0) && text == "", "\(text)")
        }
        func has(_ text: String, in file: String) throws -> Bool {
            try Data(contentsOf: URL(filePath: directory + file)).range(of: Data(text.utf8)) != nil
        }
        #expect(try has("program.debug", in: "/bin/program"))
        #expect(try has("answer", in: "/bin/program"))
        #expect(try !has("debug_info", in: "/bin/program"))
        #expect(try has("debug_info", in: "/bin/program.debug"))
        #expect(try run("retry", directory + "/bin/program").status == .exited(42))
    }
}
