import ControlPlane
import NodeCalls
import ShardModel
import Tenancy

/// Reads and changes a project's accounts, and keeps this node's cache of them current.
struct AccountRoster: Sendable {
    let service: any LeaderboardService
    let gatekeeper: Gatekeeper
    let project: ProjectID

    /// See `LeaderboardService.forPlay`.
    var forPlay: AccountRoster { AccountRoster(service: service.forPlay, gatekeeper: gatekeeper, project: project) }
    var usesMirror: Bool { service.otherRegions?.usesMirror(forPlayersOf: project.text) == true }

    func state(of id: String) async throws(ServiceError) -> AccountState {
        var state = AccountState(user: Array(id.utf8))
        guard Self.mayBeKnown(id) else { return state }
        state = try await service.answer(AccountQuestion(state.user, in: project.text)).value
        remember(state, for: id)
        return state
    }

    /// Nil if the player's credentials of that generation and device have ended.
    func state(of user: String, at generation: Int, on device: DeviceID) async throws(ServiceError) -> AccountState? {
        let found = try await state(of: user)
        if found.signedOut.contains(device) { return nil }
        return found.user.elementsEqual(user.utf8) && found.generation <= generation ? found : nil
    }

    /// The player of a login, which becomes one of its own unless it is linked.
    func register(login: String) async throws(ServiceError) -> AccountState {
        let known = try await state(of: login)
        if known.isRegistered(login: Array(login.utf8)) { return known }
        return try await change(.register, login)
    }

    func links(of user: [UInt8]) async throws(ServiceError) -> [String] {
        let found = try await state(of: String(decoding: user, as: UTF8.self))
        return found.user == user ? found.links : []
    }

    /// Nil unless the id is that of a linked login.
    func guest(linkedTo user: [UInt8]) async throws(ServiceError) -> [UInt8]? {
        guard let id = String(validating: user, as: UTF8.self), !LoginNamespace.guest.contains(id) else { return nil }
        let found = try await state(of: id)
        return found.user == user ? nil : found.user
    }

    func erase(_ user: [UInt8], _ kind: ErasureKind) async throws(ServiceError) {
        guard let id = String(validating: user, as: UTF8.self), Self.mayBeKnown(id) else {
            await gatekeeper.refreshRevocations(of: project)
            return
        }
        let links = try await state(of: id).links
        var news = AccountNews(project: project)
        news.add(try await change(kind == .complete ? .erase : .eraseKeepingLogins, id), of: id)
        await gatekeeper.refreshRevocations(of: project)
        for login in links { news.add(try await state(of: login), of: login) }
        await gatekeeper.spread(news)
    }

    func remember(_ state: AccountState, for id: String) {
        gatekeeper.note(state, of: Array(id.utf8), in: project)
    }

    /// Whether an id has the form of a `LoginNamespace`. Its issuer may have been removed from the settings.
    private static func mayBeKnown(_ id: String) -> Bool {
        id.utf8.first == UInt8(ascii: "_") && id.utf8.contains(UInt8(ascii: ":"))
    }

    private func change(_ action: AccountRequest.Action, _ id: String) async throws(ServiceError) -> AccountState {
        let state = try await service.apply(AccountRequest(action, Array(id.utf8), in: project.text)).value
        remember(state, for: id)
        return state
    }
}
