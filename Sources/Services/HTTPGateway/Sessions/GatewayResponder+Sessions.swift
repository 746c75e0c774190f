import Admission
import ControlPlane
import Formats
import HTTPTypes
import HummingbirdCore
import NIOCore
import NodeCalls
import Tenancy
import UseCases

/// Sign-in for games without a server.
extension GatewayResponder {
    static let sessionRoutes = [
        Route(.post, "/v1/sessions", scope: .publishable) { try await $0.signIn($1, $3) },
        Route(.post, "/v1/players/{user}/links", scope: .write) { try await $0.linkLogin($1, $2, $3) },
        Route(.post, "/v1/players/{user}/transfer-codes", scope: .admin) { try await $0.offerTransfer($1, $2, $3) },
    ]

    func signIn(_ inquiry: Inquiry, _: Query) async throws -> Response {
        let proof = try await signInProof(in: inquiry)
        let session = try await sessions(of: inquiry).signIn(proof, publishableKey: inquiry.access.credential ?? "")
        return answer {
            $0.member("user", session.user)
            if let name = session.name { $0.member("name", name) }
            $0.member("token", session.token)
            $0.member("expires_in", session.tokenSeconds)
            $0.member("device", session.device)
            if let secret = session.deviceSecret { $0.member("device_secret", secret) }
        }
    }

    /// Throws if a sign-in has the secret of a blocked player. The handler reports whatever is invalid.
    ///
    /// - Parameter body: receives a short one that didn't arrive with the head
    func screenRenewal(_ request: Request, body: inout ByteBuffer?, _ access: AccessRequest) async throws {
        if body == nil, !request.headers.contains(.contentEncoding),
            let length = request.headers.value(of: .contentLength).flatMap({ Int($0) }), length <= proofByteCountMax
        {
            body = try await request.body.collect(upTo: length)
        }
        guard let body, body.readableBytes <= proofByteCountMax,
            case .deviceSecret(let secret)? = try? utf8(body).withUnsafeReadableBytes({ try readSignInProof($0) })
        else { return }
        guard let denial = await gatekeeper.denial(ofDeviceSecret: secret, access) else { return }
        let problem = Problem(denial)
        track(problem, denying: access)
        throw problem
    }

    func linkLogin(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        try requireOwnSession(inquiry, match)
        guard case .login(let proof) = try await signInProof(in: inquiry) else {
            throw Problem(.missingField, at: "id_token", "Give id_token or steam_ticket.")
        }
        let account = try await sessions(of: inquiry).link(proof)
        return answer {
            $0.member("user", inquiry.caller.user)
            $0.member("account", account)
        }
    }

    func offerTransfer(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let offer: (code: String, seconds: Int)
        if inquiry.caller.userName == nil {
            offer = try await actions.issueTransferCode(for: match.userName(), by: inquiry.principal)
        } else {
            try requireOwnSession(inquiry, match)
            offer = try await sessions(of: inquiry).offerTransfer()
        }
        return answer(status: .created) {
            $0.member("code", offer.code)
            $0.member("expires_in", offer.seconds)
        }
    }

    func eraseSelf(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        try requireOwnSession(inquiry, match)
        guard query[.cursor] == nil else {
            throw Problem(.invalidCursor, at: "cursor", "Players erase themselves in one request, without a cursor.")
        }
        let count = try await actions.eraseSelf(match.userName(), by: inquiry.principal, from: inquiry.context.client)
        return answer {
            $0.member("leaderboards", count)
            $0.member("next", String?.none)
        }
    }

    /// The caller as the player whom their token stands for.
    func resolve(_ caller: Caller, _ request: AccessRequest) async throws(Problem) -> Caller {
        let sessions = PlayerSessions(
            service: service, gatekeeper: gatekeeper, caller: caller, address: request.address)
        do {
            return try await sessions.resolveCaller(isReading: request.scope == .read, names: configuration.names)
        } catch {
            throw Problem(answering: error) ?? Problem(Denial.unavailable)
        }
    }

    private func sessions(of inquiry: Inquiry) -> PlayerSessions {
        PlayerSessions(
            service: service, gatekeeper: gatekeeper, caller: inquiry.caller, address: inquiry.access.address)
    }

