import Admission
import ControlPlane
import Events
import Formats
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy

/// The ID under which a list shows an anonymous player, so that they can be removed from it. A number follows.
enum ContactHandle: String {
    case player = "_anonymous:p"
    case member = "_anonymous:m"

    func reference(_ id: [UInt8]) throws(Problem) -> ContactReference {
        guard id.starts(with: "_anonymous:".utf8) else { return .user(id) }
        let digits = String(decoding: id.dropFirst(rawValue.utf8.count), as: UTF8.self)
        guard id.starts(with: rawValue.utf8), let number = ClientNumber.integer(digits, in: 0...UInt32.max - 1)
        else { throw Problem(Refusal.objection(.unknownContact)) }
        return .number(number)
    }
}

extension Caller {
    /// The only banned player whom their lists show. Nil for moderators, who see all.
    var listViewer: [UInt8]? { scopes.contains(.admin) ? nil : userName ?? [] }

    /// A key that must sign is built into a game, so it can't be trusted to act for any player.
    func authorizeContacts() throws {
        if userName != nil { return }
        guard seesAllLeaderboards else { throw Denial.foreignLeaderboard }
        if mustSign, !scopes.contains(.admin) { throw Denial.missingScope(.admin) }
    }

    func authorizeContacts(of user: [UInt8]) throws -> [UInt8] {
        try authorizeContacts()
        guard userName ?? user == user else { throw Problem(.foreignUser, "Players can only use their own lists.") }
        return user
    }
}

/// What the routes of following and of circles have in common.
extension GatewayResponder {
    func applyForPlayer<Change: LeaderboardChange>(_ change: Change, _ inquiry: Inquiry) async throws -> Change.Answer {
        let caller = inquiry.caller
        let sender = caller.sender(at: inquiry.context.client)
        return try await service.apply(change, accountGeneration: caller.accountGeneration, sender: sender).value
    }

    /// Checks the ID of a player who is about to be stored, and charges their limit.
    func admit(_ action: FriendAction, of user: [UInt8], _ inquiry: Inquiry) async throws {
        try checkContact(user, at: "user", CallerFilter(gatekeeper, inquiry.caller))
        try await gatekeeper.charge(action, of: user, by: inquiry.caller, from: inquiry.context.client)
    }

    func checkContact(_ id: [UInt8], at path: String, _ filter: CallerFilter?) throws {
        if id.starts(with: "_anonymous:".utf8) {
            throw Problem(.invalidName, at: path, "An alias isn't a player's ID.")
        }
        try id.withUnsafeBytes { try filter?.check($0, as: .user, at: path) }
    }

    /// Reads a body with one field, and counts the attempt.
    func typedCode(_ field: String, of user: [UInt8], _ inquiry: Inquiry) async throws -> InvitationCode {
        let body = try await document(of: inquiry)
        try body.requireProfileFields([field])
        guard case .string(let text)? = body[field] else {
            throw Problem(.wrongType, at: field, "Expected a string.")
        }
        guard let code = InvitationCode(typed: text) else { throw Problem(Refusal.objection(.invalidCode)) }
        try await admit(.redemption, of: user, inquiry)
        return code
    }
}

extension InvitationCode {
    static func random() -> InvitationCode { InvitationCode(random: .random(in: 0 ... .max)) }
}

extension JSONValue {
    func playerID(at path: @autoclosure () -> String) throws(Problem) -> [UInt8] {
        guard case .string(let text) = self else { throw Problem(.wrongType, at: path(), "Expected a string.") }
        guard let id = UserName.decoded(Array(text.utf8)) else {
            throw Problem(.invalidName, at: path(), UserName.unreadable)
        }
        return id
    }
}

extension JSONWriter {
    mutating func contact(_ contact: Contact, as handle: ContactHandle, in shown: ShownProfiles) {
        guard shown.conceals(contact.user) else { return player(contact.user, in: shown) }
        player(Array("\(handle.rawValue)\(contact.number)".utf8), named: Appearance.anonymous.name)
        member("anonymous", true)
    }
}
