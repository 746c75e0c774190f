package import ControlDatabase
package import ControlPlane
import Foundation
package import NodeSettings
import SQLDatabases

/// The control database as a node finds it at its start.
package struct NodeControl: Sendable {
    package let store: SQLControlStore
    /// Nil unless the database is Postgres.
    package var copy: ControlCopy?
    /// If Postgres is down: why, and the records of the copy.
    package var outage: (reason: String, records: [ControlRecord])?

    package func close() async {
        await store.close()
        await copy?.close()
    }
}

extension DataDirectory {
    private var copyPath: String { path + "/control-copy.sqlite" }

    /// Postgres may be down if the node has started with the same connection settings, pepper and admin key before.
    /// Otherwise a mistake in one of them would go unreported.
    package func openControl(_ settings: Settings, pepper: KeyPepper, adminKey: APIKey) async throws -> NodeControl {
        let hasOwn = FileManager.default.fileExists(atPath: path + "/control.sqlite")
        guard let url = settings.controlURL, !url.hasPrefix("sqlite:") else {
            if settings.controlURL == nil, !hasOwn, FileManager.default.fileExists(atPath: copyPath) {
                throw Self.refusal("are in Postgres, but the setting is missing", file: copyPath)
            }
            return NodeControl(store: try await openControlStore(settings))
        }
        let origin = ([url, adminKey.text] + Self.libpqVariables).joined(separator: " ")
        let copy = ControlCopy(path: copyPath, origin: pepper.digest(of: origin).hexadecimal)
        do {
            let control = try await open(try PostgresConfiguration(url: url), copy)
            if hasOwn, settings.cluster.name == nil, control.outage == nil,
                try await control.store.tenants(after: nil, limit: 1).isEmpty
            {
                await control.close()
                throw Self.refusal("are in SQLite, and this Postgres is empty", file: path + "/control.sqlite")
            }
            return control
        } catch let error as ControlError {
            await copy.close()
            throw StartError("the control database can't be opened: \(error.words)")
        } catch let error as PostgresURLError {
            throw StartError("control: \(error)")
        }
    }

    /// They complete the URL. Names with an underscore, such as Kubernetes's `PGBOUNCER_PORT`, don't select a server.
    private static var libpqVariables: [String] {
        let variables = ProcessInfo.processInfo.environment.filter { $0.key.hasPrefix("PG") && !$0.key.contains("_") }
        return variables.map { "\($0.key)=\($0.value)" }.sorted()
    }

    private func open(_ postgres: PostgresConfiguration, _ copy: ControlCopy) async throws -> NodeControl {
        do throws(ControlError) {
            return NodeControl(store: try await .postgres(postgres), copy: copy)
        } catch {
            guard case .unavailable = error, FileManager.default.fileExists(atPath: copyPath) else { throw error }
            let records = try await records(in: copy, outage: error.words)
            return NodeControl(store: .unreachablePostgres(postgres), copy: copy, outage: (error.words, records))
        }
    }

    private func records(in copy: ControlCopy, outage: String) async throws(ControlError) -> [ControlRecord] {
        var problem = "is incomplete, or was made with other connection settings, another pepper or another admin key"
        do throws(ControlError) {
            if let records = try await copy.records() { return records }
        } catch {
            problem = "can't be read: \(error.words)"
        }
        throw .unavailable("\(outage) (its copy \(copyPath) \(problem))")
    }

    private static func refusal(_ problem: String, file: String) -> StartError {
        StartError(
            "control: this node's tenants and API keys \(problem). Put the earlier setting back. To change databases, "
                + "restore a backup with the new setting. To start without the keys, move \(file) away")
    }
}
