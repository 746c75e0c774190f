internal import ControlPlane
internal import Leaderboards
internal import ShardModel
internal import Tenancy

// Authorization of commands, with the error texts of Redis's access lists.
extension Caller {
    /// Throws unless the API key has the scopes for the command.
    func require(_ command: CommandDefinition) throws(CommandError) {
        try command.require(scopes, mustSign: mustSign, seesAllKeys: seesAllLeaderboards)
    }

    /// Throws if the command has scores that must wait for the history.
    func admitScores(_ name: CommandName, _ arguments: Arguments) throws(CommandError) {
        guard name == .zadd || name == .zincrby, areScoresRationed else { return }
        // A score is two arguments, and about 64 bytes of the log.
        guard admitScores(byteCount: 32 * (arguments.count - 2), redisKey: LeaderboardKey.id(of: arguments[1])) else {
            throw .scoresPaused
        }
    }

    /// Throws unless the API key may use all of these leaderboards.
    func require(_ keys: [LeaderboardKey]) throws(CommandError) {
        if isUnrestricted { return }
        for key in keys {
            let id = key.id.utf8.dropFirst(key.database == 0 ? 0 : LeaderboardKey.databasePrefixByteCount)
            guard mayUse(leaderboard: id) else { throw .noPermissionForKey }
        }
    }

    /// Direct commands that can run without a check of each.
    var directRights: DirectRights {
        guard isUnrestricted else { return .none }
        return DirectRights(
            reads: scopes.contains(.read), writes: scopes.contains(.write) && !mustSign && !areScoresRationed,
            replaces: scopes.contains(.admin))
    }
}

extension CommandDefinition {
    func require(_ granted: Scopes, mustSign: Bool, seesAllKeys: Bool) throws(CommandError) {
        guard granted.isSuperset(of: scopes) else { throw .noPermission(name) }
        if mustSign, scopes.contains(.write) { throw .mustSign }
        if isOfAllKeys, !seesAllKeys { throw .noPermissionForKey }
    }
}

struct DirectRights {
    var reads: Bool
    var writes: Bool
    var replaces = false

    var any: Bool { reads || writes || replaces }

    static let none = DirectRights(reads: false, writes: false)

    func allow(_ command: PipelineCommand) -> Bool {
        command.verb.needsAdmin ? replaces : command.isDirectWrite ? writes : reads
    }
}

extension CommandError {
    static func noPermission(_ command: String) -> CommandError {
        CommandError("NOPERM this user has no permissions to run the '\(command)' command")
    }

    static let noPermissionForKey = CommandError(
        "NOPERM this user has no permissions to access one of the keys used as arguments")
    static let mustSign = CommandError("NOPERM this project accepts only signed scores, which are sent over HTTP")
    static let scoresPaused = CommandError(
        "RATELIMIT the event history is behind, try again in \(HistoryBackpressure.retryAfterSeconds * 1000) ms")

    /// Error for a key that doesn't open a connection, or no longer does.
    init(_ denial: Denial) {
        switch denial {
        case .missingCredential, .invalidCredential, .unnamedProject, .playerBlocked:
            self.init("WRONGPASS invalid username-password pair or user is disabled.")
        case .tenantSuspended: self.init("NOPERM the tenant is suspended")
        case .addressDenied: self.init("NOPERM the project doesn't accept requests from this address")
        case .missingScope(let scope):
            self.init("NOPERM the API key needs the scope \(scope.names.joined(separator: " and "))")
        case .foreignLeaderboard, .authoritativeLeaderboard, .foreignUser: self = .noPermissionForKey
        case .rateLimited(let figures):
            let limit = figures.limit
            let milliseconds = ((figures.retryAfterNanoseconds ?? 0) + 999_999) / 1_000_000
            self.init(
                "RATELIMIT the limit of the \(figures.subject.rawValue) is \(limit.requests) commands in "
                    + "\(limit.seconds) s, try again in \(milliseconds) ms")
        case .monthIsUsedUp(let limit): self.init("PLANLIMIT the plan's \(limit) requests for this month are used up")
        case .invalidSignature, .replayedSignature: self = .mustSign
        case .unavailable: self.init("LOADING the API key can't be checked at the moment, try again")
        }
    }
}
