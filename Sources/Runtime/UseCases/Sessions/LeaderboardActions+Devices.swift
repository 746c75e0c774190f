import ControlPlane
import Events
package import Formats
import Foundation
package import Leaderboards
import NodeCalls
package import ShardModel
import Tenancy

package struct PlayerDevices: Sendable {
    /// Stands for all of a player's devices in a sign-out.
    package static let all = "all"

    package let account: AccountState
    package let isGuest: Bool
    /// Oldest first.
    package let devices: [Device]

    /// False for the players of a game's own server.
    package var canSignIn: Bool { isGuest || account.hasLogin }
}

/// Support for players who have lost a device. These actions also throw `SessionError`.
extension LeaderboardActions {
    package func devices(of user: [UInt8], by principal: Principal) async throws -> PlayerDevices {
        try principal.authorizeAllLeaderboards()
        let roster = accounts(of: principal)
        var account = AccountState(user: user)
        if let id = String(validating: user, as: UTF8.self) { account = try await roster.state(of: id) }
        let (id, guests) = (String(decoding: account.user, as: UTF8.self), LoginNamespace.guest)
        // Guests aren't stored, so only its form can reveal a mistyped ID.
        let uuid = UUID(uuidString: String(id.dropFirst(guests.prefix.count)))
        let isGuest = uuid.map { guests.user($0.uuidString.lowercased()) } == id
        var devices = try await roster.devices(of: account.user)
        if isGuest, account.generation == 0, !devices.contains(where: { $0.id == .first }) {
            devices.append(Device(.first))
        }
        return PlayerDevices(account: account, isGuest: isGuest, devices: devices.sorted { $0.id.time < $1.id.time })
    }

    /// Creates a transfer code in place of the guest's previous one.
    package func issueTransferCode(for user: [UInt8], by principal: Principal) async throws -> (
        code: String, seconds: Int
    ) {
        let player = try await devices(of: user, by: principal)
        guard player.isGuest else { throw SessionError.notAGuest }
        let (code, guest) = (TransferCode(), player.account.user)
        let request = DeviceRequest(
            .offerRecovery, of: guest, in: principal.project.text, code: code.digest(by: gatekeeper))
        try await apply(request, as: "player.transfer-code", to: guest, by: principal)
        return (code.text, DeviceRequest.recoverySeconds)
    }

    /// - Parameter id: of a listed device, or `PlayerDevices.all`
    package func signOut(device id: String, of user: [UInt8], by principal: Principal) async throws {
        let player = try await devices(of: user, by: principal)
        let (account, project) = (player.account, principal.project.text)
        var request = DeviceRequest(.signOutAll, of: account.user, in: project)
        if id != PlayerDevices.all {
            guard let device = player.devices.first(where: { $0.id.text == id }) else {
                throw SessionError.unknownDevice
            }
            request = DeviceRequest(
                .signOut, of: account.user, in: project, device: device, generation: account.generation)
        }
        guard player.canSignIn else { throw SessionError.unknownPlayer }
        try await apply(request, as: "player.sign-out", to: account.user, by: principal, detail: "device \(id)")
        // Only refreshes this node's cache, which otherwise expires.
        _ = try? await accounts(of: principal).state(of: String(decoding: account.user, as: UTF8.self))
    }

    /// When each key of device secrets was created, oldest first. Nil stands for the project's original key.
    package func deviceKeyTimes(by principal: Principal) async throws -> [Timestamp?] {
        try principal.authorizeAllLeaderboards()
        let keys = try await service.deviceKeys(of: principal.project.text)
        return keys.isEmpty ? [nil] : keys.map(\.createdAt)
    }

    package func rotateDeviceKey(by principal: Principal) async throws {
        try principal.authorizeAllLeaderboards()
        let project = principal.project
        let keys = try await service.deviceKeys(of: project.text, proposing: gatekeeper.deviceKey(of: project))
        var time = clock.now()
        if let last = keys.last?.createdAt { time = max(time, last.advanced(by: .milliseconds(1))) }
        let request = DeviceKeyRequest(adding: gatekeeper.deviceKey(of: project, createdAt: time), in: project.text)
        try await apply(request, as: "device-key.rotate", by: principal)
    }

    /// Ends the secrets of all keys but the newest.
    package func retireDeviceKeys(by principal: Principal) async throws {
        try principal.authorizeAllLeaderboards()
        let request = DeviceKeyRequest(adding: nil, in: principal.project.text)
        try await apply(request, as: "device-key.retire", by: principal)
    }

    private func apply<Request: LeaderboardChange>(
        _ request: Request, as action: String, to player: [UInt8]? = nil, by principal: Principal, detail: String = ""
    ) async throws where Request.Answer == Bool {
        do {
            try await audited(action, nil, player: player, by: principal, detail: detail, if: { $0 }) {
                try await service.apply(request).value
            }
        } catch let error as ServiceError where error == .refused(.unknownUser) {
            throw SessionError.unknownPlayer
        }
    }
}

extension AccountRoster {
    /// Lists a secret's device, and returns its ID. A new device moves on to the next millisecond if its own is taken.
    ///
    /// Errors are ignored, since a full plan or disk must not keep players out, and each renewal tries again.
    func list(_ secret: DeviceSecret, isNew: Bool) async -> DeviceID {
        var id = secret.device
        for _ in 0..<16 {
            let request = DeviceRequest(
                .list, of: Array(secret.user.utf8), in: project.text, device: Device(id, hasLogin: secret.login != nil),
                generation: secret.generation)
            let isAdded = try? await service.apply(request).value
            guard isNew, isAdded == false else { break }
            id = DeviceID(time: id.time.advanced(by: .milliseconds(1)))
        }
        return id
    }

    func devices(of user: [UInt8]) async throws(ServiceError) -> [Device] {
        guard user.first == UInt8(ascii: "_") else { return [] }
        return try await service.answer(DevicesQuestion(of: user, in: project.text)).value
    }
}

extension JSONWriter {
    package mutating func devices(_ devices: [Device]) {
        objects("devices", devices) { writer, device in
            let method: String = device.hasLogin ? "login" : device.id == .first ? "guest" : "transfer_code"
            writer.member("id", device.id.text)
            writer.member("method", method)
            writer.member("signed_in_at", device.signedInAt)
            writer.member("signed_out", device.isSignedOut)
        }
    }
}
