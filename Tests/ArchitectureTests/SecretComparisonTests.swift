import Testing

/// Only `MAC` compares secrets. The compiler refuses `==` on a code; this finds the usual ways around that.
enum SecretComparison {
    private static let home = "Sources/Core/Cryptography/MAC.swift"
    private static let secretNames = ["secret", "nonce", "password", "signature", "verifier"]

    static func problems(in repository: Repository) -> [String] {
        repository.files(in: "Sources", ".swift").filter { $0.path != home }.flatMap { path, text -> [String] in
            let lines = SwiftCode(text).text.utf8.split(separator: UInt8(ascii: "\n")).map { Substring($0) }
            return lines.filter(comparesByHand).map { "\(path): use MAC instead of \($0.drop { $0 == " " })" }
        }
    }

    private static func comparesByHand(_ line: Substring) -> Bool {
        if line.mentions("CRYPTO_memcmp") { return true }
        if line.mentions(" ^ "), line.contains(/\|= .* \^ |\ \^ .*\) \| \(/) { return true }
        guard line.mentions("== ") || line.mentions("!= ") || line.mentions("elementsEqual") else { return false }
        if line.mentions(".bytes"), line.contains(/code(\(.*\))?\.bytes/) { return true }
        let lowercased = line.lowercased()
        guard secretNames.contains(where: lowercased.mentions) else { return false }
        return lowercased.matches(of: /([\w.]*)(?: [=!]= |\.elementsequal\()([\w.$]*)/).contains { match in
            let isConstant = ["", "nil", "true", "false"].contains(match.2) || match.2.hasPrefix(".")
            return !isConstant && (isSecret(match.1) || isSecret(match.2))
        }
    }

    private static func isSecret(_ operand: Substring) -> Bool {
        let name = operand.split(separator: ".").last { $0 != "bytes" && $0 != "utf8" } ?? ""
        return secretNames.contains { name.hasSuffix($0) }
    }
}

@Suite("Comparisons of secrets")
struct SecretComparisonTests {
    @Test("No source compares a secret by hand")
    func sources() { #expect(SecretComparison.problems(in: .here) == []) }

    @Test(
        "Canary: comparisons by hand are found, and tests for absence or length are not",
        arguments: [
            ("difference |= own[index] ^ other[index]", 1), ("return (a.0 ^ b.0) | (a.1 ^ b.1) == 0", 1),
            ("return hmac.code(appending: body).bytes == sent", 1), ("guard nonce == attempt.value else {", 1),
            ("if sent != settings.submitSecret {", 1), ("token.signature.elementsEqual(expected)", 1),
            ("CRYPTO_memcmp(a, b, 32)", 1), ("if secret == nil {", 0), ("guard nonce.count == 12 else {", 0),
            ("account.hasPassword == true", 0), ("// secret == sent", 0),
        ])
    func canary(text: String, count: Int) {
        #expect(SecretComparison.problems(in: Repository(["Sources/A.swift": text])).count == count)
    }
}
