import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

/// Links in all four lists, and a friend code.
struct FollowSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .removes, selfErasure: .removes, purge: .removes,
            export: .shows { !$0.following.isEmpty }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            try project.change(project.directory) { shard, record in
                let code = InvitationCode(random: UInt64(user[0]))
                _ = try shard.follows.offer(code, of: user, in: project.name, into: &record)
                _ = try shard.follows.redeem(code, for: [1], in: project.name, into: &record)
                try shard.follows.add(.user([2]), to: .blocked, of: user, in: project.name, into: &record)
                try shard.follows.add(.user(user), to: .blocked, of: [3], in: project.name, into: &record)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let follows = try project.shard(of: project.directory).follows
        let others = ContactList.allCases.flatMap { follows.contacts($0, of: user, in: project.name) }.map(\.user)
        let code = follows.friendCode(of: user, in: project.name)?.code.text
        return others.isEmpty ? code : "\(others) \(code ?? "")"
    }
}

/// The first player owns it.
struct CircleSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .removes, selfErasure: .removes, purge: .removes,
            export: .shows { !$0.circles.isEmpty }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.change(project.directory) { shard, record in
            let id = try shard.circles.create(
                CircleID(random: 1), named: "Office", code: InvitationCode(random: 2), owner: TestProject.ann,
                in: project.name, into: &record)
            for user in TestProject.players { try shard.circles.add(user, to: id, in: project.name, into: &record) }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.directory).circles.all(of: user, in: project.name, viewer: nil).first?.code.text
    }
}

extension Follows: SampledComponent {
    static var samples: [any StateSample] { [FollowSample()] }
}

extension Circles: SampledComponent {
    static var samples: [any StateSample] { [CircleSample()] }
}

@Suite("Following is packed, and removed in steps")
struct FollowTests {
    @Test("A packed list behaves like a set")
    func packing() {
        var (notes, model) = (Notes(), Set<UInt32>())
        let list = PackedList(.followers, of: 7)
        for round in 0..<UInt32(60) {
            let numbers = Set(
                (0..<10 * round).map { (index: UInt32) in (index * round % 1999) &* 0x9E37_79B1 } + [.max])
            list.set(numbers.sorted(), present: round % 3 > 0, in: &notes)
            if round % 3 > 0 { model.formUnion(numbers) } else { model.subtract(numbers) }
            #expect(list.numbers(in: notes) == model.sorted())
        }
        list.set(model.sorted(), present: false, in: &notes)
        #expect(notes.isEmpty)
    }

    @Test("An erased player leaves all lists at once, and due work frees everything")
    func erasure() throws {
        let project = try TestProject("p", in: TestCluster())
        for fan in 0..<700 {
            try project.change(project.directory) {
                try $0.follows.add(.user([1]), to: .following, of: Array("\(fan)".utf8), in: project.name, into: &$1)
            }
        }
        try project.change(project.directory) {
            $0.eraseProfile(of: [1], in: project.name, keepsResets: false, into: &$1)
        }
        let shard = try project.shard(of: project.directory)
        #expect(shard.follows.followed(by: Array("699".utf8), in: project.name).count == 1)
        for _ in 0..<2 {
            #expect(shard.hasDueWork(at: project.now))
            _ = try project.change(project.directory) { $0.doDueWork(into: &$1) }
        }
        #expect(shard.follows.graph(of: project.name)?.notes.firstKey(from: FollowNote.number.prefix) == nil)
    }

    @Test("The operation keeps its bytes")
    func layout() {
        let operation = ContactsOperation(leaderboard: 1, list: .blocked, owner: 3, added: [4, 128], removed: [])
        #expect(operation.encoded == [1, 0, 0, 0, 2, 3, 2, 4, 128, 1, 0])
    }
}
