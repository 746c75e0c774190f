import Leaderboards
package import ShardModel

extension RestoreStep: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        switch self {
        case .listErasure(let user, let kind): writer.write(case: 1, .bytes(user), .value(kind))
        case .readErasures(let first): writer.write(case: 2, .count(first))
        case .lockErasures(let count, let end): writer.write(case: 3, .count(count), .time(end))
        case .unlockErasures(let end): writer.write(case: 4, .time(end))
        case .survey(let batch): writer.write(case: 5, .value(batch))
        case .readNotes(let deletedAt, let first): writer.write(case: 6, .optionalTime(deletedAt), .bytes(first))
        case .receive(let label, let offset, let bytes):
            writer.write(case: 7, .value(label), .count(offset), .bytes(bytes))
        case .commit(let commit): writer.write(case: 8, .value(commit))
        case .discard(let label): writer.write(case: 9, .value(label))
        case .stage(let page): writer.write(case: 10, .value(page))
        case .readLastErasures: writer.write(UInt8(11))
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 1: self = .listErasure(user: try reader.readArray(), kind: try reader.readValue())
        case 2: self = .readErasures(from: try reader.readCount())
        case 3: self = .lockErasures(count: try reader.readCount(), until: try reader.readTime())
        case 4: self = .unlockErasures(until: try reader.readTime())
        case 5: self = .survey(try reader.readValue())
        case 6: self = .readNotes(deletedAt: try reader.readOptionalTime(), from: try reader.readArray())
        case 7: self = .receive(try reader.readValue(), offset: try reader.readCount(), bytes: try reader.readArray())
        case 8: self = .commit(try reader.readValue())
        case 9: self = .discard(try ParcelLabel(from: &reader))
        case 10: self = .stage(try reader.readValue())
        case 11: self = .readLastErasures
        default: throw .invalid("step of a restore")
        }
    }
}

extension RestoreBatch: FieldCoded {
    package static let layout = Layout(Self.init, .value(\.keys), .flag(\.isDefined), .time(\.moment))
        .checking("keys of a batch") { batch in
            let (keys, limit) = (batch.keys, batch.isDefined ? 1 : countMax)
            return (1...limit).contains(keys.count) && Set(keys).count == keys.count
                && keys.allSatisfy(\.mayBeRestored)
        }
}

extension RestoreSurvey: FieldCoded {
    package static let layout = Layout(Self.init, .value(\.existing)).then(
        .optional(\.commitments), .list(\.projectBans, of: .bytes(\.self)))
}

extension RestoreCommit: FieldCoded {
    package static let layout = Layout(
        Self.init, .value(\.label), .value(\.batch), .flag(\.replaces), .fixed(\.fingerprint), .count(\.erasureCount)
    ).then(.time(\.deadline))
}

extension RestoreOutcome: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        switch self {
        case .done(let restored): writer.write(case: 1, .value(restored))
        case .newErasures: writer.write(case: 2)
        case .newCommitments: writer.write(case: 3)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 1: self = .done(restored: try reader.readValue())
        case 2: self = .newErasures
        case 3: self = .newCommitments
        default: throw .invalid("outcome of a restore")
        }
    }
}

extension LeaderboardKey {
    /// Whether a batch of a partial restore can have a key with this id.
    var mayBeRestored: Bool { kind.mayBeClientKey || [.always, .intoOtherProject].contains(kind.policy.restored) }
}
