package import Leaderboards
package import StoragePorts

/// The next step of putting mirrors in the place of the region that they mirror.
///
/// A step follows from the state of the logs alone, whatever was done before and by whom. So an interrupted promotion
/// continues when it is asked for again, on any node.
package enum PromotionStep: Hashable, Sendable {
    /// Seal these origins: they take no more records, which fences all their writers.
    case seal([String])
    /// Wait until these mirrors have all records of their sealed origins.
    case catchUp([String])
    /// Write down what is lost, while the origins can still be asked.
    case note([String])
    /// An operator must cut the way to the old region's servers: while it exists, records appended here go there as
    /// well.
    case cut
    /// Let these mirrors take records themselves.
    case takeOver([String])
    case done

    /// Why no step may be taken.
    package struct Refusal: Error, Hashable, Sendable, CustomStringConvertible {
        package var description: String
    }

    /// - Parameter acceptsLoss: the operator guarantees that nothing takes records in the old region if that can't be
    ///   reached
    package static func next(
        after logs: [MirrorState], acceptsLoss: Bool
    ) throws(Refusal) -> PromotionStep {
        let left = logs.filter(\.isMirror)
        guard !left.isEmpty else { return .done }
        func names(_ holds: (MirrorState) -> Bool) -> [String] { left.filter(holds).map(\.name) }
        // Checked before anything is sealed, which can't be undone.
        let unfenced = names { $0.origin == nil && $0.note?.isFenced != true }
        guard unfenced.isEmpty || acceptsLoss else {
            throw Refusal(
                description:
                    "the origin of \(unfenced.joined(separator: ", ")) can't be reached, so it can't be fenced. If you know that all of the old region's NATS servers are stopped, and none will be restarted with its data, accept the loss of what their mirrors lack"
            )
        }
        let writable = names { $0.origin?.isSealed == false }
        if !writable.isEmpty { return .seal(writable) }
        let behind = names { mirror in mirror.origin.map { mirror.last < $0.last } ?? false }
        if !behind.isEmpty { return .catchUp(behind) }
        let unnoted = names { $0.note == nil || $0.origin != nil && $0.note?.isFenced != true }
        if !unnoted.isEmpty { return .note(unnoted) }
        if left.contains(where: { $0.origin != nil }) { return .cut }
        return .takeOver(left.map(\.name))
    }
}

extension MirrorState {
    /// The note to keep about it. Precondition: its origin can't be reached, or is sealed and has nothing more.
    package func note(at now: Timestamp) -> PromotionNote {
        PromotionNote(isFenced: origin != nil, last: last, lossWindow: origin != nil ? .zero : completeFor, at: now)
    }
}