    func requireOwnSession(_ inquiry: Inquiry, _ match: Route.Match) throws {
        let caller = inquiry.caller
        guard caller.sessionGeneration != nil else {
            throw Problem(.missingScope, "The request needs a token from POST /v1/sessions.")
        }
        guard try match.userName() == caller.userName else {
            throw Problem(.foreignUser, "Players can only manage their own account.")
        }
    }

    private func signInProof(in inquiry: Inquiry) async throws -> SignInProof {
        let body = try await body(of: inquiry, types: ["application/json"])
        return try utf8(body).withUnsafeReadableBytes { bytes throws(JSONError) in try readSignInProof(bytes) }
    }
}

private let proofByteCountMax = 16_384

/// Reads an object with at most one proof.
private func readSignInProof(_ bytes: UnsafeRawBufferPointer) throws(JSONError) -> SignInProof {
    var scanner = JSONScanner(bytes)
    var proof: SignInProof?
    var nulls: Set<String> = []
    var isFirst = true
    try scanner.beginObject()
    while let name = try scanner.nextName(&isFirst)?.string {
        let make: (String) -> SignInProof
        switch name {
        case "device_secret": make = { .deviceSecret($0) }
        case "transfer_code": make = { .transferCode($0) }
        case "id_token": make = { .login(.idToken($0)) }
        case "steam_ticket": make = { .login(.steamTicket($0)) }
        default: throw JSONError(.unknownField, at: name, "A sign-in has no field of this name.")
        }
        if scanner.isAtNull() {
            try scanner.null()
            nulls.insert(name)
            continue
        }
        do throws(JSONError) {
            guard proof == nil else { throw JSONError(.invalidValue, "Give only one secret, code, token or ticket.") }
            let text = try scanner.string()
            guard text.raw.count <= proofByteCountMax else {
                throw JSONError(.tooLong, "At most \(proofByteCountMax) bytes are allowed.")
            }
            proof = make(text.string)
        } catch {
            throw error.inField(name)
        }
    }
    try scanner.finish()
    // A device without a secret is new, but a login that has failed on the device must not become a guest.
    if proof == nil, !nulls.contains("device_secret"), let name = nulls.min() {
        throw JSONError(.wrongType, at: name, "Expected a string, not null. For a new guest, send {}.")
    }
    return proof ?? .newGuest
}

extension Problem {
    /// A denial, with advice that fits a publishable key or a session token.
    init(_ denial: Denial, of request: AccessRequest) {
        self.init(denial)
        if case .missingScope = denial, request.credential?.hasPrefix(APIKey.publishablePrefix) == true {
            detail =
                "A publishable key only reads rankings. Sign in with POST /v1/sessions, and send the player's token."
        } else if denial == .invalidCredential, request.hasSessionToken {
            detail =
                "The token has expired, its key was revoked, or its player was signed out, unlinked or erased. Sign in again."
        }
    }

    init(_ error: SessionError) {
        switch error {
        case .guestsDisabled: self.init(.guestsDisabled, "The project has sessions.guests off. Sign in with a login.")
        case .invalidDeviceSecret:
            self.init(
                .invalidDeviceSecret,
                "The secret isn't one of this project, its key was retired, or its player was signed out or erased.")
        case .invalidTransferCode:
            self.init(.invalidTransferCode, "The code is mistyped, used, replaced or expired. Create another.")
        case .loginRefused(let reason): self.init(.loginRefused, reason)
        case .accountInUse:
            self.init(.accountInUse, "Nothing has changed. Sign in with the account to continue as its player.")
        case .notAGuest:
            self.init(.notAGuest, "This isn't a guest's ID. Other players use their login on every device.")
        case .unknownDevice: self.init(.unknownDevice, at: "device", "The player's list of devices doesn't have it.")
        case .unknownSource:
            self.init(.unknownUser, "The player has no source. Only guests who have signed in recently have one.")
        case .unknownPlayer: self.init(.unknownUser, "The player has never signed in, or was erased.")
        }
        if code.status == 401 { headers[.wwwAuthenticate] = "Bearer" }
    }
}
