/// How a column's values are shown to people.
///
/// It is kept apart from `Column`, so that nothing that ranks or replays scores can depend on it.
package struct Notation: Hashable, Sendable {
    /// Raw values are the API's names, and are stored.
    package enum Format: String, Sendable, CaseIterable {
        case number
        case milliseconds = "duration_ms"
        case seconds = "duration_s"

        /// Nil unless the values are durations.
        package var unitsPerSecond: Double? {
            switch self {
            case .number: nil
            case .milliseconds: 1000
            case .seconds: 1
            }
        }
    }

    package let format: Format?
    package let unit: String?

    package static let unitLengthMax = 16

    /// Nil if neither is set.
    package init?(format: Format?, unit: String?) {
        if format == nil, unit == nil { return nil }
        self.format = format
        self.unit = unit
    }
}

extension LeaderboardDefinition {
    package static let titleLengthMax = 100

    package func formatter(column: Int = 0) -> ValueFormatter {
        columns.indices.contains(column) ? ValueFormatter(notations[column], of: columns[column]) : ValueFormatter()
    }

    /// All columns: `1:23.456 · 7 laps`
    package func text(of score: Score) -> String {
        if score.count == 1 { return formatter().text(score.value(0)) }
        return (0..<score.count).map { formatter(column: $0).text(score.value($0)) }.joined(separator: " · ")
    }

    /// An entry's `display`. Nil unless a column has a format or a unit.
    package func display(of score: Score) -> String? { notations.isEmpty ? nil : text(of: score) }

    func displayProblems() -> [DefinitionProblem] {
        var problems: [DefinitionProblem] = []
        func check(_ text: String?, _ name: String, at field: String, lengthMax: Int) {
            guard let scalars = text?.unicodeScalars else { return }
            let isBlank = scalars.allSatisfy { $0.properties.isWhitespace || $0.properties.isDefaultIgnorableCodePoint }
            guard isBlank || scalars.count > lengthMax || scalars.contains(where: \.breaksLayout) else { return }
            let message =
                "A \(name) must have 1 to \(lengthMax) characters, not only spaces, and no control characters."
            problems.add(field, "invalid_value", message)
        }
        check(title, "title", at: "title", lengthMax: Self.titleLengthMax)
        for index in columns.indices {
            check(notations[index]?.unit, "unit", at: "columns[\(index)].unit", lengthMax: Notation.unitLengthMax)
        }
        return problems
    }
}

extension Unicode.Scalar {
    /// Whether it is a control character, ends a line, or changes the direction of the text after it.
    package var breaksLayout: Bool {
        switch value {
        case 0..<0x20, 0x7F...0x9F, 0x2028...0x202E, 0x2066...0x2069: true
        default: false
        }
    }
}
