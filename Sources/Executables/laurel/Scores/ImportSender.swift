import Importers

/// Sends a prepared import in batches with idempotency keys. The node remembers each score that counted and none that it
/// refused, so a second run sends exactly the missing ones.
struct ImportSender {
    let prepared: PreparedImport
    let client: AdminClient

    private typealias Post = (_ batch: ImportBatch, _ part: Int) async throws -> Void

    func sendScores(key: String) async throws {
        try await send(prepared.scores) { batch, part in
            let clear = batch.clearName.map { "-" + $0 } ?? ""
            let response = try await client.post(
                batch.updates, to: "scores/update",
                headers: [
                    ("Idempotency-Key", "\(key)-\(part)-\(batch.places.lowerBound)\(clear)"),
                    ("Prefer", "laurel-brief"),
                ])
            try prepared.ledger.settle(batch, response)
        }
    }

    func sendNames() async throws {
        do {
            try await send(prepared.names) { batch, _ in
                try prepared.ledger.settleNames(batch, await client.post(batch.players, to: "players"))
            }
        } catch let failure as Failure {
            throw Failure(failure.code, "The scores are imported, but not all names: \(failure)")
        }
    }

    private func send(_ spool: LineSpool, _ post: Post) async throws {
        var progress = Progress()
        defer { progress.end() }
        for part in 0..<spool.partCount {
            for batch in try spool.batches(ofPart: part) { try await send(batch, of: part, post) }
            let percent = 100 * (part + 1) / spool.partCount
            guard spool.partCount > 5, part == 0 || percent > 100 * part / spool.partCount else { continue }
            let bar = String(repeating: "#", count: percent / 4) + String(repeating: "·", count: 25 - percent / 4)
            progress.show("\(bar) \(percent) %")
        }
    }

    /// Halves a batch until it fits the node's limits.
    private func send(_ batch: ImportBatch, of part: Int, _ post: Post) async throws {
        do {
            try await patiently(throughOutages: true) {
                do { try await post(batch, part) } catch let interruption as ImportLedger.Interruption {
                    throw Failure(.unavailable, Output.printable(interruption.reason))
                }
            }
        } catch let failure as Failure
            where batch.places.count > 1 && ["too_many", "body_too_large"].contains(failure.problemCode)
        {
            for half in batch.halves { try await send(half, of: part, post) }
        }
    }
}
