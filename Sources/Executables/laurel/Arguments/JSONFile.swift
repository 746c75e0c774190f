import Formats
import Foundation
import HostProcess

/// Documents that people have written.
enum JSONFile {
    /// - Parameter path: `-` for standard input
    static func read(_ path: String) throws -> JSONValue {
        let source = path == "-" ? "Standard input" : path
        let text: String
        do {
            let input = path == "-" ? try FileHandle.standardInput.readToEnd() ?? Data() : nil
            text = try input.map { try TextFile.text(of: Array($0), from: source) } ?? TextFile.read(path)
        } catch let error as TextFileError { throw Failure(.usage, error.description) } catch {
            throw Failure(.usage, "Standard input can't be read: \(error.localizedDescription)")
        }
        if let field = repeatedField(in: text) {
            throw Failure(.usage, "\(source) has the field \(Output.printable(field)) twice.")
        }
        do {
            return try JSONDecoder().decode(JSONValue.self, from: Data(text.utf8))
        } catch {
            throw Failure(.usage, "\(source) is not a JSON document\(place(ofMistakeIn: text)).")
        }
    }

    /// Foundation's decoder would silently keep one of the values.
    private static func repeatedField(in text: String) -> String? {
        do { _ = try Array(text.utf8).withUnsafeBytes { try JSONValue($0) } } catch {
            if let error = error as? JSONError, error.code == .duplicateField { return error.field }
        }
        return nil
    }

    /// `: line 2 can't be read`, with a cause that is hard to see.
    static func place(ofMistakeIn text: String) -> String {
        let reason: String?
        do {
            _ = try JSONSerialization.jsonObject(with: Data(text.utf8), options: .fragmentsAllowed)
            return ""
        } catch {
            reason = (error as NSError).userInfo[NSDebugDescriptionErrorKey] as? String
        }
        guard let offset = reason?.firstMatch(of: /character (\d+)/).flatMap({ Int($0.1) }) else { return "" }
        let index = text.utf8.prefix(offset).count { $0 == UInt8(ascii: "\n") }
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        let hasQuotes = lines[min(index, lines.count - 1)].contains { "“”„".contains($0) }
        return ": line \(index + 1) can't be read" + (hasQuotes ? ", because it has typographic quotes" : "")
    }
}
