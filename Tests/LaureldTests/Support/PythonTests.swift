import Foundation
import Testing

/// Runs the Python tests in a folder of `Tests`, which start nodes themselves. They leave the processor to tests beside them.
func runPythonTests(in folder: String) throws {
    let outcome = try ChildProcess.run(
        ["/usr/bin/nice", "/usr/bin/python3", "-B", "-m", "unittest"],
        environment: [
            "PYTHONPATH": Programs.newer + "/python:../SDKs:../LaureldTests/Dashboard",
            "LAUREL_PROGRAMS": (builtProduct("laureld") as NSString).deletingLastPathComponent,
        ], directory: "\(Repository.path)/Tests/\(folder)", seconds: 6 * patience)
    #expect(outcome.status == .exited(0), "\(outcome.text)")
}
