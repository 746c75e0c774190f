import Formats
import Leaderboards

extension SubmissionReader {
    func build(_ text: JSONString) throws(JSONError) -> String {
        let bytes = text.decoded()
        guard !text.isCut, (1...BuildRule.byteCountMax).contains(bytes.count), !bytes.withUnsafeBytes(containsControl)
        else {
            throw JSONError(
                .invalidName, "A build has 1 to \(BuildRule.byteCountMax) bytes without control characters.")
        }
        return text.string
    }

    func otherOperator(_ text: JSONString) throws(JSONError) -> SubmissionTerms.Override {
        if let known = SubmissionTerms.Override.allCases.first(where: { $0.name == text.string }) { return known }
        let names = SubmissionTerms.Override.allCases.map(\.rawValue).joined(separator: ", ")
        throw JSONError(.invalidValue, "It must be one of \(names).")
    }

    func condition(_ scanner: inout JSONScanner) throws(JSONError) -> SubmissionTerms.Condition {
        var (condition, seen, isFirst) = (SubmissionTerms.Condition(), Set<String>(), true)
        try scanner.beginObject()
        while let name = try scanner.nextName(&isFirst)?.string {
            do throws(JSONError) {
                guard seen.insert(name).inserted else { throw JSONError(.duplicateField, "The field occurs twice.") }
                if scanner.isAtNull() { try scanner.null() } else { try read(name, &scanner, into: &condition) }
            } catch {
                throw error.inField(name)
            }
        }
        // An empty condition is usually a variable that wasn't set.
        guard condition.exists != nil || condition.equal.count + condition.minimum.count + condition.maximum.count > 0
        else {
            throw JSONError(.missingField, "Give exists, score, scores, min_score or max_score.")
        }
        return condition
    }

    private func read(_ name: String, _ scanner: inout JSONScanner, into condition: inout SubmissionTerms.Condition)
        throws(JSONError)
    {
        switch name {
        case "window":
            let window = try scanner.string().string
            guard window.utf8.count <= WindowDefinition.nameByteCountMax else {
                throw JSONError(.tooLong, "No window has such a long name.")
            }
            condition.window = window == WindowDefinition.allTimeName ? nil : window
        case "exists": condition.exists = try scanner.boolean()
        case "score", "scores":
            guard condition.equal.count == 0 else { throw JSONError(.invalidValue, "Give either score or scores.") }
            if name == "score" {
                condition.equal.append(try score(&scanner))
            } else {
                try scores(&scanner, &condition.equal)
            }
        case "min_score": condition.minimum.append(try score(&scanner))
        case "max_score": condition.maximum.append(try score(&scanner))
        default: throw JSONError(.unknownField, "A condition has no field of this name.")
        }
    }
}
