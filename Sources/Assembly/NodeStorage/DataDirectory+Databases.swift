package import ControlDatabase
package import ControlPlane
import Cryptography
import EventHistories
import NodeCalls
package import NodeSettings
package import SQLDatabases

extension DataDirectory {
    package func openControlStore(_ settings: Settings) async throws -> SQLControlStore {
        try await Self.openControlStore(settings, in: path)
    }

    /// - Parameter migratesPostgres: false for a node that hasn't checked the database's identity yet
    package static func openControlStore(_ settings: Settings, in path: String, migratesPostgres: Bool = true)
        async throws -> SQLControlStore
    {
        let file = controlFile(settings, in: path)
        do {
            if let file { return try await .sqlite(path: file) }
            let configuration = try PostgresConfiguration(url: settings.controlURL ?? "")
            return migratesPostgres ? try await .postgres(configuration) : .unmigrated(configuration)
        } catch let error as ControlError {
            throw unopened(error, file: file)
        } catch let error as PostgresURLError {
            throw StartError("control: \(error)")
        }
    }

    /// - Parameter identity: a node's. A Postgres that it has reached before may be down or refused. A new URL must
    ///   work, so that a mistake in it is reported.
    package func openHistory(_ settings: Settings, guardedBy identity: HistoryGuard? = nil, isLoading: Bool = false)
        async throws -> SQLHistory
    {
        guard let place = settings.history else { throw StartError("history is off") }
        let (days, clock) = (settings.historyDays, TurnClock { SystemClock().now() })
        do {
            if let file = historyFile(place) {
                return try await .sqlite(
                    path: file, keepingDays: days, clock: clock, isLoading: isLoading, guardedBy: identity)
            }
            let (marker, digest) = (path + "/history.reached", SHA256.digest(of: Array(place.utf8)).bytes.hexadecimal)
            let isKnown = try identity != nil && Self.read(marker) == digest
            let history = try await SQLHistory.postgres(
                try PostgresConfiguration(url: place), keepingDays: days, clock: clock, mayBeDown: isKnown,
                guardedBy: identity)
            // A full disk must not prevent the start. The next one writes the marker.
            if identity != nil, !isKnown { try? Self.write(digest, to: marker, mode: 0o600) }
            return history
        } catch let error as FeedError {
            if case .foreign(let owner)? = identity?.refusal {
                throw StartError(
                    "\(error.reason). Set history to this installation's database or to an empty one. "
                        + "To take this one over, set lost-installation=\(owner)")
            }
            throw StartError("the history can't be opened: \(error.reason). Set history to another database, or to off")
        } catch let error as PostgresURLError {
            throw StartError("history: \(error)")
        }
    }

    /// The SQLite file that a value of the `history` setting refers to, or nil for Postgres.
    package func historyFile(_ place: String) -> String? {
        if place == "sqlite" { return path + "/history.sqlite" }
        return place.hasPrefix("sqlite:") ? String(place.dropFirst("sqlite:".count)) : nil
    }
}

extension ControlError {
    /// The database's message on one line.
    package var words: String {
        switch self {
        case .exists(let words), .notFound(let words), .conflict(let words), .unavailable(let words),
            .failed(let words):
            words.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }
    }
}
