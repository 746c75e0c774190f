import Foundation

/// Runs other programs. Foundation's `Process` would hang in a sandbox without a loopback interface.
enum Subprocess {
    enum Outcome {
        case succeeded
        /// With its standard error, if that was captured.
        case failed(String)
        case notStarted(reason: String)
    }

    /// Waits until the program has ended.
    static func run(
        _ command: [String], environment: [String: String] = ProcessInfo.processInfo.environment,
        capturesErrors: Bool = false
    ) -> Outcome {
        let arguments: [UnsafeMutablePointer<CChar>?] = command.map { strdup($0) } + [nil]
        let variables: [UnsafeMutablePointer<CChar>?] = environment.map { strdup("\($0.key)=\($0.value)") } + [nil]
        var (actions, attributes) = (posix_spawn_file_actions_t(), posix_spawnattr_t())
        posix_spawn_file_actions_init(&actions)
        posix_spawnattr_init(&attributes)
        defer {
            posix_spawn_file_actions_destroy(&actions)
            posix_spawnattr_destroy(&attributes)
            for text in arguments + variables { free(text) }
        }
        // The threads of Swift's pool block signals. With their mask, the child would ignore Ctrl-C.
        var mask = sigset_t()
        sigemptyset(&mask)
        posix_spawnattr_setsigmask(&attributes, &mask)
        posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGMASK))
        let errors = capturesErrors ? Pipe() : nil
        if let errors {
            posix_spawn_file_actions_adddup2(&actions, errors.fileHandleForWriting.fileDescriptor, STDERR_FILENO)
        }
        var (child, status): (pid_t, Int32) = (0, -1)
        let code = posix_spawnp(&child, command[0], &actions, &attributes, arguments, variables)
        guard code == 0 else { return .notStarted(reason: String(cString: strerror(code))) }
        try? errors?.fileHandleForWriting.close()
        let message = errors?.fileHandleForReading.readDataToEndOfFile() ?? Data()
        while waitpid(child, &status, 0) < 0, errno == EINTR {}
        return status == 0 ? .succeeded : .failed(String(decoding: message, as: UTF8.self))
    }
}
