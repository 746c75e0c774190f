/// How a client authenticates.
package enum Authentication: Sendable {
    /// Not at all, or with its certificate.
    case none
    case password(user: String, password: String)
    case token(String)
    case nkey(NKey)
    /// A user's JWT and the matching key, as in a creds file.
    case jwt(String, NKey)

    /// Reads a creds file: a JWT and a seed, each between a line `-----BEGIN …-----` and a line `------END …------`.
    /// Accepts three or more dashes, as NATS's own clients do.
    package init(credentials text: String) throws(CredentialsError) {
        var blocks: [String: String] = [:]
        var name: String?
        for line in text.split(whereSeparator: \.isNewline) {
            let text = line.filter { $0 != "\r" }
            if text.hasPrefix("---") {
                let label = text.drop { $0 == "-" }
                name = label.hasPrefix("BEGIN ") ? String(label.dropFirst(6).prefix { $0 != "-" }) : nil
            } else if let block = name, !text.isEmpty {
                blocks[block, default: ""] += text
            }
        }
        guard let jwt = blocks["NATS USER JWT"], let seed = blocks["USER NKEY SEED"] else {
            throw CredentialsError("isn't a creds file: it lacks a JWT or a seed")
        }
        // A JWT has only printable ASCII characters.
        guard jwt.utf8.allSatisfy({ 0x21...0x7E ~= $0 }) else { throw CredentialsError("has an invalid JWT") }
        self = .jwt(jwt, try NKey(seed: seed))
    }

    /// Fills in the credentials of CONNECT.
    func answer(_ info: ServerInfo, _ options: inout ConnectOptions) throws(CredentialsError) {
        switch self {
        case .none: break
        case .password(let user, let password): (options.user, options.pass) = (user, password)
        case .token(let token): options.auth_token = token
        case .nkey(let key):
            options.nkey = key.publicKey
            options.sig = try signature(key, info)
        case .jwt(let jwt, let key):
            options.jwt = jwt
            options.sig = try signature(key, info)
        }
    }

    private func signature(_ key: NKey, _ info: ServerInfo) throws(CredentialsError) -> String {
        guard let nonce = info.nonce else {
            throw CredentialsError("can't be used: the server doesn't ask for a signature")
        }
        return try key.sign(nonce)
    }
}

extension Authentication: CustomStringConvertible, CustomReflectable {
    /// Without secrets, since descriptions end up in logs.
    package var description: String {
        switch self {
        case .none: "none"
        case .password(let user, _): "password of \(user)"
        case .token: "token"
        case .nkey(let key): "nkey \(key)"
        case .jwt(_, let key): "JWT of \(key)"
        }
    }

    package var customMirror: Mirror { Mirror(self, children: ["description": description]) }
}
