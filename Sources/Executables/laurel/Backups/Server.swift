import Foundation
import HostProcess

/// `laureld`, which does the work that needs the engine. It is beside this command or in the PATH.
enum Server {
    /// Replaces this process by laureld.
    static func become(_ arguments: [String]) throws -> Never {
        let path = try path()
        let argv: [UnsafeMutablePointer<CChar>?] = ([path] + arguments).map { strdup($0) } + [nil]
        if hasClientAddress { unsetenv(httpVariable) }
        execv(path, argv)
        throw Failure(.unavailable, "\(path) can't be run: \(String(cString: strerror(errno)))")
    }

    /// Runs laureld and waits for it.
    static func run(_ arguments: [String]) throws {
        var environment = ProcessInfo.processInfo.environment
        if hasClientAddress { environment[httpVariable] = nil }
        switch Subprocess.run([try path()] + arguments, environment: environment) {
        case .succeeded: break
        case .failed: throw Failure(.refused, "laureld \(arguments[0]) has failed: see above.")
        case .notStarted(let reason): throw Failure(.unavailable, "laureld can't be run: \(reason)")
        }
    }

    private static let httpVariable = "LAUREL_HTTP"

    /// Whether the variable has a form that laureld may refuse, for which it is the address to listen on.
    private static var hasClientAddress: Bool {
        let text = ProcessInfo.processInfo.environment[httpVariable] ?? ""
        guard let address = AdminAddress(text.trimmingCharacters(in: .whitespaces)) else { return false }
        return address.isSecure != nil || address.port == nil
    }

    private static func path() throws -> String {
        let own = (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? ""
        let folders =
            [URL(filePath: own).deletingLastPathComponent().path()]
            + (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").map(String.init)
        for folder in folders where FileManager.default.isExecutableFile(atPath: folder + "/laureld") {
            return folder + "/laureld"
        }
        throw Failure(.unavailable, "laureld is needed for this, and is neither beside this command nor in the PATH.")
    }
}
