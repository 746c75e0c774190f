import AdminUseCases
import AsyncIO
import ClusterTopology
import Leaderboards
import NodeCalls
import NodeSettings
import ShardModel
import Telemetry

/// Collects the faults of all live nodes. A node of 0.3.0 sends an empty request, and can't read warnings.
struct DiagnosticsExchange: PeerHandler {
    let context: StartContext

    private static let operation: PeerOperation = "diagnostics"

    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        guard operation == Self.operation else { return nil }
        return PeerAnswer<Report>(.success(await Report(context.checks, withWarnings: !request.isEmpty))).encoded
    }

    /// This node comes first.
    func collect(on node: UInt64, from members: [ClusterMember], through links: (any PeerLinks)?) async
        -> [NodeDiagnosis]
    {
        var own = NodeDiagnosis(id: node, name: "\(context.settings.nodeName)")
        await Report(context.checks, withWarnings: true).fill(&own)
        guard let links else { return [own] }
        let others = members.filter { $0.isPresent && $0.id.number != node }.sorted { $0.name < $1.name }
        return [own] + (await others.concurrentMap { await Self.ask($0, through: links) })
    }

    private static func ask(_ member: ClusterMember, through links: any PeerLinks) async -> NodeDiagnosis {
        var diagnosis = NodeDiagnosis(id: member.id.number, name: member.name.isEmpty ? member.title : member.name)
        do throws(ServiceError) {
            let bytes = try await links.call(operation, [1], to: member.id.number, within: .seconds(3))
            let report: Report = try decodeAnswer(bytes)
            report.fill(&diagnosis)
        } catch {
            diagnosis.state = error == .unknownOperation ? .unsupported : .unreachable
        }
        return diagnosis
    }

    /// One node's response:
    ///
    ///   varint  uptime in seconds
    ///   varint  faults, each: run kind, run message, run advice
    ///   varint  warnings in the same form, if there are any
    private struct Report: PeerMessage {
        private static let faultCountMax = 1000

        private let uptimeSeconds: Int
        private let faults: [NodeDiagnosis.Finding]
        private let warnings: [NodeDiagnosis.Finding]

        init(_ checks: HealthChecks, withWarnings: Bool) async {
            uptimeSeconds = Int(checks.uptime.components.seconds)
            let all = await checks.faults().prefix(Self.faultCountMax)
            faults = all.filter { !$0.isWarning }.map { ($0.kind.rawValue, $0.message, $0.advice) }
            warnings = all.filter { $0.isWarning && withWarnings }.map { ($0.kind.rawValue, $0.message, $0.advice) }
        }

        init(from reader: inout ByteReader) throws(ByteReader.Problem) {
            uptimeSeconds = Int(clamping: try reader.readVarint())
            faults = try Self.findings(from: &reader)
            warnings = reader.isAtEnd ? [] : try Self.findings(from: &reader)
        }

        private static func findings(from reader: inout ByteReader) throws(ByteReader.Problem) -> [NodeDiagnosis
            .Finding]
        {
            var findings: [NodeDiagnosis.Finding] = []
            for _ in 0..<(try reader.readCount(atMost: faultCountMax)) {
                findings.append((try reader.readString(), try reader.readString(), try reader.readString()))
            }
            return findings
        }

        func write(to writer: inout ByteWriter) {
            writer.writeVarint(UInt64(clamping: uptimeSeconds))
            for findings in warnings.isEmpty ? [faults] : [faults, warnings] {
                writer.writeCount(findings.count)
                for text in findings.flatMap({ [$0.kind, $0.message, $0.advice] }) { writer.writeRun(text) }
            }
        }

        func fill(_ diagnosis: inout NodeDiagnosis) {
            diagnosis.uptimeSeconds = uptimeSeconds
            (diagnosis.faults, diagnosis.warnings) = (faults, warnings)
        }
    }
}
