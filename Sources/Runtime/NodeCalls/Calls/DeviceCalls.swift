package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks the roster for a player's listed devices.
package struct DevicesQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "devices"

    private let user: [UInt8]
    private let project: String

    package init(of user: [UInt8], in project: String) { (self.user, self.project) = (user, project) }

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [Device] {
        shard.accounts.devices(of: user, in: project)
    }

    package static let layout = Layout(Self.init, .bytes(\.user), .text(\.project))
}

/// Changes a player's devices. The answer is false if there was nothing to do.
///
/// Refused with `unknownUser` if the player was erased, and has neither a login nor a device.
package struct DeviceRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "device-change"
    package static let recoverySeconds = PlayerAccounts.recoverySeconds

    package enum Action: UInt8, Sendable { case list, signOut, signOutAll, offerRecovery }

    private let action: Action
    private let user: [UInt8]
    private let project: String
    private let device: Device
    /// Of the device.
    private let generation: Int
    /// The digest of the transfer code to offer.
    private let code: [UInt8]

    package init(
        _ action: Action, of user: [UInt8], in project: String, device: Device = Device(.first), generation: Int = 0,
        code: [UInt8] = []
    ) {
        (self.action, self.user, self.project) = (action, user, project)
        (self.device, self.generation, self.code) = (device, generation, code)
    }

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        let accounts = shard.accounts
        let state = accounts.accountState(of: user, in: project)
        // A guest who has returned with a login keeps their devices when it is unlinked.
        let isGone =
            !state.hasLogin && accounts.wasErased(user, in: project) && accounts.devices(of: user, in: project).isEmpty
        if isGone, action != .list { throw .unknownUser }
        switch action {
        case .list where state.generation > generation, .signOut where state.generation > generation: return false
        case .list: return try accounts.list(device, of: user, in: project, into: &record)
        case .signOut: return try accounts.signOut(device, of: user, in: project, into: &record)
        case .signOutAll: try accounts.signOutAll(of: user, in: project, into: &record)
        case .offerRecovery:
            try accounts.offerTransfer(of: user, code: code, seconds: Self.recoverySeconds, in: project, into: &record)
        }
        return true
    }

    package static let layout = Layout(
        Self.init, .enumCase(\.action), .bytes(\.user), .text(\.project), .value(\.device), .count(\.generation),
        .bytes(\.code))
}

/// Adds a key for device secrets or, without one, retires all but the newest. The answer is false if nothing changed.
package struct DeviceKeyRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "device-key-change"

    private let new: DeviceKey?
    private let project: String

    package init(adding new: DeviceKey?, in project: String) { (self.new, self.project) = (new, project) }

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        guard let new else { return try shard.accounts.retireKeys(in: project, into: &record) }
        try shard.accounts.rotate(to: new, in: project, into: &record)
        return true
    }

    package static let layout = Layout(Self.init, .optional(\.new), .text(\.project))
}
