import Foundation
import HostProcess

/// The output of `laurel cluster init`, readable only by its owner:
///
///     cluster.json      the `ClusterPlan`
///     cluster-ca.key    the CA's key, which no host gets
///     cluster-ca.pem    its certificate
///     next-ca.*         the same of its successor, and
///     former-ca.pem     of its predecessor, during a rotation
///     hosts/HOST/       a host's settings, certificate, units and scripts
///     files/            the operator's own files for /etc/laurel
///     deploy            installs them over SSH
///     log-created       left by `deploy --create-log`
///
/// The CA is written first, then the plan, then what follows from them, so an interrupted run can be repeated.
struct ClusterDirectory {
    private let path: String
    private let manager = FileManager.default

    init(_ path: String) throws {
        if let problem = LocalPath.problem(path) { throw Failure(.usage, "\(path) \(problem)") }
        self.path = URL(filePath: path).standardizedFileURL.path
    }

    var deployScript: String { path + "/deploy" }

    /// Nil for a new cluster.
    func plan() throws -> ClusterPlan? {
        guard has("cluster.json") else {
            let names = try names()
            guard names.contains("hosts") || names.contains("deploy") else { return nil }
            throw Failure(.conflict, "\(path) has no cluster.json. Restore it, or choose an empty --directory.")
        }
        var text = ""
        do {
            text = try TextFile.read(path + "/cluster.json")
            return try JSONDecoder().decode(ClusterPlan.self, from: Data(text.utf8))
        } catch {
            throw Failure(.usage, "\(path)/cluster.json can't be used: \(Self.describe(error, in: text))")
        }
    }

    private static func describe(_ error: any Error, in text: String) -> String {
        func name(_ path: [any CodingKey]) -> String {
            path.map { $0.intValue.map { "[\($0)]" } ?? ".\($0.stringValue)" }.joined()
        }
        switch error as? DecodingError {
        case .keyNotFound(let key, let context): return "\(name(context.codingPath + [key])) is missing."
        case .typeMismatch(let type, let context), .valueNotFound(let type, let context):
            return
                "\(name(context.codingPath)) \(type == String.self ? "must be text in quotes" : "has the wrong type")."
        case .dataCorrupted: return "it isn't valid JSON\(JSONFile.place(ofMistakeIn: text))."
        default: return "\(error)"
        }
    }

    /// Writes nothing if the settings are invalid.
    func write(_ plan: ClusterPlan) throws {
        let configurations = try plan.hosts.map {
            try HostConfiguration(plan: plan, host: $0, folder: "\(path)/hosts/\($0.address)").files()
        }
        umask(0o077)
        do {
            let authority = try authority()
            try write(jsonText(plan, .prettyPrinted), to: "cluster.json")
            let rotating = plan.rotation.flatMap { $0.secrets.contains(.authority) ? $0.step : nil }
            let trusted = try authorities(in: rotating).map { try TextFile.read("\(path)/\($0)") }
            for (host, var files) in zip(plan.hosts, configurations) {
                let folder = "hosts/\(host.address)"
                try manager.createDirectory(atPath: "\(path)/\(folder)", withIntermediateDirectories: true)
                if !has("\(folder)/node.pem") || !has("\(folder)/node.key") {
                    try authority.issue(for: host, as: "\(path)/\(folder)/node")
                }
                files["cluster-ca.pem"] = trusted.joined()
                if !plan.inPlace { files.merge(ServiceFiles.of(host, backupDirectory: plan.backupDirectory)) { $1 } }
                for (name, text) in files { try write(text, to: "\(folder)/\(name)") }
            }
            guard !plan.inPlace else { return }
            try manager.createDirectory(atPath: path + "/files", withIntermediateDirectories: true)
            try write(ServiceFiles.deploy(to: plan.hosts), to: "deploy")
        } catch let error as CocoaError {
            throw Failure(.refused, "\(path) can't be written: \(error.localizedDescription)")
        }
    }

    /// Brings the CAs' files to a step of their rotation, and returns the certificates that hosts trust then.
    private func authorities(in step: Rotation.Step?) throws -> [String] {
        switch step {
        case .accept:
            if !has("next-ca.pem") || !has("next-ca.key") { try CertificateAuthority(stem: path + "/next-ca").create() }
            try write(TextFile.read(path + "/cluster-ca.pem"), to: "former-ca.pem")
            return ["former-ca.pem", "next-ca.pem"]
        case .use:
            // It goes last, so that an interrupted run does all of this again.
            if has("next-ca.key") {
                for kind in ["pem", "key"] {
                    try write(TextFile.read("\(path)/next-ca.\(kind)"), to: "cluster-ca.\(kind)")
                }
                // Also those of removed hosts, which may return.
                let hosts = try manager.contentsOfDirectory(atPath: path + "/hosts")
                try remove(hosts.map { "hosts/\($0)/node.pem" } + ["next-ca.key"])
            }
            return ["former-ca.pem", "cluster-ca.pem"]
        case .refuse, nil:
            try remove(["former-ca.pem", "next-ca.pem"])
            return ["cluster-ca.pem"]
        }
    }

    private func remove(_ names: [String]) throws {
        for name in names where has(name) { try manager.removeItem(atPath: "\(path)/\(name)") }
    }

    private func authority() throws -> CertificateAuthority {
        let authority = CertificateAuthority(stem: path + "/cluster-ca")
        if has("cluster-ca.pem"), has("cluster-ca.key") { return authority }
        guard !has("cluster.json") else {
            throw Failure(
                .conflict, "Restore cluster-ca.pem and cluster-ca.key in \(path): the hosts trust only that CA.")
        }
        try manager.createDirectory(atPath: path, withIntermediateDirectories: true)
        try authority.create()
        return authority
    }

    /// Empty if the directory doesn't exist yet.
    private func names() throws -> [String] {
        do {
            return try manager.contentsOfDirectory(atPath: path)
        } catch CocoaError.fileReadNoSuchFile {
            return []
        } catch {
            throw Failure(.refused, "\(path) can't be listed: \(error.localizedDescription)")
        }
    }

    private func has(_ name: String) -> Bool { manager.fileExists(atPath: "\(path)/\(name)") }

    private func write(_ text: String, to name: String) throws {
        let file = "\(path)/\(name)"
        try Data((text.hasSuffix("\n") ? text : text + "\n").utf8).write(to: URL(filePath: file), options: .atomic)
        try manager.setAttributes([.posixPermissions: text.hasPrefix("#!") ? 0o700 : 0o600], ofItemAtPath: file)
    }
}
