import ArgumentParser
import BackupArchives
import BackupStorage
import Foundation
import Leaderboards

extension Backup {
    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Read a backup completely, and build its content as a node would.",
            discussion: "A continuous backup is downloaded to TMPDIR. If it is encrypted, set LAUREL_BACKUP_KEY.")
        @Argument(help: "A directory, or s3://bucket/path.") var location: String
        @Option(help: "For a continuous backup: verify what a restore to this RFC 3339 time needs.") var at: String?
        @Option(help: "For a continuous backup: the timeline. Default: the one written last.") var timeline: Int?

        func validate() throws {
            if let at, Timestamp(rfc3339: at) == nil {
                throw ValidationError("--at must be a time such as 2026-11-28T17:05:00Z")
            }
        }

        func run() async throws {
            let manifest = try await explained { try await verify() }
            Output.say("The backup is sound: \(manifest.shards.count) shards, until \(manifest.begun).")
        }

        private func verify() async throws -> BackupManifest {
            guard let archive = try BackupArchive.open(location, key: BackupArchive.keyFromEnvironment) else {
                guard at == nil, timeline == nil else {
                    throw BackupError.refused("--at and --timeline apply only to a continuous backup")
                }
                let directory = BackupDirectory(location)
                return try BackupVerification(directory: directory, say: Progress.say).run(directory.existingManifest())
            }
            return try await withDownloadDirectory { scratch in
                try await archive.verify(
                    in: scratch, at: at.flatMap { Timestamp(rfc3339: $0) }, timeline: timeline, say: Progress.say)
            }
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the bases of a continuous backup, and the period that each can restore.")
        @Argument(help: "A directory, or s3://bucket/path.") var location: String

        private func row(_ timeline: ArchiveTimeline, _ base: ArchiveBase) -> [String] {
            let verdict = base.check.map {
                $0.failure.map { "damaged: \($0)" } ?? "passed \(Timestamp(milliseconds: $0.time))"
            }
            return [
                "\(timeline.number)", "\(Timestamp(milliseconds: base.time))",
                "\(Timestamp(milliseconds: timeline.until))",
                "\(base.byteCount)", timeline.source, verdict ?? "not verified",
            ]
        }

        func run() async throws {
            let timelines = try await explained { () async throws -> [ArchiveTimeline] in
                let archive = try BackupArchive.open(location, key: BackupArchive.keyFromEnvironment)
                return try await archive?.contents { Progress.say("Warning: \($0)") } ?? []
            }
            if timelines.isEmpty { throw Failure(.refused, "\(location) has no continuous backup") }
            let rows = timelines.flatMap { timeline in timeline.bases.map { row(timeline, $0) } }
            Output.say(
                Table(titles: ["timeline", "from", "until", "bytes", "source", "verification"], rows: rows).text)
        }
    }
}
