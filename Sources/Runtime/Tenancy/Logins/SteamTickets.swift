internal import Leaderboards
internal import Admission
internal import ControlPlane
internal import Foundation
internal import Synchronization

/// Verifies session tickets with Steam's `ISteamUserAuth/AuthenticateUserTicket`.
struct SteamTickets: Sendable {
    let fetcher: any KeySetFetcher
    let privateRanges: [AddressRange]
    let clock: AccessClock

    /// Steamworks limits a ticket to 2560 bytes.
    private static let digitCountMax = 5120
    /// Steam throttles an address that keeps sending invalid keys, which would affect other projects.
    private static let pauseNanoseconds: UInt64 = 60_000_000_000
    private static let rejectedKey = "Steam rejects the project's Web API key. It must be a publisher key for this app."

    /// The state of one project.
    struct Calls: Sendable {
        var running = FairShare<UInt64?>(capacity: 64)
        var rejected: SteamSettings?
        var pausedUntil: UInt64 = 0
    }

    func user(of ticket: String, in project: ProjectAccess, from address: IPAddress?) async throws(LoginFailure)
        -> String
    {
        guard let settings = project.project.settings.steam else {
            throw .refused("The project doesn't accept Steam tickets.")
        }
        guard !ticket.isEmpty, ticket.utf8.count <= Self.digitCountMax, ticket.utf8.count.isMultiple(of: 2),
            ticket.allSatisfy({ $0.isASCII && $0.isHexDigit })
        else { throw .refused("A Steam ticket is at most 2560 bytes in hexadecimal.") }
        let response = try await ask(ticket, settings, project, address?.site)
        if let error = response.error {
            throw .refused("Steam refused the ticket: \(AccessRefusal.excerpt(error.errordesc)).")
        }
        guard let account = response.params, account.result == "OK", let id = UInt64(account.steamid) else {
            throw unavailable("Steam's response names no account.", project.state)
        }
        guard account.publisherbanned != true else { throw .refused("The publisher has banned the Steam account.") }
        return LoginNamespace.steam.user(String(id))
    }

    private func ask(
        _ ticket: String, _ settings: SteamSettings, _ project: ProjectAccess, _ site: UInt64?
    ) async throws(LoginFailure) -> Answer.Response {
        let state = project.state
        guard var url = KeySetURL(settings.url ?? SteamSettings.defaultURL, privateRanges: privateRanges) else {
            throw unavailable("This server's login-allow setting doesn't include steam.url.", state)
        }
        url.payer = project.project.id.text
        // The settings only allow characters that need no escaping.
        url.query = "key=\(settings.webAPIKey)&appid=\(settings.appID)&ticket=\(ticket)&identity=\(settings.identity)"
        let now = clock.uptime().nanoseconds
        let obstacle = state.steamCalls.withLock { calls -> String? in
            if calls.rejected == settings, now < calls.pausedUntil { return Self.rejectedKey }
            return calls.running.take(for: site) ? nil : "Too many Steam tickets await verification."
        }
        if let obstacle { throw unavailable(obstacle, state) }
        defer { state.steamCalls.withLock { $0.running.release(of: site) } }
        do {
            let body = try await fetcher.fetch(url, byteCountMax: 4096)
            return try JSONDecoder().decode(Answer.self, from: Data(body)).response
        } catch KeySetFetchError.status(let status) where status == 401 || status == 403 {
            state.steamCalls.withLock { calls in
                calls.rejected = settings
                calls.pausedUntil = now + Self.pauseNanoseconds
            }
            throw unavailable(Self.rejectedKey, state)
        } catch {
            throw unavailable("Steam is unreachable, or its response is unreadable.", state)
        }
    }

    /// The ticket may be valid, so the client is told to retry and only the dashboard has the reason.
    private func unavailable(_ reason: String, _ state: ProjectState) -> LoginFailure {
        state.refusals.note(.token, reason, at: clock.now())
        return .denied(.unavailable)
    }

    private struct Answer: Decodable, Sendable {
        var response: Response

        struct Response: Decodable, Sendable {
            var params: Account?
            var error: Failure?
        }

        struct Account: Decodable, Sendable {
            var result: String
            /// The player. With Family Sharing, `ownersteamid` is someone else.
            var steamid: String
            var publisherbanned: Bool?
        }

        struct Failure: Decodable, Sendable { var errordesc: String? }
    }
}
