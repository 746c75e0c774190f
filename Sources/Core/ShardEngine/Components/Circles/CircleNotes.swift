import Leaderboards
import ShardModel

/// The keys of the player directory's notes about circles. Members are numbered as they join.
///
///     0xCC circle             a `StoredCircle`
///     0xCD circle number      a `StoredPlayer`
///     0xCE ID circle          the member's `PlayerNumber`; the ID is a run
///     0xCF code               the `CircleID`
///
/// Invariant: a circle's owner is one of its members.
enum CircleNote {
    static let circles: [UInt8] = [0xCC]

    static func circle(_ id: CircleID) -> [UInt8] { circles + id.encoded }
    static func members(of id: CircleID) -> [UInt8] { [0xCD] + id.encoded }
    static func member(_ number: UInt32, of id: CircleID) -> [UInt8] { members(of: id) + PlayerNumber(number).encoded }
    static func membership(of user: [UInt8], in id: CircleID) -> [UInt8] { memberships(of: user) + id.encoded }
    static func code(_ code: InvitationCode) -> [UInt8] { [0xCF] + code.encoded }

    static func memberships(of user: [UInt8]) -> [UInt8] {
        var writer = ByteWriter()
        writer.write(0xCE as UInt8)
        writer.writeRun(user)
        return writer.bytes
    }
}

struct StoredCircle: FieldCoded {
    let id: CircleID
    var name: String
    var code: InvitationCode
    let createdAt: Timestamp
    var owner: UInt32
    var nextNumber: UInt32

    var note: DirectoryNote { DirectoryNote(CircleNote.circle(id), encoded) }
    var codeNote: DirectoryNote { DirectoryNote(CircleNote.code(code), id.encoded) }

    func additions(_ member: Contact) -> [DirectoryNote] {
        [
            DirectoryNote(CircleNote.member(member.number, of: id), StoredPlayer.bytes(of: member.user)),
            DirectoryNote(CircleNote.membership(of: member.user, in: id), PlayerNumber(member.number).encoded),
        ]
    }

    func removals(_ member: Contact) -> [DirectoryNote] {
        [CircleNote.member(member.number, of: id), CircleNote.membership(of: member.user, in: id)].map {
            DirectoryNote($0, nil)
        }
    }

    func deletion(with members: [Contact]) -> [DirectoryNote] {
        members.flatMap(removals) + [note, codeNote].map { DirectoryNote($0.key, nil) }
    }

    static let layout = Layout(
        Self.init, .value(\.id), .text(\.name), .value(\.code), .time(\.createdAt), .varint(\.owner),
        .varint(\.nextNumber))
}
