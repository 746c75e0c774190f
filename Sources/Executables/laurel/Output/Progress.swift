import Foundation

/// The progress of a long operation on standard error. On a terminal each line replaces the one before.
struct Progress {
    private let isTerminal = isatty(STDERR_FILENO) == 1
    private var last = ""

    mutating func show(_ text: String) {
        let text = Output.printable(text)
        guard text != last else { return }
        let padding = String(repeating: " ", count: max(0, last.count - text.count))
        last = text
        Output.remark(isTerminal ? "\r" + text + padding : text + "\n")
    }

    /// Ends the line.
    mutating func end() {
        if isTerminal, !last.isEmpty { Output.remark("\n") }
        last = ""
    }

    /// Prints a line that stays.
    @Sendable static func say(_ line: String) { Output.remark(line + "\n") }
}

/// Polls until a timeout.
struct Patience {
    private let end: ContinuousClock.Instant

    init(seconds: Int) { end = .now + .seconds(seconds) }

    var isOver: Bool { ContinuousClock.now >= end }

    /// Waits for half a second.
    func wait(for operation: String) async throws {
        guard !isOver else {
            throw Failure(.unavailable, "\(operation) takes longer than --timeout. It continues by itself.")
        }
        try await Task.sleep(for: .milliseconds(500))
    }
}
