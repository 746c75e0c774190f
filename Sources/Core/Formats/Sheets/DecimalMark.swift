/// The character before the fraction of a number, which depends on the country.
package enum DecimalMark: String, Sendable, CaseIterable {
    case point, comma
}
