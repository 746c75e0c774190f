import Formats
import Foundation
import HostProcess
import Leaderboards
import Synchronization

/// Writes to standard output and standard error.
enum Output {
    private static let isIncomplete = Atomic(false)

    /// Prints a part of the result. A closed pipe ends the command, as usual. A full disk doesn't, since the command may have more to do.
    static func say(_ text: String) { write(Array((text + "\n").utf8)) }

    /// The same for bytes as they are.
    static func write(_ bytes: [UInt8]) {
        guard let failure = writeAll(bytes, to: STDOUT_FILENO) else { return }
        if failure.code == EPIPE {
            signal(SIGPIPE, SIG_DFL)
            raise(SIGPIPE)
        }
        guard !isIncomplete.exchange(true, ordering: .relaxed) else { return }
        complain("The result can't be written: \(String(cString: strerror(failure.code))).")
    }

    /// Throws if a part of the result was lost. To be called at the end.
    static func check() throws {
        guard isIncomplete.load(ordering: .relaxed) else { return }
        throw Failure(.unwritten, "The command was done all the same.")
    }

    static var isTerminal: Bool { isatty(STDOUT_FILENO) == 1 }

    /// Clears the screen of a terminal.
    static func clear() {
        if isTerminal { say("\u{1B}[2J\u{1B}[H") }
    }

    static func complain(_ text: String) {
        let text = text.hasPrefix("Error:") || text.hasPrefix("Usage:") ? text : "laurel: \(text)"
        remark(text + "\n")
    }

    /// Writes to standard error. Errors are ignored.
    static func remark(_ text: String) { _ = writeAll(Array(text.utf8), to: STDERR_FILENO) }

    static func json(_ value: JSONValue) throws { say(try jsonText(value, .prettyPrinted)) }

    /// The text without control characters, which could move a terminal's cursor or change its colours.
    static func printable(_ text: String) -> String {
        let scalars = text.unicodeScalars.map { $0.isUnprintable ? "\u{FFFD}" : $0 }
        return String(String.UnicodeScalarView(scalars))
    }
}

func jsonText(_ value: some Encodable, _ format: JSONEncoder.OutputFormatting = []) throws -> String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [format, .sortedKeys, .withoutEscapingSlashes]
    return String(decoding: try encoder.encode(value), as: UTF8.self)
}

/// Arguments with `--json`, which prints the document as it was received, including fields that only newer nodes have.
protocol OutputOptions {
    var json: Bool { get }
}

extension OutputOptions {
    func show(_ document: JSONValue, text: @autoclosure () -> String) throws {
        if json { try Output.json(document) } else { Output.say(text()) }
    }

    /// Prints a list as a table or as JSON.
    func show(_ items: [JSONValue], as columns: [Column]) throws {
        try show(["items": .array(items)], text: Table(columns, items).text)
    }

    /// Prints one record as lines or as JSON.
    func show(_ record: JSONValue, as fields: [Column]) throws {
        try show(record, text: Table.lines(of: record, fields))
    }
}
