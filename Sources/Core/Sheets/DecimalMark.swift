package import JSON

/// The character before the fraction of a number, which depends on the country.
package enum DecimalMark: String, Sendable {
    case point, comma
}

/// Turns a number of a table into JSON's form: `1.234,5` and `1,234.5` are both `1234.5`, and `12,5` is `12.5`.
///
/// `1,234` and `1.234` are ambiguous, and refused unless `mark` says what they mean.
package func plainNumber(_ text: String, _ mark: DecimalMark?) throws(JSONError) -> String {
    // Some countries separate thousands by spaces, breaking or not, or by apostrophes.
    var digits = text.filter { !" \u{A0}\u{202F}'’".contains($0) }
    let commaCount = digits.count { $0 == "," }
    let pointCount = digits.count { $0 == "." }
    var mark = mark
    if mark == nil, commaCount > 0, pointCount > 0 {
        // The last one separates the fraction.
        mark = digits.last { $0 == "," || $0 == "." } == "," ? .comma : .point
    } else if mark == nil, commaCount + pointCount == 1 {
        if digits.wholeMatch(of: /[+-]?[1-9][0-9]{0,2}[.,][0-9]{3}/) != nil {
            let (whole, fraction) = (digits.filter { $0 != "," && $0 != "." }, digits.replacing(",", with: "."))
            throw JSONError(
                .invalidValue, at: "score",
                "\(text) may mean \(whole) or \(fraction). Add decimal=comma or decimal=point to "
                    + "the query to say which."
            )
        }
        mark = commaCount == 1 ? .comma : .point
    } else if mark == nil {
        // Several of the same kind separate thousands.
        mark = commaCount > 0 ? .point : .comma
    }
    let (decimal, thousands): (Character, Character) = mark == .comma ? (",", ".") : (".", ",")
    let parts = digits.split(separator: decimal, maxSplits: 1, omittingEmptySubsequences: false)
    let groups = parts[0].split(separator: thousands, omittingEmptySubsequences: false)
    // Without groups of three it isn't a number, and the error quotes it as it was written.
    guard groups.dropFirst().allSatisfy({ $0.count == 3 }), groups.count == 1 || (1...4).contains(groups[0].count)
    else {
        return text
    }
    // Some programs write .5 for 0.5.
    let zero = parts.count > 1 && !parts[1].isEmpty && ["", "-", "+"].contains(parts[0]) ? "0" : ""
    digits = groups.joined() + zero + (parts.count > 1 ? "." + parts[1] : "")
    return digits
}
