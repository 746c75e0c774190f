import ArgumentParser

/// Comma-separated values. Declare the option as `[ListArgument]`: any other type keeps only its last occurrence.
struct ListArgument: ExpressibleByArgument {
    let text: String

    init(argument: String) { text = argument }
}

extension [ListArgument] {
    /// The values of all occurrences. Nil if the option wasn't given.
    var values: [String]? { isEmpty ? nil : flatMap { $0.text.split(separator: ",").map(String.init) } }
}
