import Testing

/// Code that reads requests, uploaded files and the responses of tenants' servers parses numbers with `ClientNumber`, which
/// demands a range, and that range doesn't end at the largest `Int`.
enum ParsedNumbers {
    private static let folders = [
        "Services/HTTPGateway", "Services/AdminAPI", "Services/Dashboard", "Services/PublicPages", "Services/Webhooks",
        "Core/Formats/HTTP", "Core/PageParts", "Core/Formats/ScoreRows", "Adapters/Importers/Files",
        "Ports/EventHistories", "Runtime/HTTPServing",
    ]
    /// Numbers that may have any size, because nothing calculates with them before they are clamped.
    private static let exceptions = ["integer(.fromRank, in:", "integer(.seed, in:", "value(of: .contentLength)"]

    static func problems(in repository: Repository) -> [String] {
        // Only an initializer that reads text can fail, so it shows in how its result is used.
        let parser =
            /(?:(?:\bguard|\bif|,) (?:let|var) \w+ = |(?:flat|compact)Map\(? ?\{ )(?:U?Int\d*|Double)\((?!\w+:)/
        let unwrapped = /\b(?:U?Int\d*|Double)\((?!\w+:)(?:[^()]|\([^()]*\))*\)(?: \?\?|\.map|\.flatMap| [!=]= nil|!)/
        let openRange = /in: [^,]*\.\.\. ?(?:Int)?\.max/
        var problems: [String] = []
        for (path, text) in folders.flatMap({ repository.files(in: "Sources/" + $0, ".swift") }) {
            var continuesList = false
            for (index, bytes) in text.utf8.split(separator: 10, omittingEmptySubsequences: false).enumerated() {
                let line = (continuesList ? ", " : "") + String(decoding: bytes.drop { $0 == 32 }, as: UTF8.self)
                continuesList = bytes.last == UInt8(ascii: ",")
                guard ["Int(", "Int8(", "16(", "32(", "64(", "Double(", ".max"].contains(where: line.mentions),
                    !(exceptions + ["radix: 16", ".random(in:"]).contains(where: line.mentions),
                    line.contains(parser) || line.contains(unwrapped) || line.contains(openRange)
                else { continue }
                problems.append("\(path):\(index + 1): read the number with ClientNumber, in a range that leaves room")
            }
        }
        return problems
    }
}

@Suite("Numbers from clients")
struct ClientNumberTests {
    @Test("Every number is parsed with a range")
    func sources() { #expect(ParsedNumbers.problems(in: .here) == []) }

    @Test(
        "Canary: parsers without a range are found, and conversions are not",
        arguments: [
            ("guard let number = Int(text) else { return }", 1),
            ("guard isReady,\n    let number = UInt32(text)\nelse { return }", 1),
            ("let version = form[name].flatMap { Int64($0) }", 1),
            ("let share = Double(text.dropFirst(2)) ?? 0", 1),
            ("try query.integer(.fromLine, in: 1...Int.max)", 1),
            ("let count = Int(slice.count)", 0),
            ("guard let units = Int(exactly: share) else { return }", 0),
            ("guard let number = ClientNumber.integer(text, in: 1...1000) else { return }", 0),
        ])
    func canary(text: String, count: Int) {
        #expect(ParsedNumbers.problems(in: Repository(["Sources/Services/Dashboard/A.swift": text])).count == count)
    }
}
