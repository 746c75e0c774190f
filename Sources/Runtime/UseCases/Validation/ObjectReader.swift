package import Formats
package import Leaderboards

/// Collects all errors in a body, so that they are reported together.
package final class Findings {
    package private(set) var problems: [DefinitionProblem] = []
    /// Further ones are left out.
    package static let countMax = 100

    package init() {}

    package func add(_ field: String, _ code: Code, _ message: String) { add(field, code: code.rawValue, message) }

    package func add(_ field: String, code: String, _ message: String) {
        guard problems.count < Self.countMax else { return }
        problems.append(DefinitionProblem(field: field, code: code, message: message))
    }

    package func check() throws {
        if !problems.isEmpty { throw AdminProblem(fields: problems) }
    }

    /// The errors that a field can have.
    package enum Code: String, CaseIterable {
        case unknown = "unknown_field"
        case missing = "missing_field"
        case duplicate = "duplicate_field"
        case type = "wrong_type"
        case range = "out_of_range"
        case value = "invalid_value"
        case tooLong = "too_long"
        case tooMany = "too_many"
        case planLimit = "plan_limit"
    }
}

/// Reads an object member by member. Members that are left at the end are errors.
package final class ObjectReader {
    private var members: [JSONValue.Member]
    package let path: String
    package let findings: Findings

    package init(_ value: JSONValue, at path: String = "", _ findings: Findings) {
        self.path = path
        self.findings = findings
        if case .object(let members) = value {
            self.members = members
        } else {
            members = []
            findings.add(path, .type, "Expected an object, not \(value.kind).")
        }
    }

    package func field(_ name: String) -> String { path.isEmpty ? name : "\(path).\(name)" }

    /// Whether there is a member of this name, even if it is null, that wasn't taken yet.
    package func has(_ name: String) -> Bool { members.contains { $0.name == name } }

    /// The member; nil if it is missing or null.
    package func take(_ name: String, required: Bool = false) -> JSONValue? {
        let index = members.firstIndex { $0.name == name }
        let value = index.map { members.remove(at: $0).value }
        if let value, value != .null { return value }
        if required { findings.add(field(name), .missing, "The field is required.") }
        return nil
    }

    package func takeRest() -> [JSONValue.Member] { exchange(&members, with: []) }

    /// Reports the members that nobody took as unknown.
    package func end() {
        for member in members {
            findings.add(field(member.name), .unknown, "There is no field of this name here.")
        }
    }
}

extension ObjectReader {
    package func text(_ name: String, byteCount: ClosedRange<Int>, required: Bool = false) -> String? {
        guard let value = take(name, required: required) else { return nil }
        guard case .string(let text) = value else { return wrongType(name, "a string", value) }
        if text.utf8.count > byteCount.upperBound {
            return refuse(name, as: .tooLong, "At most \(byteCount.upperBound) bytes are allowed.")
        }
        guard text.utf8.count >= byteCount.lowerBound else {
            return refuse(name, as: .value, "At least \(byteCount.lowerBound) bytes are required.")
        }
        return text
    }

    /// A name for people: with a visible character, and without control characters.
    package func name(_ name: String, required: Bool = false) -> String? {
        guard let text = text(name, byteCount: 1...200, required: required) else { return nil }
        if text.isLabel { return text }
        return refuse(name, as: .value, "A name needs a visible character, and has no control characters.")
    }

    package func integer(_ name: String, in range: ClosedRange<Int64>, required: Bool = false) -> Int64? {
        guard let value = take(name, required: required) else { return nil }
        guard case .integer(let number) = value else { return wrongType(name, "a whole number", value) }
        if range.contains(number) { return number }
        return refuse(name, as: .range, "\(range.lowerBound) to \(range.upperBound) is allowed.")
    }

    package func choice<Value: CaseIterable & RawRepresentable<String>>(
        _ name: String, of type: Value.Type = Value.self, required: Bool = false
    ) -> Value? {
        guard let value = take(name, required: required) else { return nil }
        guard case .string(let text) = value else { return wrongType(name, "a string", value) }
        if let choice = Value(rawValue: text) { return choice }
        let choices = Value.allCases.map(\.rawValue).joined(separator: ", ")
        return refuse(name, as: .value, "One of \(choices) is allowed.")
    }

    /// False if it is missing.
    package func flag(_ name: String, required: Bool = false, default usual: Bool = false) -> Bool {
        guard let value = take(name, required: required) else { return usual }
        if case .boolean(let flag) = value { return flag }
        return wrongType(name, "a boolean", value) ?? false
    }

    package func time(_ name: String) -> Timestamp? {
        guard let text = text(name, byteCount: 1...64) else { return nil }
        if let time = Timestamp(rfc3339: text) { return time }
        return refuse(name, as: .value, "A time is written as in RFC 3339: 2026-11-23T19:59:34Z.")
    }

    package func object(_ name: String, required: Bool = false) -> ObjectReader? {
        take(name, required: required).map { ObjectReader($0, at: field(name), findings) }
    }

    /// The elements with their paths.
    package func elements(_ name: String, countMax: Int, required: Bool = false) -> [(path: String, value: JSONValue)]?
    {
        guard let value = take(name, required: required) else { return nil }
        guard case .array(let elements) = value else { return wrongType(name, "an array", value) }
        if elements.count > countMax { return refuse(name, as: .tooMany, "At most \(countMax) are allowed.") }
        return elements.enumerated().map { ("\(field(name))[\($0.offset)]", $0.element) }
    }

    /// Strings, each at most once. `problem` returns the error of a string, or nil.
    package func texts(
        _ name: String, countMax: Int, byteCountMax: Int = 255, required: Bool = false,
        _ problem: (String) -> String?
    ) -> [String]? {
        guard let elements = elements(name, countMax: countMax, required: required) else { return nil }
        var (texts, seen) = ([String](), Set<String>())
        for (path, value) in elements {
            guard case .string(let text) = value else {
                findings.add(path, .type, "Expected a string, not \(value.kind).")
                continue
            }
            if text.utf8.count > byteCountMax {
                findings.add(path, .tooLong, "At most \(byteCountMax) bytes are allowed.")
            } else if let problem = problem(text) {
                findings.add(path, .value, problem)
            } else if !seen.insert(text).inserted {
                findings.add(path, .value, "The value is given twice.")
            } else {
                texts.append(text)
            }
        }
        return texts
    }

    package func wrongType<Value>(_ name: String, _ expected: String, _ value: JSONValue) -> Value? {
        refuse(name, as: .type, "Expected \(expected), not \(value.kind).")
    }

    private func refuse<Value>(_ name: String, as code: Findings.Code, _ message: String) -> Value? {
        findings.add(field(name), code, message)
        return nil
    }
}
