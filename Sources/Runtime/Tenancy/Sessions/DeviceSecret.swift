package import ControlPlane
package import Leaderboards
package import ShardModel

/// What a device secret says. Only the roster knows whether its generation and device are still valid.
///
/// The text has no field for the device, because older nodes would refuse it and the device would discard it. The expiry
/// stands in: it is the time of the sign-in plus a fixed lifetime, and the first device has none.
package struct DeviceSecret: Sendable {
    /// After this time a login must be proved again, because its issuer may have closed the account.
    package static let loginDays: Int64 = 30
    private static let guestDays: Int64 = 365_000

    package let user: String
    package let generation: Int
    /// The login that it came from.
    package let login: String?
    package var device: DeviceID

    package init(for state: AccountState, login: String? = nil, device: DeviceID) {
        (user, generation) = (String(decoding: state.user, as: UTF8.self), state.generation)
        (self.login, self.device) = (login, device)
    }

    package func text(signedWith key: DeviceKey) -> String {
        SessionSigner(keys: [key.bytes]).sign(
            .deviceSecret, realm: Array((login ?? "").utf8), user: user, generation: generation, expiresAt: expiresAt,
            origin: key.createdAt)
    }

    fileprivate init?(_ pass: SessionPass) {
        (user, generation) = (String(decoding: pass.user, as: UTF8.self), pass.generation)
        login = pass.realm.isEmpty ? nil : String(decoding: pass.realm, as: UTF8.self)
        let lifetime = Self.lifetimeMilliseconds(hasLogin: !pass.realm.isEmpty)
        let time = pass.expiresAt.map { Timestamp(milliseconds: $0.milliseconds &- lifetime) } ?? DeviceID.first.time
        // Somebody with a leaked key can sign any time.
        guard Timestamp.accepted.contains(time) else { return nil }
        device = DeviceID(time: time)
    }

    fileprivate var expiresAt: Timestamp? {
        let lifetime = Self.lifetimeMilliseconds(hasLogin: login != nil)
        return device == .first ? nil : Timestamp(milliseconds: device.time.milliseconds + lifetime)
    }

    private static func lifetimeMilliseconds(hasLogin: Bool) -> Int64 {
        (hasLogin ? loginDays : guestDays) * 86_400_000
    }
}

extension Gatekeeper {
    /// The ID of a device that signs in now.
    package var newDevice: DeviceID { DeviceID(time: clock.now()) }

    /// Keys are derived and then stored, so that guests survive the loss of either the pepper or the roster.
    package func deviceKey(of project: ProjectID, createdAt time: Timestamp? = nil) -> DeviceKey {
        let suffix = time.map { " from \($0.milliseconds)" } ?? ""
        return DeviceKey(createdAt: time, bytes: signingKeys(for: "device secrets of \(project.text)\(suffix)")[0])
    }

    /// Nil unless a key of the project has signed the text, and hasn't been retired.
    ///
    /// - Parameter keys: the stored ones, oldest first
    package func open(deviceSecret text: String, of project: ProjectID, keys: [DeviceKey])
        -> (secret: DeviceSecret, key: DeviceKey, isExpired: Bool)?
    {
        text.withBytes { text in
            let time = SessionSigner.claimedOrigin(of: text, as: .deviceSecret)
            // A backup lacks the keys of later rotations.
            let key = keys.first { $0.createdAt == time } ?? deviceKey(of: project, createdAt: time)
            guard let oldest = keys.first, !key.isOlder(than: oldest),
                let secret = SessionSigner(keys: [key.bytes]).open(text, as: .deviceSecret, { DeviceSecret($0) })
            else { return nil }
            return (secret, key, secret.expiresAt.map { $0 <= clock.now() } ?? false)
        }
    }
}
