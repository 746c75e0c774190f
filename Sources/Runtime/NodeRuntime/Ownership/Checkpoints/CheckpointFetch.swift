internal import Leaderboards
internal import Logging
internal import NIOPosix
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

/// Fetches a checkpoint that fits the log from another node, and makes it this node's own. A mirror fetches from a node
/// of its origin.
///
/// A checkpoint that contradicts the log, is damaged or loses its node is abandoned and leaves nothing behind. Then the
/// next node is asked.
extension ShardRecovery {
    private static let offerCountMax = 8

    /// True if there is a checkpoint now that reflects record `number` or a later one.
    func fetch(_ id: ShardID, reaching number: UInt64, before end: LogTail) async throws(RecoveryError) -> Bool {
        guard exchange.beginFetch() else { throw .busy }
        defer { exchange.endFetch() }
        var isAhead = false
        for offer in try await offers(of: id, reaching: number).prefix(Self.offerCountMax) {
            let (name, checkpoint) = (offer.name, offer.checkpoint)
            // The records that it reflects are still on their way to the mirror.
            if exchange.isMirror, checkpoint.record.number > end.number {
                isAhead = true
                continue
            }
            switch try await fit(checkpoint.record, of: id, before: end) {
            case .tooOld: continue
            case .contradicts(let reason):
                environment.logger.error("rejected \(name) for shard \(id): \(reason)")
                continue
            case .fits: break
            }
            do throws(CheckpointTransferError) {
                let (generation, byteCount) = try await copy(offer, of: id)
                environment.logger.info("fetched \(name) for shard \(id) (\(byteCount) bytes)")
                exchange.shelf.noteVerified(
                    id,
                    HeldCheckpoint(
                        generation: generation, record: checkpoint.record, byteCount: byteCount, isVerified: true))
                return true
            } catch {
                if error == .busy { throw .busy }
                environment.logger.warning("\(name) could not be fetched for shard \(id): \(error)")
            }
        }
        if isAhead { throw .early(id) }
        return false
    }

    private func offers(of id: ShardID, reaching number: UInt64) async throws(RecoveryError) -> [CheckpointOffer] {
        do throws(ServiceError) {
            return try await exchange.offers(of: id, reaching: number)
        } catch {
            if case .overloaded = error { throw .busy }
            throw .unreachable(id, "its origin can't be asked for a checkpoint: \(error)")
        }
    }

    private func copy(_ offer: CheckpointOffer, of id: ShardID) async throws(CheckpointTransferError) -> (
        generation: UInt64, byteCount: Int
    ) {
        let threads = environment.threads
        let stopping = CheckpointTransferError.store(.failed(ServiceError.stoppingReason))
        let copy = try await threads.run(or: stopping) { () throws(CheckpointTransferError) in
            try CheckpointCopy(of: id, into: environment.store, settings: environment.configuration.shard)
        }
        do throws(CheckpointTransferError) {
            while !copy.isComplete {
                let chunk = try await exchange.chunk(of: offer, shard: id, at: copy.place)
                try await threads.run(or: stopping) { () throws(CheckpointTransferError) in try copy.take(chunk) }
            }
            guard copy.record == offer.checkpoint.record else { throw .damaged("it reflects another record") }
            let generation = try await threads.run(or: stopping) { () throws(CheckpointTransferError) in
                exchange.shelf.forget(id, copy.generation)
                return try copy.finish()
            }
            return (generation, copy.byteCount)
        } catch {
            try? await threads.runIfActive { copy.discard() }
            throw error
        }
    }
}
