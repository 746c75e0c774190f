import Admission
import ControlPlane
import Formats
import NameRules
import NodeCalls
import ShardModel
import Tenancy
import UseCases

/// Reads and checks the changes to profiles in a request's body.
struct ProfileReader {
    private static let fields = ["name", "country", "avatar", "tag", "anonymous"]

    private let gatekeeper: Gatekeeper
    private let caller: Caller
    private let isForced: Bool

    /// - Parameter isForced: whether blocked words are allowed
    init(_ gatekeeper: Gatekeeper, _ caller: Caller, isForced: Bool = false) {
        (self.gatekeeper, self.caller, self.isForced) = (gatekeeper, caller, isForced)
    }

    /// - Parameter user: nil if the body names the player
    func change(_ body: JSONValue, of user: [UInt8]? = nil) throws(Problem) -> ProfileChange {
        try body.requireProfileFields(user == nil ? ["user"] : [], optional: Self.fields)
        guard Self.fields.contains(where: { body[$0] != nil }) else {
            throw Problem(.missingField, at: "name", "Give at least one of name, country, avatar, tag and anonymous.")
        }
        let id = if let user { user } else { try self.user(in: body) }
        if id.contains(0) { throw Problem(.invalidName, at: "user", "An id with a zero byte can't have a name.") }
        var change = ProfileChange(user: id)
        change.setsName = body["name"] != nil
        if let text = try text("name", in: body) { change.name = try nickname(text, at: "name", of: id) }
        if body["country"] != nil { change.fields.country = try country(in: body) }
        if body["avatar"] != nil { change.fields.avatar = try avatar(in: body) }
        if body["tag"] != nil { change.fields.tag = try tag(in: body, of: id) }
        switch body["anonymous"] {
        case .none: break
        case .boolean(let isAnonymous)?: change.fields.isAnonymous = isAnonymous
        default: throw Problem(.wrongType, at: "anonymous", "Expected true or false.")
        }
        return change
    }

    private func user(in body: JSONValue) throws(Problem) -> [UInt8] {
        guard case .string(let text)? = body["user"] else {
            throw Problem(.wrongType, at: "user", "Expected a string.")
        }
        guard let user = UserName.decoded(Array(text.utf8)) else {
            throw Problem(.invalidName, at: "user", UserName.unreadable)
        }
        return user
    }

    private func text(_ field: String, in body: JSONValue) throws(Problem) -> String? {
        switch body[field] ?? .null {
        case .null: return nil
        case .string(let text): return text
        default: throw Problem(.wrongType, at: field, "Expected a string or null.")
        }
    }

    private func nickname(_ text: String, at field: String, of user: [UInt8]) throws(Problem) -> Nickname {
        let name: Nickname
        do { name = try Nickname(text) } catch { throw Problem(.invalidName, at: field, error.message) }
        if let filter = CallerFilter(gatekeeper, caller) {
            try filter.check(String(decoding: user, as: UTF8.self), as: .user, at: "user")
            for spelling in name.spellings { try filter.check(spelling, as: .user, at: field) }
        }
        return name
    }

    private func country(in body: JSONValue) throws(Problem) -> String {
        guard let text = try text("country", in: body) else { return "" }
        guard text.utf8.count == 2, text.allSatisfy({ $0.isASCII && $0.isLetter }) else {
            throw Problem(.invalidValue, at: "country", "Expected a two-letter country code, such as DE.")
        }
        try refuseBlockedWords(in: text, at: "country")
        return text.uppercased()
    }

    /// Its alphabet keeps it from being a URL, a path or markup.
    private func avatar(in body: JSONValue) throws(Problem) -> String {
        guard let text = try text("avatar", in: body) else { return "" }
        guard 1...ProfileDetails.avatarByteCountMax ~= text.utf8.count, text.first != ".",
            text.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "_-.".contains($0)) })
        else {
            throw Problem(
                .invalidValue, at: "avatar",
                "Use 1 to \(ProfileDetails.avatarByteCountMax) letters, digits, '_', '-' or '.', without a leading dot."
            )
        }
        try CallerFilter(gatekeeper, caller)?.check(text, as: .user, at: "avatar")
        // The word list reads names, which are shorter.
        for start in stride(from: 0, to: max(text.count - 16, 1), by: 16) {
            try refuseBlockedWords(in: String(text.dropFirst(start).prefix(Nickname.characterCountMax)), at: "avatar")
        }
        return text
    }

    private func tag(in body: JSONValue, of user: [UInt8]) throws(Problem) -> String {
        guard let text = try text("tag", in: body) else { return "" }
        guard text.count <= ProfileDetails.tagCharacterCountMax else {
            throw Problem(
                .invalidName, at: "tag", "A tag can have at most \(ProfileDetails.tagCharacterCountMax) characters.")
        }
        try refuseBlockedWords(in: text, at: "tag")
        return try nickname(text, at: "tag", of: user).text
    }

    private func refuseBlockedWords(in text: String, at field: String) throws(Problem) {
        guard !isForced, let name = try? Nickname(text),
            gatekeeper.namePolicy(of: caller.project).blockedWords.blocks(name)
        else { return }
        throw Problem(.nameBlocked, at: field, "The \(field) contains a blocked word.")
    }
}
