/// Case-insensitive forms of the UTS 39 skeleton.
enum Lookalikes {
    /// `I` is both a capital `i` and a lookalike of `l`, so a single key has to treat all three as one letter.
    static func skeleton(of text: String) -> [UInt8] {
        let mapped = folded(text).map(prototype).joined()
        return ICU.skeleton(mapped).utf8.map { $0 == UInt8(ascii: "i") ? UInt8(ascii: "l") : $0 }
    }

    /// Tells apart texts that have the same skeleton, such as "Leila" and "Lelia", or two regional flags.
    static func areDistinct(_ first: String, _ second: String) -> Bool {
        let tags = [first, second].map { $0.unicodeScalars.map(\.value).filter { $0 >= 0xE0020 && $0 <= 0xE007F } }
        let (left, right) = (strokes(of: first), strokes(of: second))
        return tags[0] != tags[1]
            || (left.count == right.count && zip(left, right).contains { $0.isDisjoint(with: $1) })
    }

    private enum Reading { case letterI, letterL, bar }

    /// What each `l` of the skeleton can be taken for.
    private static func strokes(of text: String) -> [Set<Reading>] {
        ICU.normalize(text, to: .nfd).unicodeScalars.flatMap { scalar -> [Set<Reading>] in
            let count = skeleton(of: String(scalar)).count { $0 == UInt8(ascii: "l") }
            return count == 0 ? [] : Array(repeating: readings(of: scalar), count: count)
        }
    }

    private static func readings(of scalar: Unicode.Scalar) -> Set<Reading> {
        // Unicode lists the Cyrillic palochka as an i, but fonts draw it as an l.
        if scalar == "\u{4CF}" { return [.letterI, .letterL, .bar] }
        let shape = ICU.skeleton(String(scalar)).unicodeScalars
        if shape.contains("i") { return [.letterI] }
        if shape.contains("L") { return [.letterL] }
        if scalar == "l" { return [.letterL, .bar] }
        return ICU.skeleton(scalar.properties.lowercaseMapping) == "i" ? [.letterI, .bar] : [.letterI, .letterL, .bar]
    }

    /// Replaces lookalikes from other scripts, but keeps ASCII letters apart: "Pom" and "porn" are different words.
    static func spelling(of text: String) -> [UInt8] {
        folded(text).flatMap { scalar -> [UInt8] in
            if scalar.isASCII { return [UInt8(scalar.value)] }
            let letters = prototype(of: scalar)
            return letters == "rn" ? [UInt8(ascii: "m")] : Array(letters.utf8)
        }
    }

    private static func folded(_ text: String) -> [Unicode.Scalar] {
        Array(ICU.normalize(ICU.normalize(text, to: .nfkcCasefold), to: .nfd).unicodeScalars)
    }

    private static let asciiPrototypes: [String] = (UInt8.min..<0x80).map { findPrototype(of: Unicode.Scalar($0)) }

    private static func prototype(of scalar: Unicode.Scalar) -> String {
        scalar.isASCII ? asciiPrototypes[Int(scalar.value)] : findPrototype(of: scalar)
    }

    /// Some letters, such as Cyrillic em, resemble a Latin one only as capitals.
    private static func findPrototype(of scalar: Unicode.Scalar) -> String {
        let small = ICU.skeleton(String(scalar))
        if small.allSatisfy(\.isASCII) { return small.lowercased() }
        let capital = ICU.skeleton(scalar.properties.uppercaseMapping)
        return (capital.allSatisfy(\.isASCII) ? capital : small).lowercased()
    }
}
