/// Case-insensitive forms of the UTS 39 skeleton.
enum Lookalikes {
    /// `I` is both a capital `i` and a lookalike of `l`, so a single key has to treat all three as one letter.
    static func skeleton(of text: String) -> [UInt8] {
        let mapped = folded(text).map(prototype).joined()
        return ICU.skeleton(mapped).utf8.map { $0 == UInt8(ascii: "i") ? UInt8(ascii: "l") : $0 }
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

    /// Some letters, such as Cyrillic em, resemble a Latin one only as capitals.
    private static func prototype(of scalar: Unicode.Scalar) -> String {
        let small = ICU.skeleton(String(scalar))
        if small.allSatisfy(\.isASCII) { return small.lowercased() }
        let capital = ICU.skeleton(scalar.properties.uppercaseMapping)
        return (capital.allSatisfy(\.isASCII) ? capital : small).lowercased()
    }
}
