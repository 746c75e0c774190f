import Leaderboards
import Tenancy

/// Stand for a key in a URL, for a minute and one stream: a browser's `EventSource` can't send headers.
struct LiveTickets: Sendable {
    static let lifetime = Duration.seconds(60)

    private let seal: TokenSeal

    init(secret: [UInt8]) {
        seal = TokenSeal(secret: secret) { count in (0..<count).map { _ in UInt8.random(in: .min ... .max) } }
    }

    /// - Parameter project: as in `Laurel-Project`, for a player's token
    func ticket(for credential: String, project: String?, at now: Timestamp) -> String {
        seal.seal(
            "\(project ?? "") \(credential)", for: "live", until: now.advanced(by: Self.lifetime).milliseconds)
    }

    /// Nil if the ticket is too old, was used, or isn't one of ours.
    func open(_ ticket: String, at now: Timestamp) -> (credential: String, project: String?)? {
        guard let text = seal.tokenOnce(in: ticket, for: "live", at: now.milliseconds),
            let space = text.firstIndex(of: " ")
        else { return nil }
        let project = text[..<space]
        return (String(text[text.index(after: space)...]), project.isEmpty ? nil : String(project))
    }
}
