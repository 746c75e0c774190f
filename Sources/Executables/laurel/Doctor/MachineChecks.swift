import Formats
import AsyncIO
import CurlClients
import Foundation
import HostProcess
import NIOSSL
import NodeSettings

/// The checks of a node's machine: ports, disk space, certificates, and its clock against those of the other nodes.
struct MachineChecks {
    let settings: NodeSettings.Settings

    /// A restore needs clocks within 10 s of each other.
    private static let clockOffsetSecondsMax = 2.0
    private static let renewalDays = 14

    func run(peers: [JSONValue]) async -> [Finding] {
        let cluster = settings.cluster
        let paths = [settings.tlsCertificate, cluster.certificate, cluster.authority, cluster.logCertificate]
        var findings = await ports() + [disk()]
        findings += Set(paths.compactMap(\.self)).sorted().map(Self.certificate)
        let keys = [settings.tlsKey, cluster.key, cluster.logCertificateKey, cluster.keyFile]
        for path in Set(keys.compactMap(\.self)).sorted() {
            do { _ = try TextFile.read(path) } catch { findings.append(Self.unreadable(error)) }
        }
        findings += await peers.filter { $0[text: "name"] != settings.nodeName }.concurrentMap { await clock(of: $0) }
        return findings
    }

    private func ports() async -> [Finding] {
        let addresses = settings.listeningAddresses.filter { $0.port != 0 }
        let list = addresses.map { "\($0.setting) \($0.port)" }.joined(separator: ", ")
        guard settings.httpPort != 0 else {
            return [.warning(.ports, "The ports weren't checked, because http has port 0.", "Give it a fixed port.")]
        }
        let journal = "journalctl -u laurel shows its messages."
        guard let status = try? await probe(settings.httpHost).status, [200, 503].contains(status) else {
            let obstacles: [Finding] = ListeningAddress.obstacles(to: addresses).map {
                .problem(.ports, $0, "ss -lntup shows which program uses each port.")
            }
            let down = Finding.problem(
                .node, "The node doesn't respond.", "Fix any problems above and start it. \(journal)")
            return (obstacles.isEmpty ? [.ok(.ports, "Free: \(list).")] : obstacles) + [down]
        }
        let closed: [Finding] = addresses.filter { $0.obstacle == nil }.map {
            .problem(
                .ports, "Nothing listens on \($0.setting) port \($0.port).", "Restart the node to apply its settings.")
        }
        let readiness: Finding =
            status == 200
            ? .ok(.node, "The node is ready.")
            : .problem(.node, "The node isn't ready.", "Wait if it has just started, or see its faults. \(journal)")
        return (closed.isEmpty ? [.ok(.ports, "Listening: \(list).")] : closed) + [readiness]
    }

    private func disk() -> Finding {
        let path = settings.dataDirectory
        var status = statvfs()
        guard statvfs(path, &status) == 0 else {
            return .warning(
                .disk, "\(path): \(String(cString: strerror(errno))).", "If the node has run before, check data-dir.")
        }
        let free = status.f_bavail * status.f_frsize
        let message = "\(path) has \(free >> 20) of \((status.f_blocks * status.f_frsize) >> 20) MiB free."
        let advice = "Free some space or enlarge the disk. A full disk stops writes."
        if free < settings.logSegmentBytes { return .problem(.disk, message, advice) }
        return status.f_bavail < status.f_blocks / 10 ? .warning(.disk, message, advice) : .ok(.disk, message)
    }

    private static func unreadable(_ error: any Error) -> Finding {
        .problem(.certificates, "\(error)", "Install the file, or correct its path in the settings.")
    }

    private static func certificate(_ path: String) -> Finding {
        let first: NIOSSLCertificate
        do {
            first = try PEMFile(path).certificates()[0]
        } catch {
            return unreadable(error)
        }
        let now = time(nil)
        let advice = "Replace the file. The node needs no restart, except for cluster-log-certificate."
        if now < first.notValidBefore { return .problem(.certificates, "\(path) isn't valid yet.", "Check the clock.") }
        if now > first.notValidAfter { return .problem(.certificates, "\(path) has expired.", advice) }
        let days = (first.notValidAfter - now) / 86_400
        let message = "\(path) expires in \(days) \(days == 1 ? "day" : "days")."
        return days < renewalDays ? .warning(.certificates, message, advice) : .ok(.certificates, message)
    }

    /// Uses the `Date` header, which nodes of every version send.
    private func clock(of node: JSONValue) async -> Finding {
        let name = node[text: "name"] ?? node[cell: "id"]
        let sent = Date()
        guard let host = AdminAddress(node[cell: "address"])?.host,
            let text = try? await probe(host).header("Date"),
            let date = Self.date(text)
        else {
            return .warning(
                .clocks, "The clock of \(name) wasn't checked: it doesn't respond on port \(settings.httpPort).",
                "Open that port between the nodes, or check timedatectl there.")
        }
        // Only the part that neither the round trip nor the header's whole seconds explain.
        let (ahead, behind) = (date.timeIntervalSinceNow, sent.timeIntervalSince(date) - 1)
        guard max(ahead, behind) > Self.clockOffsetSecondsMax else {
            return .ok(.clocks, "\(name) agrees with this machine.")
        }
        return .problem(
            .clocks,
            "\(name) is \(Int(max(ahead, behind).rounded(.up))) s \(ahead > 0 ? "ahead of" : "behind") this machine.",
            "Run timedatectl set-ntp true on both. Seasons and restores depend on the clocks.")
    }

    /// Parses `Sun, 06 Nov 1994 08:49:37 GMT`.
    private static func date(_ text: String) -> Date? {
        let parts = text.split(separator: " ")
        let months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")
        guard parts.count == 6, let month = months.firstIndex(of: parts[2]) else { return nil }
        return try? Date("\(parts[3])-\("0\(month + 1)".suffix(2))-\(parts[1])T\(parts[4])Z", strategy: .iso8601)
    }

    private func probe(_ host: String) async throws -> OutgoingResponse {
        let address = AdminAddress("\(host):\(settings.httpPort)")?.url(isSecure: settings.tlsCertificate != nil) ?? ""
        let client = AdminClient(address: address, authorities: nil, token: "")
        return try await client.http.download(client.request(.get, "/readyz", within: 5)).head
    }
}
