internal import Leaderboards
import ShardModel

/// What a logged operation changes, as far as its first fields tell.
struct OperationSubject {
    enum Scope {
        /// It only makes an event, or counts usage.
        case nothing
        case shard
        case project(String)
        case key(LeaderboardKey)
        case leaderboard
        /// A leaderboard, and other keys of its project.
        case ids([String])
        /// Whatever a parcel contains.
        case parcel
    }

    private(set) var scope = Scope.leaderboard
    /// The leaderboards that it names.
    private(set) var numbers: [UInt32] = []
    /// Whether their numbers may stand for other keys or definitions afterwards.
    private(set) var redefines = false

    /// - Parameter bytes: an operation with its tag
    init(_ bytes: UnsafeRawBufferPointer) throws {
        var reader = ByteReader(bytes)
        guard let tag = OperationTag(rawValue: try reader.read()) else { throw ReplayError.unknownOperation(bytes[0]) }
        func varint() throws -> UInt32 { UInt32(truncatingIfNeeded: try reader.readVarint()) }
        switch tag {
        case .submit, .submitByTime, .submitLate, .setEntry, .adoptedEntry, .removeEntry, .withdraw, .mark, .trim,
            .changeValue, .setDeadline, .orderByTime, .openSeason, .openBackfill, .closeSeason, .sealSeason,
            .sealBackfill, .sealWithIdentity, .endSeason, .dropSeason, .dropSnapshot, .setEntries, .receipt:
            numbers = [try varint()]
        case .note, .claim, .membership, .reviewRules, .review, .hiding, .settle, .upgradeClaim, .rewrite, .strike,
            .settleLevel, .contacts, .postponeExpiry, .attach, .unmark, .freeValues, .cleanUp, .run, .dropRuns,
            .unchangedRun, .detach, .moveAttachment, .conclude, .clearedEntries:
            numbers = [try reader.read()]
        case .redefine, .reschedule, .deleteLeaderboard: (numbers, redefines) = ([try varint()], true)
        case .draft, .trash: (numbers, redefines) = ([try reader.read()], true)
        case .exchange: (numbers, redefines) = ([try varint(), try varint()], true)
        case .define: (numbers, scope, redefines) = ([try varint()], .key(try reader.readKey()), true)
        case .rename:
            let rename = try RenameOperation(from: &reader)
            (numbers, scope, redefines) = ([rename.leaderboard, rename.newNumber], .ids([rename.id]), true)
        case .derive:
            let derive = try DeriveOperation(from: &reader)
            (numbers, scope) = ([derive.leaderboard], .ids(derive.recipe.sources))
        case .user: scope = .project(try reader.readString())
        case .advanceUpload: scope = .project(UploadTable.project(of: try reader.readString()))
        case .adoption:
            switch try AdoptionOperation(from: &reader) {
            case .adopt(let project, _), .release(let project, _), .purge(let project): scope = .project(project)
            case .moderate(let key, _), .forget(let key), .inherit(let key, _), .prune(let key),
                .disinherit(let key, _):
                scope = .key(key)
            }
        case .formerLeader: scope = .nothing
        case .requestArchive: scope = .shard
        case .move, .restore: scope = .parcel
        case .reportUsage, .dropKeyAccount, .leader, .setEvent, .feedBarrier, .cause, .tie: scope = .nothing
        }
    }
}
