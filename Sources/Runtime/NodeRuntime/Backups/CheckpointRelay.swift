internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

/// Passes on another node's checkpoint of a shard, piece by piece as it arrives.
///
/// Nothing is stored, since this node may have nothing to do with the shard. Nor is it verified, which the receiver
/// does. But its last record is compared with the log, and its manifest comes last: pieces without one aren't a
/// checkpoint.
struct CheckpointRelay {
    let environment: ShardEnvironment
    let exchange: CheckpointExchange
    let id: ShardID

    private static let attemptsMax = 8

    /// False if no other node has a checkpoint that fits the log. Pieces of failed attempts may have been sent.
    func send(_ body: (CheckpointKey, [UInt8]) async throws -> Void) async throws -> Bool {
        var failed: Set<CheckpointOffer> = []
        while failed.count < Self.attemptsMax, let offer = try await next(without: failed) {
            do {
                try await pass(offer, body)
                return true
            } catch let error as CheckpointTransferError {
                environment.logger.warning("\(offer.name) could not be fetched for a backup of shard \(id): \(error)")
                failed.insert(offer)
            }
        }
        return false
    }

    /// Asks again for each attempt: during a slow transfer the node may have replaced the checkpoint by a newer one.
    private func next(without failed: Set<CheckpointOffer>) async throws -> CheckpointOffer? {
        guard let end = try await environment.ownership?.log(of: id).tail(of: id) else { return nil }
        let recovery = ShardRecovery(environment: environment)
        for offer in try await exchange.offers(of: id, reaching: 1) where !failed.contains(offer) {
            if try await recovery.fit(offer.checkpoint.record, of: id, before: end) == .fits { return offer }
        }
        return nil
    }

    private func pass(_ offer: CheckpointOffer, _ body: (CheckpointKey, [UInt8]) async throws -> Void) async throws {
        var assembly = PieceAssembly(of: id)
        while !assembly.isComplete {
            let chunk = try await exchange.chunk(of: offer, shard: id, at: assembly.place)
            for (piece, bytes) in try assembly.take(chunk) {
                if let piece {
                    try await body(CheckpointKey(piece, of: id), bytes)
                    continue
                }
                let manifest = try? bytes.withUnsafeBytes { try ShardManifest($0) }
                guard manifest.map({ ShardPoint($0) }) == offer.checkpoint.record else {
                    throw CheckpointTransferError.damaged("it reflects another record")
                }
                try await body(CheckpointKey(manifest: offer.checkpoint.generation, of: id), bytes)
            }
        }
    }
}
