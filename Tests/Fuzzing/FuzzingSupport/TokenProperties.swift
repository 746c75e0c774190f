import Cryptography

@testable import Tenancy

/// `SignedToken`, which uses Foundation's decoders, reads the same from every token that `BorrowedToken` accepts.
///
/// The input is a token, or two lines with its header and its claims, since few mutations of Base64 decode to JSON.
func checkToken(_ input: [UInt8]) throws -> Bool {
    let parts = input.split(separator: 10, maxSplits: 1).map { base64URL(Array($0)) }
    let text = parts.count == 2 ? Array("\(parts[0]).\(parts[1]).\(String(repeating: "A", count: 43))".utf8) : input
    let expected = SignedToken(String(decoding: text, as: UTF8.self))
    let outcome = text.withUnsafeBytes { BorrowedToken.read($0) { token in Result { try compare(token, expected) } } }
    try outcome?.get()
    return outcome != nil
}

private func compare(_ token: BorrowedToken, _ expected: SignedToken?) throws {
    guard let expected else { throw FuzzTarget.Violation(description: "only BorrowedToken accepts it") }
    let (ours, theirs) = (token.claims, expected.claims)
    try requireEqual(expected.header.algorithm, "HS256", "alg")
    try requireEqual(token.hasKeyID(expected.header.keyID) && !expected.header.isExtended, true, "kid and crit")
    try requireEqual([Array(token.signed), token.code.bytes], [expected.signed, expected.signature], "signature")
    try requireEqual(ours.user(withPrefix: []), theirs.user(withPrefix: []), "sub")
    try requireEqual([ours.exp, ours.nbf, ours.iat], [theirs.exp, theirs.nbf, theirs.iat], "times")
    try requireEqual(ours.iss, theirs.iss, "iss")
    try requireEqual(ours.aud, theirs.aud, "aud")
    try requireEqual(ours.project.map { String(decoding: $0, as: UTF8.self) }, theirs.prj, "prj")
    try requireEqual(ours.leaderboardCount, theirs.leaderboardCount, "lb")
}
