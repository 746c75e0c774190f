internal import Leaderboards

/// The options of SET and GETEX, and those that the kin of SET stand for.
struct StringOptions {
    /// True for XX, false for NX.
    private(set) var needsKey: Bool?
    private(set) var returnsOld = false
    private var lifetime: Lifetime?
    private var time: Argument?
    private let command: CommandName

    private enum Lifetime: String, CaseIterable {
        case ex, px, exat, pxat, keepttl, persist

        var takesTime: Bool { self != .keepttl && self != .persist }
    }

    var keepsDeadline: Bool { lifetime == .keepttl }
    var persists: Bool { lifetime == .persist }

    init(_ name: CommandName, _ arguments: Arguments) throws(CommandError) {
        command = name
        switch name {
        case .setnx: needsKey = false
        case .getset: returnsOld = true
        case .setex, .psetex: (lifetime, time) = (name == .setex ? .ex : .px, arguments[2])
        default: try read(arguments, isSet: name == .set)
        }
    }

    /// An option may be repeated, but not contradicted.
    private mutating func read(_ arguments: Arguments, isSet: Bool) throws(CommandError) {
        var reader = ArgumentReader(arguments: arguments, position: isSet ? 3 : 2)
        let lifetimes = Lifetime.allCases.filter { $0 != (isSet ? .persist : .keepttl) }
        while !reader.isAtEnd {
            if isSet, needsKey != true, reader.take("nx") {
                needsKey = false
            } else if isSet, needsKey != false, reader.take("xx") {
                needsKey = true
            } else if isSet, reader.take("get") {
                returnsOld = true
            } else {
                let found = lifetimes.first { reader.take($0.rawValue, followedBy: $0.takesTime ? 1 : 0) }
                guard let found, lifetime ?? found == found else { throw .syntax }
                (lifetime, time) = (found, found.takesTime ? reader.next() : nil)
            }
        }
    }

    /// Nil if the options name none.
    func deadline(now: Timestamp) throws(CommandError) -> Timestamp? {
        guard let number = try time?.integer() else { return nil }
        let span = Int64(number).multipliedReportingOverflow(by: lifetime == .ex || lifetime == .exat ? 1000 : 1)
        let end = span.partialValue.addingReportingOverflow(lifetime == .ex || lifetime == .px ? now.milliseconds : 0)
        guard number > 0, !span.overflow, !end.overflow else { throw .invalidExpireTime(command) }
        return Timestamp(milliseconds: end.partialValue)
    }
}
