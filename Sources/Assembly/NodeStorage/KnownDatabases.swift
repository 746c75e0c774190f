import Foundation
package import NodeSettings

/// The file `databases.json`: which databases the node has used, and how far they had got.
package struct KnownDatabases: Codable, Equatable, Sendable {
    package var installation: Int64?
    /// The one before a change between SQLite and Postgres. The node keeps its history.
    package var formerInstallation: Int64?
    /// Of the control database.
    package var revision: Int64 = 0
    /// At that revision, or before a loss that the operator hasn't accepted. Nil in the files of 0.3.0.
    package var verifiers: KnownVerifiers?
    /// The last record of each shard that the history had stored.
    package var historyRecords: [Int: UInt64] = [:]
    fileprivate let isPostgres: Bool
    fileprivate let cluster: String?
}

extension DataDirectory {
    private static let knownDatabasesName = "/databases.json"

    package func knownDatabases(_ settings: Settings) throws -> KnownDatabases {
        try Self.knownDatabases(settings, in: path)
    }

    /// Leaves out what no longer applies under these settings.
    package static func knownDatabases(_ settings: Settings, in path: String) throws -> KnownDatabases {
        let file = path + knownDatabasesName
        var known = KnownDatabases(isPostgres: controlFile(settings, in: path) == nil, cluster: settings.cluster.name)
        guard let text = try read(file) else { return known }
        guard let stored = try? JSONDecoder().decode(KnownDatabases.self, from: Data(text.utf8)) else {
            throw StartError("\(file) is damaged. Check the settings control and history, and delete it")
        }
        guard stored.cluster == known.cluster else { return known }
        known.historyRecords = stored.historyRecords
        if stored.installation == settings.lostInstallation { return known }
        // `openControl` guards the change between SQLite and Postgres.
        if stored.isPostgres == known.isPostgres {
            (known.installation, known.revision) = (stored.installation, stored.revision)
            known.verifiers = stored.verifiers
        } else {
            known.formerInstallation = stored.installation
        }
        return known
    }

    /// Blocks.
    package func save(_ known: KnownDatabases) throws {
        try Self.write(Array(try JSONEncoder().encode(known)), to: path + Self.knownDatabasesName, mode: 0o600)
    }
}
