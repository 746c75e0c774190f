internal import Admission
internal import ShardModel

/// A node's reports to one coordinator:
///
///   u64     the node
///   varint  how many, then for each:
///     u64, u64  identity
///     varint    wanted
///     u8 0      a rate: varint requests, seconds and burst, i32 used, varint debt in nanoseconds, u64 its ledger
///     u8 1      slots: varint maximum and held
///   u16     for each, its owner; only from log revision 3
struct LimitReports: ByteCoded, Hashable {
    static let countMax = 1024

    var node: UInt64
    var reports: [LimitReport]
    var hasOwners = false

    func write(to writer: inout ByteWriter) {
        writer.write(node)
        writer.write(amount: reports.count)
        for report in reports {
            writer.write(report.identity.high)
            writer.write(report.identity.low)
            writer.write(amount: report.wanted)
            switch report.usage {
            case .rate(let limit, let used, let known):
                writer.write(UInt8(0))
                writer.write(amount: limit.requests)
                writer.write(amount: Int(limit.period.components.seconds))
                writer.write(amount: limit.burst)
                writer.write(Int32(clamping: used))
                writer.write(debt: known)
            case .slots(let max, let held):
                writer.write(UInt8(1))
                writer.write(amount: max)
                writer.write(amount: held)
            }
        }
        for report in reports where hasOwners { writer.write(report.identity.owner) }
    }
}

extension LimitReports {
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(node: try reader.read(UInt64.self), reports: [])
        for _ in 0..<(try reader.readCount(atMost: Self.countMax)) {
            let identity = RateIdentity(high: try reader.read(UInt64.self), low: try reader.read(UInt64.self))
            let wanted = try reader.readAmount()
            reports.append(LimitReport(identity, try reader.readUsage(), wanted: wanted))
        }
        hasOwners = !reader.isAtEnd
        for index in reports.indices where hasOwners { reports[index].identity.owner = try reader.read(UInt16.self) }
    }
}

/// The response, in the order of the reports:
///
///   varint  how many, then for each: varint count, credit and debt in nanoseconds, u64 its ledger
struct LimitGrants: ByteCoded, Hashable {
    var grants: [LimitGrant]

    func write(to writer: inout ByteWriter) {
        writer.write(amount: grants.count)
        for grant in grants {
            writer.write(amount: grant.count)
            writer.write(amount: grant.credit)
            writer.write(debt: grant.debt)
        }
    }
}

extension LimitGrants {
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(grants: [])
        for _ in 0..<(try reader.readCount(atMost: LimitReports.countMax)) {
            grants.append(
                try LimitGrant(count: reader.readAmount(), credit: reader.readAmount(), debt: reader.readDebt()))
        }
    }
}

extension ByteWriter {
    fileprivate mutating func write(amount: Int) { writeVarint(UInt64(UInt32(clamping: amount))) }

    fileprivate mutating func write(debt: RateDebt) {
        writeVarint(debt.nanoseconds)
        write(debt.ledger)
    }
}

// The bounds keep sums from overflowing.
extension ByteReader {
    fileprivate mutating func readAmount() throws(Problem) -> Int { Int(UInt32(clamping: try readVarint())) }

    fileprivate mutating func readDebt() throws(Problem) -> RateDebt {
        RateDebt(nanoseconds: min(try readVarint(), 1 << 56), ledger: try read(UInt64.self))
    }

    fileprivate mutating func readUsage() throws(Problem) -> LimitReport.Usage {
        switch try read(UInt8.self) {
        case 0:
            let (requests, seconds, burst) = try (readAmount(), readAmount(), readAmount())
            guard let limit = try? RateLimit(requests: requests, per: .seconds(seconds), burst: burst) else {
                throw .invalid("rate")
            }
            return .rate(limit, used: Int(try read(Int32.self)), known: try readDebt())
        case 1: return .slots(max: try readAmount(), held: try readAmount())
        default: throw .invalid("kind of limit")
        }
    }
}
