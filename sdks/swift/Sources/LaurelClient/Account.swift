import Foundation

/// The signed-in player. The store keeps their ID, name and device secret. Tokens stay in memory.
///
/// Invariant: sign-ins, renewals and sign-outs run one at a time, so concurrent calls create one guest.
actor Account {
    static let recordName = "session"
    private let anonymous: Session
    private let store: any QueueStore
    private var current: (user: String, token: String)?
    private var last: Task<Void, Never>?
    private var renewal: Task<String?, any Error>?

    init(anonymous: Session, store: any QueueStore) {
        self.anonymous = anonymous
        self.store = store
    }

    /// Null if nobody is signed in.
    nonisolated func stored() throws -> JSON {
        try store.read(Self.recordName).map { JSON(parsing: Data($0.utf8)) } ?? .null
    }

    /// Nil if nobody is signed in.
    func token(refused: String?) async throws -> String? {
        if let token = try cached(unless: refused) { return token }
        let task = renewal ?? enqueue { try await self.renew(refused: refused) }
        renewal = task
        return try await task.sharedValue()
    }

    func signIn() async throws -> PlayerProfile { try await enqueue { try await self.resume() }.sharedValue() }

    func signIn(proof: JSON) async throws -> PlayerProfile {
        try await enqueue { try await self.exchange(proof) }.sharedValue()
    }

    func signOut() async throws { try await enqueue { try await self.forget() }.sharedValue() }

    func remember(_ profile: PlayerProfile) throws {
        let record = try stored()
        guard record["user"].string == profile.user else { return }
        try store.write(Self.recordName, record.setting("name", profile.name.map(JSON.string)).text())
    }

    private func enqueue<Value: Sendable>(_ work: @escaping @Sendable () async throws -> Value) -> Task<
        Value, any Error
    > {
        let task = Task { [last] in
            await last?.value
            return try await work()
        }
        last = Task { _ = await task.result }
        return task
    }

    /// Another client of the store may have signed in or out.
    private func cached(unless refused: String?) throws -> String? {
        guard let current, current.token != refused, try current.user == stored()["user"].string else { return nil }
        return current.token
    }

    private func forget() throws {
        try store.remove(Self.recordName)
        current = nil
    }

    private func renew(refused: String?) async throws -> String? {
        defer { renewal = nil }
        if let token = try cached(unless: refused) { return token }
        do {
            guard let proof = try proof() else { return nil }
            // The request that needs the token does the retrying.
            _ = try await exchange(proof, tries: 1)
            return current?.token
        } catch var error as LaurelError {
            error.isFromRenewal = true
            throw error
        }
    }

    private func resume() async throws -> PlayerProfile {
        let record = try stored()
        guard let proof = try proof() else { return try await exchange([:]) }
        do {
            return try await exchange(proof)
        } catch let error as LaurelError where error.code == "invalid_device_secret" {
            return try await exchange([:])
        } catch let error as LaurelError where error.isPassing || error.code == "bad_answer" {
            return try PlayerProfile(record)
        }
    }

    private func proof() throws -> JSON? {
        try stored()["device_secret"].string.map { ["device_secret": .string($0)] }
    }

    private func exchange(_ proof: JSON, tries: Int? = nil) async throws -> PlayerProfile {
        var request = Request("POST", "/v1/sessions", body: try proof.text())
        request.isIdempotent = proof["transfer_code"] == .null
        var session = anonymous
        session.options.tries = tries ?? session.options.tries
        let before = try stored()["user"]
        let json = try await session.request(request)
        let profile = try PlayerProfile(json)
        let token: String = try required(json["token"].string)
        let secret = json["device_secret"] == .null ? proof["device_secret"] : json["device_secret"]
        let record: JSON = ["user": json["user"], "name": json["name"], "device_secret": secret]
        current = (profile.user, token)
        let now = try stored()
        if now["user"] != before, proof == [:] || proof["device_secret"] != .null {
            // Another client changed the player meanwhile, and only an explicit sign-in overrides that.
            if now["user"] == .null { throw LaurelError.notSignedIn }
            return try PlayerProfile(now)
        }
        if record != now { try store.write(Self.recordName, record.text()) }
        return profile
    }
}
