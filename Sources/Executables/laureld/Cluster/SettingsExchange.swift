import AsyncIO
import ClusterTopology
import Clustering
import ControlPlane
import Foundation
import Jobs
import Logging
import NodeCalls
import NodeRuntime
import NodeSettings
import NodeStorage
import ServiceLifecycle
import ShardModel
import Synchronization
import Telemetry

/// Compares this node's cluster settings with those of the other nodes. The request is empty.
///
/// A difference is reported but stops nothing, because every rolling change of a setting passes through one.
/// Invariant: a secret leaves the node only as a digest keyed with the pepper, and no message shows that digest.
final class SettingsExchange: PeerHandler, Sendable {
    private static let operation: PeerOperation = "cluster-settings"
    private static let namesMax = 5

    private let own: [Row]
    private let logger: Logger
    private let faults = Mutex<[Fault]>([])

    init(_ context: StartContext) throws {
        let pepper = try context.directory.pepper(context.settings)
        func row(_ key: String, _ text: String, isSecret: Bool) -> Row {
            let digest = Data(pepper.digest(of: "setting \(key)=\(text)").bytes).base64EncodedString()
            return Row(key: key, text: isSecret ? digest : text, isSecret: isSecret)
        }
        let values = context.settings.comparedValues.map { row($0.key, $0.text, isSecret: $0.isSecret) }
        own = [row("pepper", "", isSecret: true)] + values
        logger = context.logger
        context.checks.add { [self] in faults.withLock { $0 } }
    }

    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        operation == Self.operation ? PeerAnswer<PeerList<Row>>(.success(PeerList(own))).encoded : nil
    }

    func job(of me: UInt64, among membership: GossipMembership, through links: any PeerLinks) -> any Service {
        PeriodicJob("comparing settings", every: .seconds(3), state: [UInt64: [Row]](), logger: logger) { known in
            let others = membership.members().filter { $0.isPresent && $0.id.number != me }
            let numbers = others.map(\.id.number)
            let results = await numbers.concurrentResults { node throws(ServiceError) -> PeerList<Row> in
                try decodeAnswer(try await links.call(Self.operation, [], to: node, within: .seconds(2)))
            }
            known = known.filter { numbers.contains($0.key) }
            for (node, result) in zip(numbers, results) {
                switch result {
                case .success(let list): known[node] = list.elements
                // A slow node keeps its last answer, so that the alert doesn't flap.
                case .failure(let error): if error == .unknownOperation { known[node] = nil }
                }
            }
            self.compare(
                with: others.map { ($0.name.isEmpty ? "\($0.id.number)" : $0.name, known[$0.id.number] ?? []) })
        }
    }

    private func compare(with nodes: [(name: String, rows: [Row])]) {
        let advice = "Give all nodes the same value, and restart the ones that you change."
        let found = own.compactMap { difference(of: $0, nodes) }.map { Fault(.settings, $0, advice: advice) }
        let before = faults.withLock { exchange(&$0, with: found) }
        for fault in found where !before.contains(fault) { logger.warning("\(fault.message)") }
        if found.isEmpty, !before.isEmpty { logger.notice("all nodes have the same cluster settings again") }
    }

    /// A setting that another node's version doesn't have is no difference.
    private func difference(of row: Row, _ nodes: [(name: String, rows: [Row])]) -> String? {
        var names: [String: [String]] = [:]
        for (name, rows) in nodes {
            guard let theirs = rows.first(where: { $0.key == row.key }), theirs != row else { continue }
            let areSecret = row.isSecret && theirs.isSecret
            // With another pepper, all digests differ.
            if areSecret, row != own.first, rows.first != own.first { continue }
            names[areSecret ? "different" : theirs.shown, default: []].append(name)
        }
        if names.isEmpty { return nil }
        let parts = names.sorted { $0.key < $1.key }.map { value, names in
            let rest = names.count > Self.namesMax ? " and \(names.count - Self.namesMax) more" : ""
            return "\(value) on \(names.sorted().prefix(Self.namesMax).joined(separator: ", "))\(rest)"
        }
        return "The setting \(row.key) is \(row.shown) on this node, but \(parts.joined(separator: " and "))."
    }

    /// One setting. The first row is the pepper.
    fileprivate struct Row: PeerMessage, Equatable, FieldCoded {
        var key: String
        var text: String
        var isSecret: Bool

        var shown: String { isSecret ? "set" : text }

        static let layout = Layout(Self.init, .text(\.key), .text(\.text), .flag(\.isSecret))
    }
}
