package import Leaderboards

/// A page of the rows that erased players have left in a closed season.
package struct ErasedPlaces: Hashable, FieldCoded {
    package struct Place: Hashable, FieldCoded {
        package let pseudonym: [UInt8]
        package let score: Score
        package var cohort: Int?
        /// In the cohort, if there is one. Nil if the place is freed.
        package var rank: Int?
        /// Whether a ban or a review hides the pseudonym on this leaderboard.
        package var isHidden = false

        package init(pseudonym: [UInt8], score: Score) { (self.pseudonym, self.score) = (pseudonym, score) }

        package static let layout = Layout(Self.init, .bytes(\.pseudonym), .value(\.score)).then(
            .optionalCount(\.cohort), .optionalCount(\.rank), .flag(\.isHidden))
    }

    /// A pseudonym continues with 16 hexadecimal digits.
    package static let pseudonymPrefix = "erased-"

    package static func isPseudonym(_ user: String) -> Bool {
        let digits = user.dropFirst(pseudonymPrefix.count)
        return user.starts(with: pseudonymPrefix) && digits.count == 16 && digits.allSatisfy(\.isHexDigit)
    }

    package var season: String?
    package var places: [Place] = []
    /// The offset of the next page.
    package var next: Int?

    package init() {}

    package static let layout = Layout(Self.init).then(
        .optionalText(\.season), .value(\.places), .optionalCount(\.next))
}
