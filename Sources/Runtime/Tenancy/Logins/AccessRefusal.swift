package import Leaderboards
internal import Synchronization

/// A recently refused origin, or a reason for which tokens were refused. It never contains a token or a subject.
package struct AccessRefusal: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        case origin, token
    }

    package var kind: Kind
    /// The origin, or the reason. Clients control parts of it.
    package var text: String
    package var count: Int
    package var lastAt: Timestamp

    /// For each kind, so that one can't crowd out the other.
    package static let countMax = 20

    package init(kind: Kind, text: String, count: Int, lastAt: Timestamp) {
        self.kind = kind
        self.text = text
        self.count = count
        self.lastAt = lastAt
    }

    /// Adds up equal refusals, and keeps the latest of each kind, newest first.
    package static func merge(_ refusals: [AccessRefusal]) -> [AccessRefusal] {
        var merged: [AccessRefusal] = []
        for refusal in refusals.reversed().sorted(by: { $0.lastAt < $1.lastAt }) { refusal.add(to: &merged) }
        return merged
    }

    fileprivate func add(to list: inout [AccessRefusal]) {
        var sum = self
        if let index = list.firstIndex(where: { $0.kind == kind && $0.text == text }) {
            sum.count += list.remove(at: index).count
        } else if list.count(where: { $0.kind == kind }) >= Self.countMax,
            let oldest = list.lastIndex(where: { $0.kind == kind })
        {
            list.remove(at: oldest)
        }
        list.insert(sum, at: 0)
    }

    /// Quotes the start of an untrusted value in printable ASCII.
    static func excerpt(_ value: String?) -> String {
        guard let value else { return "none" }
        let bytes = value.utf8.prefix(200).map { byte -> UInt8 in byte >= 0x20 && byte < 0x7F ? byte : 0x3F }
        return "\"\(String(decoding: bytes, as: UTF8.self))\""
    }
}

/// The refusals of the last day on this node. They are in memory only, so that bad requests cause no writes.
final class RefusalLog: Sendable {
    private let list = Mutex<[AccessRefusal]>([])

    func note(_ kind: AccessRefusal.Kind, _ text: String, at now: Timestamp) {
        list.withLock { AccessRefusal(kind: kind, text: text, count: 1, lastAt: now).add(to: &$0) }
    }

    func recent(at now: Timestamp) -> [AccessRefusal] {
        list.withLock { $0 }.filter { now.milliseconds - $0.lastAt.milliseconds < 86_400_000 }
    }
}
