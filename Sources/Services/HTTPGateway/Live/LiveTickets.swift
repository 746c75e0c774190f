import Cryptography
import Leaderboards
import Tenancy

/// Stand for a key in a URL, for a minute and one stream: a browser's `EventSource` can't send headers.
struct LiveTickets: Sendable {
    static let lifetime = Duration.seconds(60)

    private let seal: TokenSeal

    init(secrets: [[UInt8]]) {
        seal = TokenSeal(secrets: secrets) { count in (0..<count).map { _ in UInt8.random(in: .min ... .max) } }
    }

    /// - Parameters:
    ///   - project: as in `Laurel-Project`, for a player's token
    ///   - audience: as in `Inquiry`
    func ticket(for credential: String, project: String?, audience: [UInt8]?, at now: Timestamp) -> String {
        // A ticket for the public has the form that nodes of 0.3.0 write and read.
        let reader = audience.map { $0.isEmpty ? "" : "\n" + base64URL($0) } ?? "\n"
        let end = now.advanced(by: Self.lifetime).milliseconds
        return seal.seal("\(project ?? "") \(credential)\(reader)", for: "live", until: end)
    }

    /// Nil if the ticket is too old, was used, or isn't one of ours.
    func open(_ ticket: String, at now: Timestamp) -> (credential: String, project: String?, audience: [UInt8]?)? {
        guard let text = seal.tokenOnce(in: ticket, for: "live", at: now.milliseconds),
            let space = text.firstIndex(of: " ")
        else { return nil }
        let project = text[..<space]
        let parts = text[text.index(after: space)...].split(separator: "\n", omittingEmptySubsequences: false)
        let audience: [UInt8]? =
            parts.count == 1 ? [] : parts[1].isEmpty ? nil : bytes(ofBase64URL: String(parts[1])) ?? []
        return (String(parts[0]), project.isEmpty ? nil : String(project), audience)
    }
}
