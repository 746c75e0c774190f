internal import Cryptography
internal import Formats

/// An HS256 token that is read in place. Nothing in it is verified yet.
///
/// Invariant: `SignedToken` reads the same from each text that this type accepts. So whatever two parsers could disagree
/// on is left to that one: padding, a repeated or escaped name, a null claim.
struct BorrowedToken {
    let claims: BorrowedClaims
    /// The first two parts as they were sent.
    let signed: UnsafeRawBufferPointer
    let code: MAC
    private let keyID: JSONString?

    private static let codeLetterCount = 43

    /// Lends the token to `body`. Nil if the text isn't such a token.
    @inline(__always)
    static func read<Result>(_ text: UnsafeRawBufferPointer, _ body: (BorrowedToken) -> Result?) -> Result? {
        let end = text.count - codeLetterCount - 1
        guard end > 0, text.count <= PlayerToken.byteCountMax, text[end] == UInt8(ascii: "."),
            let dot = text.part(0..<end).offset(of: UInt8(ascii: ".")),
            let code = withBytes(ofBase64URL: text.part(end + 1..<text.count), { MAC(bytes: $0) })
        else { return nil }
        return withBytes(ofBase64URL: text.part(0..<dot)) { header in
            withBytes(ofBase64URL: text.part(dot + 1..<end)) { claims in
                guard let header = try? Header(header), let claims = try? BorrowedClaims(claims) else { return nil }
                return body(BorrowedToken(claims: claims, signed: text.part(0..<end), code: code, keyID: header.keyID))
            }
        }
    }

    func hasKeyID(_ id: String?) -> Bool {
        guard let keyID, let id else { return keyID == nil && id == nil }
        return keyID.matches(id)
    }

    private struct Header {
        var keyID: JSONString?

        init(_ json: UnsafeRawBufferPointer) throws {
            var reader = try ClaimReader(json)
            var algorithm: JSONString?
            while let name = try reader.nextName() {
                switch name {
                case "alg": try reader.read(&algorithm)
                case "kid": try reader.read(&keyID)
                case "crit": throw ClaimReader.Unusual()
                default: try reader.skip()
                }
            }
            guard algorithm?.equals("HS256") == true else { throw ClaimReader.Unusual() }
        }
    }
}

/// The claims of a `BorrowedToken`.
struct BorrowedClaims: TokenClaims {
    private(set) var exp: Double?
    private(set) var nbf: Double?
    private(set) var iat: Double?
    private var subject: JSONString?
    private var issuer: JSONString?
    private var projectName: JSONString?
    private var audiences: ClaimReader.List?
    private var patterns: ClaimReader.List?

    fileprivate init(_ json: UnsafeRawBufferPointer) throws {
        var reader = try ClaimReader(json)
        while let name = try reader.nextName() {
            switch name {
            case "sub": try reader.read(&subject)
            case "exp": try reader.read(&exp)
            case "prj": try reader.read(&projectName)
            case "iat": try reader.read(&iat)
            case "nbf": try reader.read(&nbf)
            case "iss": try reader.read(&issuer)
            case "aud": try reader.read(&audiences, mayBeSingle: true)
            case "lb": try reader.read(&patterns, mayBeSingle: false)
            default: try reader.skip()
            }
        }
        if projectName?.hasEscapes == true { throw ClaimReader.Unusual() }
    }

    var project: UnsafeRawBufferPointer? { projectName?.raw }
    var hasIssuer: Bool { issuer != nil }
    var hasAudience: Bool { audiences != nil }
    var leaderboardCount: Int { patterns?.count ?? 0 }
    var iss: String? { issuer?.string }
    var aud: Audience? { audiences.map { Audience($0.map(\.string)) } }

    var leaderboards: LeaderboardFilter? {
        guard let patterns else { return nil }
        var filter = LeaderboardFilter(count: patterns.count, byteCount: patterns.json.count)
        for pattern in patterns {
            if pattern.hasEscapes {
                pattern.decoded().withUnsafeBytes { filter.add($0) }
            } else {
                filter.add(pattern.raw)
            }
        }
        return filter
    }

    func user(withPrefix prefix: [UInt8]) -> [UInt8] {
        guard let subject else { return prefix }
        var user = prefix
        user.reserveCapacity(prefix.count + subject.raw.count)
        subject.append(to: &user)
        return user
    }

    func isIssued(by name: String) -> Bool { issuer?.matches(name) ?? name.isEmpty }

    func isMeant(forAnyOf names: [String]) -> Bool {
        audiences?.contains { audience in names.contains { audience.matches($0) } } ?? false
    }
}

extension JSONString {
    /// Compares as strings do, which beyond ASCII can be equal with different bytes.
    fileprivate func matches(_ text: String) -> Bool {
        if hasEscapes { return string == text }
        if raw.equals(text) { return true }
        let areASCII = raw.reduce(0, |) | text.withBytes { $0.reduce(0, |) } < 0x80
        return !areASCII && string == text
    }

    @inline(__always)
    fileprivate static func ~= (text: StaticString, name: JSONString) -> Bool { name.equals(text) }
}
