import ArgumentParser
import ControlPlane

/// The replacement of a cluster's secrets while it serves.
///
/// Nodes restart one at a time, so each step must work beside the one before it. All nodes first accept the new values,
/// then use them, and at last refuse the old ones.
struct Rotation: Codable, Equatable {
    enum Secret: String, Codable, CaseIterable, ExpressibleByArgument {
        case authority = "ca"
        case nats, pepper, gossip
        case keysSeed = "keys-seed"

        /// The settings that get new values.
        fileprivate var keys: [String] {
            switch self {
            case .authority, .gossip: []
            case .nats: ["cluster-log-password", "cluster-log-system-password"]
            case .pepper, .keysSeed: [rawValue]
            }
        }
    }

    enum Step: Int, Codable, CaseIterable {
        case accept = 1
        case use, refuse

        var text: String {
            switch self {
            case .accept: "All hosts accept the new values."
            case .use: "All hosts use the new values."
            case .refuse: "All hosts refuse the old values."
            }
        }
    }

    let secrets: [Secret]
    /// The one that the files are written for. It may not be deployed yet.
    fileprivate(set) var step = Step.accept
    /// By setting: the values that are accepted, but not used.
    fileprivate(set) var others: [String: String] = [:]
    /// Belongs to the NATS passwords in `others`.
    fileprivate(set) var otherUserSuffix: String?
}

extension ClusterPlan {
    mutating func beginRotation(of secrets: [Rotation.Secret]) throws {
        var rotation = Rotation(secrets: secrets)
        for key in secrets.flatMap(\.keys) { rotation.others[key] = Self.secret() }
        if secrets.contains(.nats) { rotation.otherUserSuffix = "-" + Self.secret().prefix(8) }
        if secrets.contains(.gossip) {
            let last = gossipKeys.compactMap { UInt32($0.prefix { $0 != " " }) }.max() ?? 0
            gossipKeys.append("\(last &+ 1) \(Self.secret())")
        }
        if let next = rotation.others["pepper"] {
            let retired = [value(of: "pepper"), value(of: "pepper-retired")].filter { $0 != "none" }.joined(
                separator: ",")
            guard retired.split(separator: ",").count <= KeyPepper.retiredCountMax else {
                throw Failure(
                    .conflict,
                    "pepper-retired is full. Replace the keys from before the oldest pepper, and remove that.")
            }
            (settings["pepper-accepted"], settings["pepper-retired"]) = (next, retired)
        }
        self.rotation = rotation
    }

    /// Goes to the next step, or ends the rotation after the last.
    mutating func advanceRotation() {
        guard var rotation = rotation.take() else { return }
        switch rotation.step {
        case .accept:
            rotation.step = .use
            for (key, next) in rotation.others { rotation.others[key] = settings.updateValue(next, forKey: key) }
            if let former = rotation.others["pepper"] { settings["pepper-accepted"] = former }
            if rotation.secrets.contains(.nats) { swap(&logUserSuffix, &rotation.otherUserSuffix) }
            if rotation.secrets.contains(.gossip) { gossipKeys.insert(gossipKeys.removeLast(), at: 0) }
        case .use:
            (rotation.step, rotation.others) = (.refuse, [:])
            if rotation.secrets.contains(.pepper) { settings["pepper-accepted"] = nil }
            if rotation.secrets.contains(.gossip) { gossipKeys = [gossipKeys[0]] }
        case .refuse: return
        }
        self.rotation = rotation
    }

    /// The name and the password of each login to a NATS account. Nodes use the first.
    func logLogins(of user: String, passwordIn key: String) -> [(user: String, password: String)] {
        let other = rotation?.others[key].map { (user + (rotation?.otherUserSuffix ?? ""), $0) }
        return [(user + (logUserSuffix ?? ""), value(of: key))] + (other.map { [$0] } ?? [])
    }
}
