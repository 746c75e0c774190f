import Leaderboards
package import ShardModel

/// A player's devices. The list decides only which ones are signed out: one that it lacks still works.
struct DeviceList: FieldCoded {
    /// The player's generation after the latest sign-out of all devices. An erasure removes the list, and this with it.
    var resetGeneration = 0
    var devices: [Device] = []

    func note(of user: [UInt8]) -> DirectoryNote { DirectoryNote(AccountNote.devices.key(user), encoded) }

    static let layout = Layout(Self.init, .count(\.resetGeneration), .value(\.devices))
}

extension PlayerAccounts {
    package static let listedDeviceCountMax = 16
    package static let signedOutCountMax = 64
    /// Long enough to reach the player by mail.
    package static let recoverySeconds = 86_400

    /// In the order in which they were listed.
    package func devices(of user: [UInt8], in project: String) -> [Device] {
        deviceList(of: user, in: project).devices
    }

    /// Whether the player's present generation began with an erasure.
    package func wasErased(_ user: [UInt8], in project: String) -> Bool {
        playerAccount(of: user, in: project).generation > deviceList(of: user, in: project).resetGeneration
    }

    /// False if it was listed already.
    package func list(_ device: Device, of user: [UInt8], in project: String, into record: inout RecordBuilder)
        throws(Refusal) -> Bool
    {
        var all = devices(of: user, in: project)
        if all.contains(where: { $0.id == device.id }) { return false }
        let active = all.indices.filter { !all[$0].isSignedOut }
        if active.count >= Self.listedDeviceCountMax {
            // Some games log in at every start.
            all.remove(at: active.first { all[$0].hasLogin } ?? active[0])
        }
        try shard.directory.write([note(all + [device], of: user, in: project)], of: project, into: &record)
        return true
    }

    /// Ends a device's secret and tokens, and any transfer code that it may have created. False if that was done before.
    package func signOut(_ device: Device, of user: [UInt8], in project: String, into record: inout RecordBuilder)
        throws(Refusal) -> Bool
    {
        var all = devices(of: user, in: project)
        let index = all.firstIndex { $0.id == device.id } ?? all.count
        if index == all.count { all.append(Device(device.id, hasLogin: device.hasLogin)) }
        if all[index].isSignedOut { return false }
        guard all.count(where: \.isSignedOut) < Self.signedOutCountMax else {
            throw .limitReached(what: "signed-out devices of a player", limit: Self.signedOutCountMax)
        }
        all[index].isSignedOut = true
        try shard.directory.write([note(all, of: user, in: project)], of: project, ignoresPlan: true, into: &record)
        // Only support's codes last longer.
        let transfer = playerAccount(of: user, in: project).transferKey.flatMap { pendingTransfer(at: $0, in: project) }
        if let transfer, transfer.expiresAt <= record.time.advanced(by: .seconds(Self.transferSeconds)) {
            try endTransfer(of: user, in: project, into: &record)
        }
        return true
    }

    /// Ends all of a player's secrets and tokens, and their transfer code.
    package func signOutAll(of user: [UInt8], in project: String, into record: inout RecordBuilder) throws(Refusal) {
        try endTransfer(of: user, in: project, into: &record)
        var account = playerAccount(of: user, in: project)
        account.generation += 1
        let list = DeviceList(resetGeneration: account.generation)
        try shard.directory.write(
            [account.note(of: user), list.note(of: user)], of: project, ignoresPlan: true, into: &record)
    }

    private func note(_ devices: [Device], of user: [UInt8], in project: String) -> DirectoryNote {
        DeviceList(resetGeneration: deviceList(of: user, in: project).resetGeneration, devices: devices).note(of: user)
    }

    private func deviceList(of user: [UInt8], in project: String) -> DeviceList {
        shard.directory.leaderboard(of: project)?.members.notes.decoded(AccountNote.devices.key(user)) ?? DeviceList()
    }
}

/// The keys of device secrets.
extension PlayerAccounts {
    package static let deviceKeyCountMax = 8

    /// The keys that haven't been retired, oldest first. Empty before the project's first sign-in.
    package func deviceKeys(of project: String) -> [DeviceKey] {
        let notes = shard.directory.leaderboard(of: project)?.members.notes
        if let rotated: [DeviceKey] = notes?.decoded(AccountNote.deviceKeys.key([])) { return rotated }
        return signingKey(of: project).map { [DeviceKey(createdAt: nil, bytes: $0)] } ?? []
    }

    package func rotate(to key: DeviceKey, in project: String, into record: inout RecordBuilder) throws(Refusal) {
        let keys = deviceKeys(of: project)
        guard keys.last?.isOlder(than: key) == true else { throw .objection(.busy) }
        guard keys.count < Self.deviceKeyCountMax else {
            throw .limitReached(what: "keys of device secrets", limit: Self.deviceKeyCountMax)
        }
        try store(keys + [key], in: project, into: &record)
    }

    /// Keeps only the newest key. False if there was no other.
    package func retireKeys(in project: String, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        let keys = deviceKeys(of: project)
        if keys.count > 1 { try store(Array(keys.suffix(1)), in: project, into: &record) }
        return keys.count > 1
    }

    private func store(_ keys: [DeviceKey], in project: String, into record: inout RecordBuilder) throws(Refusal) {
        // Overwritten rather than removed, so that nobody adopts the original key again.
        let oldest = DirectoryNote(AccountNote.signingKey.key([]), keys[0].bytes)
        try shard.directory.write(
            [oldest, DirectoryNote(AccountNote.deviceKeys.key([]), keys.encoded)], of: project, ignoresPlan: true,
            into: &record)
    }
}
