import Foundation
import RedisProtocol

/// Some entries of one key.
struct Page {
    let key: Bytes
    let type: KeyType
    let entries: [KeyType.Entry]

    var selection: Selection { Selection(key: key, type: type, names: entries.map(\.name)) }
}

/// Some members or fields of one key.
struct Selection {
    let key: Bytes
    let type: KeyType
    let names: Words
}

var unixMilliseconds: Int64 { Int64(Date().timeIntervalSince1970 * 1000) }

// Reads of many keys per round trip. A key that is deleted or changes its type meanwhile reads as empty.
extension RedisDatabase {
    /// How many keys callers pass at once.
    static let batchSize = 100

    func headers(of keys: Words) throws -> [KeyHeader] {
        let exact = try askIfAvailable(each: keys.map { words("PEXPIRETIME") + [$0] })
        let times = try exact ?? ask(each: keys.map { words("PTTL") + [$0] })
        let origin = exact == nil ? unixMilliseconds : 0
        let types = try ask(each: keys.map { words("TYPE") + [$0] })
        let sets = isLaurel ? keys.indices.filter { types[$0].text == "zset" } : []
        let counts = sets.isEmpty ? [] : try ask(each: sets.map { words("ZCARD") + [keys[$0]] })
        let off = Set(zip(sets, counts).filter { $1.errorText?.contains("(rankings_off)") == true }.map(\.0))
        return try keys.indices.map { index in
            if let denial = types[index].errorText, denial.hasPrefix("NOPERM") {
                throw RedisProblem(
                    "'\(keys[index].text)' can't be read at \(entry.name). Allow it, or leave it out with --match: \(denial)"
                )
            }
            guard let type = types[index].text else { throw entry.unexpected(types[index]) }
            guard let time = times[index].number else { throw entry.unexpected(times[index]) }
            // -2: the key didn't exist yet, so its deadline is unknown.
            return KeyHeader(
                key: keys[index], typeName: time == -2 ? "none" : type,
                deadline: time < 0 ? nil : origin + min(time, .max - origin), isDeadlineEstimated: exact == nil,
                isOff: off.contains(index))
        }
    }

    /// Calls `take` with the next page of each key until all are read. An entry may come twice.
    func scan(_ headers: [KeyHeader], _ take: ([Page]) throws -> Void) throws {
        var open = headers.compactMap { header in header.type.map { (key: header.key, type: $0, cursor: "0") } }
        while !open.isEmpty {
            let (asked, count) = (open, String(max(100, 2000 / open.count)))
            let reads = asked.map {
                words($0.type.commands.scan) + [$0.key] + ($0.type == .string ? [] : words($0.cursor, "COUNT", count))
            }
            open = []
            var pages: [Page] = []
            for (one, reply) in zip(asked, try read(reads)) {
                let (cursor, items) = reply.scanned ?? ("0", reply.bytes.map { [$0] } ?? [])
                if cursor != "0" { open.append((one.key, one.type, cursor)) }
                pages.append(Page(key: one.key, type: one.type, entries: one.type.entries(in: items)))
            }
            try take(pages)
        }
    }

    /// For each selection, the value of each name, or nil where it is missing.
    func values(of selections: [Selection]) throws -> [[Bytes?]] {
        let reads = selections.map { one in
            commands(one.type.commands.lookUp, one.key, arguments: one.names.map { one.type == .string ? [] : [$0] })
        }
        var replies = try read(reads.flatMap { $0 })[...]
        return reads.map { commands in
            commands.flatMap { command -> [Bytes?] in
                let values = replies.removeFirst().elements ?? Array(repeating: .null, count: command.count - 2)
                return values.map { $0.number == 1 ? [] : $0.bytes }
            }
        }
    }

    /// The hashes with a field that expires on its own (Redis 7.4, Valkey 9).
    func keysWithExpiringFields(in pages: [Page]) throws -> Words {
        let hashes = pages.filter { !isLaurel && $0.type == .hash && !$0.entries.isEmpty }
        let reads = hashes.map { page -> Words in
            words("HPTTL") + [page.key] + words("FIELDS", String(page.entries.count)) + page.selection.names
        }
        return zip(hashes, try askIfAvailable(each: reads) ?? []).compactMap { page, reply in
            (reply.elements ?? []).contains { ($0.number ?? -1) >= 0 } ? page.key : nil
        }
    }

    /// Throws at any error but WRONGTYPE.
    func read(_ commands: [Words]) throws -> [Reply] {
        let replies = try ask(each: commands)
        if let failed = replies.first(where: { $0.errorText?.hasPrefix("WRONGTYPE") == false }) {
            throw entry.unexpected(failed)
        }
        return replies
    }
}
