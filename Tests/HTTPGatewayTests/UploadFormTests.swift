import Formats
import HTTPTypes
import Leaderboards
import NIOCore
import ShardModel
import TestSupport
import Testing

@testable import HTTPGateway

/// Uploads as editors, spreadsheets and other tools save them.
@Suite struct UploadFormTests {
    private static let lines = [
        #"{"leaderboard":"a","user":"José 😀","score":18.5}"#,
        #"{"leaderboard":"a","user":"x\"}],[{","score":2,"metadata":{"b":[1,{"c":"]"}]}}"#,
        #"{"leaderboard":"a","user":"bob","score":3}"#,
    ]
    private static let text = lines.joined(separator: "\n")

    private static func utf16(_ text: String, bigEndian: Bool) -> [UInt8] {
        text.utf16.flatMap { unit in
            let bytes = [UInt8(unit >> 8), UInt8(truncatingIfNeeded: unit)]
            return bigEndian ? bytes : bytes.reversed()
        }
    }

    private static let savedForms: [(String, [UInt8])] = [
        ("a byte order mark", Array("\u{FEFF}\(text)".utf8)),
        ("UTF-16, little end first", utf16("\u{FEFF}\(text)", bigEndian: false)),
        ("UTF-16, big end first", utf16("\u{FEFF}\(text)", bigEndian: true)),
        ("UTF-16 without a mark", utf16(text, bigEndian: false)),
        ("Windows' line ends", Array(lines.joined(separator: "\r\n").utf8)),
        ("Windows' line ends, converted twice", Array(lines.joined(separator: "\r\r\n").utf8)),
        ("old Macs' line ends", Array((lines.joined(separator: "\r") + "\r").utf8)),
        ("record separators", Array(lines.map { "\u{1E}\($0)\n" }.joined().utf8)),
        ("record separators alone", Array(lines.map { "\u{1E}\($0)" }.joined().utf8)),
        ("an array", Array("[\(lines.joined(separator: ","))]".utf8)),
        ("an array in lines", Array("\n [\r\n  \(lines.joined(separator: " ,\r\n  "))\r\n]\r\n\n".utf8)),
        ("an array with a comma too many", Array("[\(lines.joined(separator: ",")),]".utf8)),
        ("two arrays", Array("[\(lines[0])]\n[\(lines[1]),\(lines[2])]".utf8)),
        (
            "objects on many lines",
            Array(lines.map { $0.replacing("{\"leader", with: "{\n  \"leader") + "\n" }.joined().utf8)
        ),
    ]

    /// Lines with their users, and those that are wrong.
    private func read(_ chunks: [[UInt8]], partLineCountMax: Int = 2) -> [String] {
        var reader = UploadReader(lineByteCountMax: 1000, partLineCountMax: partLineCountMax)
        var found: [String] = []
        var part = UploadPart()
        func take() {
            found += part.batch.submissions.map { "\($0.line) \(part.batch.string($0.user)) \($0.score.value(0))" }
            found += part.errors.map { "\($0.line) \($0.problem.code)" }
            part = UploadPart()
        }
        for chunk in chunks {
            reader.append(ByteBuffer(bytes: chunk))
            while reader.read(into: &part) { take() }
        }
        reader.finish(&part)
        take()
        return found
    }

    @Test("However an upload was saved and cut into chunks, the same scores are read", arguments: savedForms)
    func forms(name: String, bytes: [UInt8]) {
        let expected = read([Array(Self.text.utf8)])
        #expect(expected.count == 3)
        #expect(read([bytes]) == expected)
        #expect(read(bytes.map { [$0] }) == expected)
        var generator = SplitMix64(seed: 7)
        for _ in 0..<20 {
            var rest = bytes[...]
            var chunks: [[UInt8]] = []
            while !rest.isEmpty {
                chunks.append(Array(rest.prefix(Int.random(in: 1...60, using: &generator))))
                rest = rest.dropFirst(chunks.last!.count)
            }
            #expect(read(chunks) == expected)
        }
    }

    @Test("The elements of an array count as lines, and each has its own result")
    func array() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let good = #"{"leaderboard":"a","user":"ann","score":1}"#
            let answer = try await client.upload("[\n\(good),\n5,\n{\"leaderboard\":\"a\"},\n\(good)\n]\n")
            #expect(answer.body.hasPrefix(#"{"accepted":2,"unchanged":0,"rejected":2,"#))
            #expect(answer.body.contains(#""lines":4,"errors":[{"line":2,"code":"wrong_type""#))
            #expect(answer.body.contains(#"{"line":3,"code":"missing_field""#))
            let cut = try await client.upload("[\(good),\(good)")
            #expect(cut.body.hasPrefix(#"{"accepted":2,"unchanged":0,"rejected":1,"#))
            #expect(cut.body.contains("The array has no end"))
            #expect(try await client.upload("[]").body.contains(#""rejected":0,"skipped":0,"position":"0","lines":0,"#))
        }
    }

    @Test("An array of any length takes no more memory than lines: an element over the limit is discarded")
    func longElement() {
        let long = #"{"leaderboard":"a","user":"\#(String(repeating: "x", count: 5000))","score":1}"#
        let good = #"{"leaderboard":"a","user":"ann","score":1}"#
        let bytes = Array("[\(long),\(good),\(long)]".utf8)
        let expected = ["2 ann integer(1)", "1 lineTooLong", "3 lineTooLong"]
        #expect(read([bytes], partLineCountMax: 9) == expected)
        #expect(read(bytes.map { [$0] }, partLineCountMax: 9) == expected)
    }

    @Test(
        "The error for an unreadable line names the cause, the place and the cure",
        arguments: [
            (
                Array(#"{"leaderboard":"a","user":"Jos"#.utf8) + [0xE9] + Array(#"","score":1}"#.utf8),
                "The text is not UTF-8 at byte 31 (0xE9, after 'Jos'). If it was saved in a code page such as Windows-1252, save it as UTF-8."
            ),
            (Array("leaderboard,user,score\na,ann,5\n".utf8), "'leaderboard,user,score' looks like CSV"),
            (
                Array(#"{"leaderboard":"a","user":"b","score":"1,5"}"#.utf8),
                "'1,5' isn't a number. Write a point before the fraction"
            ),
        ] as [([UInt8], String)])
    func messages(bytes: [UInt8], message: String) async throws {
        let answer = try await Gateway().run { client in
            try await client.send(.post, "/v1/scores/bulk", bytes, headers: [.contentType: "application/x-ndjson"])
        }
        #expect(answer.body.contains(#"{"line":1,"#))
        #expect(answer.body.contains(message), "\(answer.body)")
    }

    @Test("A single score may be in UTF-16, too")
    func single() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let answer = try await client.send(
                .post, "/v1/scores/update", Self.utf16("\u{FEFF}\(Self.lines[2])", bigEndian: false))
            #expect(answer.status == 200)
        }
    }
}
