package import ShardModel

// Operations on whole sets. They are short, however many members there are.

// Operation 32, gives a plain sorted set another key and the next number:
//
//   varint  its number, varint the new one, run the new id
struct RenameOperation: LeaderboardOperation, Hashable, FieldCoded {
    var tag: OperationTag { .rename }
    let leaderboard: UInt32
    let newNumber: UInt32
    let id: String

    static let layout = Layout(Self.init, .varint(\.leaderboard), .varint(\.newNumber), .text(\.id))
}

/// How contents are made of other keys of the same project and shard:
///
///   u8      1 range: run id, varint first place, varint places; 2 value: run id;
///           3 combination: u8 operation, u8 aggregate, varint sources, and for each a run id and u64 the bits of its weight;
///           4 visible range: like 1; 5 whole combination: like 3
package enum Recipe: Hashable, Sendable {
    /// Of a sorted set.
    case range(of: String, Range<Int>)
    /// Of an adopted set without its hidden members.
    case visibleRange(of: String, Range<Int>)
    /// A whole string, hash or set.
    case value(of: String)
    /// Without the hidden members of adopted sets other than the target.
    case combination(SetAlgebra, of: [String])
    /// With all hidden members.
    case wholeCombination(SetAlgebra, of: [String])

    var sources: [String] {
        switch self {
        case .range(let id, _), .visibleRange(let id, _), .value(let id): [id]
        case .combination(_, let ids), .wholeCombination(_, let ids): ids
        }
    }
}

extension Recipe: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        switch self {
        case .range(let id, let places), .visibleRange(let id, let places):
            let tag: UInt8 = self == .range(of: id, places) ? 1 : 4
            writer.write(case: tag, .text(id), .count(places.lowerBound), .count(places.count))
        case .value(let id): writer.write(case: 2, .text(id))
        case .combination(let algebra, let ids), .wholeCombination(let algebra, let ids):
            let tag: UInt8 = if case .combination = self { 3 } else { 5 }
            writer.write(bytes: [tag, algebra.operation.rawValue, algebra.aggregate.rawValue])
            writer.writeCount(ids.count)
            for (index, id) in ids.enumerated() {
                writer.writeRun(id)
                writer.write((algebra.weights?[index] ?? 1).bitPattern)
            }
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case let kind where kind == 1 || kind == 4:
            let (id, first) = (try reader.readString(), try reader.readCount())
            let places = first..<first + (try reader.readCount())
            self = kind == 1 ? .range(of: id, places) : .visibleRange(of: id, places)
        case 2: self = .value(of: try reader.readString())
        case let kind where kind == 3 || kind == 5:
            guard let operation = SetAlgebra.Operation(rawValue: try reader.read()),
                let aggregate = SetAlgebra.Aggregate(rawValue: try reader.read())
            else { throw .invalid("combination") }
            var (ids, weights) = ([String](), [Double]())
            for _ in try reader.readIndices() {
                ids.append(try reader.readString())
                weights.append(Double(bitPattern: try reader.read()))
            }
            if ids.isEmpty { throw .invalid("combination of nothing") }
            let algebra = SetAlgebra(operation, aggregate: aggregate, weights: weights)
            self = kind == 3 ? .combination(algebra, of: ids) : .wholeCombination(algebra, of: ids)
        default: throw .invalid("recipe")
        }
    }
}

// Operation 33, fills an empty plain sorted set, or makes a value in a value store:
//
//   varint  the number of the set or value store, run the id of its key, the recipe
//   u64 × 2 the content hash of the set or value store afterwards
struct DeriveOperation: LeaderboardOperation, Hashable, FieldCoded {
    var tag: OperationTag { .derive }
    let leaderboard: UInt32
    let id: String
    let recipe: Recipe
    let content: ContentHash

    static let layout = Layout(Self.init, .varint(\.leaderboard), .text(\.id), .value(\.recipe), .value(\.content))
}

// Operation 34, removes neighbouring entries of a plain sorted set:
//
//   varint  its number, varint the first place in ascending order, varint places, varint entries afterwards
struct TrimOperation: LeaderboardOperation, Hashable {
    var tag: OperationTag { .trim }
    let leaderboard: UInt32
    let places: Range<Int>
    let countLeft: Int
}

extension TrimOperation: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeCount(places.lowerBound)
        writer.writeCount(places.count)
        writer.writeCount(countLeft)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        let first = try reader.readCount()
        places = first..<first + (try reader.readCount())
        countLeft = try reader.readCount()
    }
}
