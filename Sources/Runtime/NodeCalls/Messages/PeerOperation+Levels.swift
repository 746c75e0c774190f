internal import ShardModel

extension PeerOperation {
    /// An encoded answer without outcomes on levels, which a region on 0.2.0 can't read.
    package func removingLevels(from answer: [UInt8]) -> [UInt8] {
        func edited<Value: PeerMessage>(_ type: Value.Type, _ edit: (Value) -> Value) -> [UInt8] {
            guard let decoded = try? PeerAnswer<Value>.decode(answer) else { return answer }
            return PeerAnswer(decoded.result.map(edit)).encoded
        }
        switch self {
        case .submit:
            return edited(PeerList<SubmissionAnswer>.self) { list in
                PeerList(list.elements.map { SubmissionAnswer($0.outcome.map(\.withoutLevels), at: $0.position) })
            }
        case ReceiptQuestion.operation: return edited(Positioned<SubmissionOutcome>.self) { $0.map(\.withoutLevels) }
        case TransactionStep.operation:
            return edited(Positioned<[SubmissionOutcome]>.self) { $0.map { $0.map(\.withoutLevels) } }
        default: return answer
        }
    }
}

extension SubmissionOutcome {
    fileprivate var withoutLevels: SubmissionOutcome {
        var outcome = self
        outcome.levels = []
        return outcome
    }
}
