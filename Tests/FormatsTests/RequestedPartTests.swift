import Formats
import Testing

@Suite struct RequestedPartTests {
    @Test("A part of a document has the bytes that were asked for and exist")
    func parts() {
        let cases: [(String?, RequestedPart)] = [
            (nil, .all), ("bytes=0-1", .bytes(0..<2)), ("bytes=0-", .bytes(0..<10)), ("Bytes = 4-99", .bytes(4..<10)),
            ("bytes=9-9", .bytes(9..<10)), ("bytes=-3", .bytes(7..<10)), ("bytes=-30", .bytes(0..<10)),
            ("bytes=10-", .nothing), ("bytes=-0", .nothing), ("bytes=99999999999999999999-", .nothing),
            ("bytes=0-99999999999999999999", .bytes(0..<10)),
            ("bytes=5-4", .all), ("bytes=0-1,3-4", .all), ("lines=0-1", .all), ("bytes=-", .all), ("bytes", .all),
            ("bytes=+1-2", .all), ("bytes=a-b", .all), ("", .all),
        ]
        for (header, part) in cases { #expect(RequestedPart(header, of: 10) == part, "\(header ?? "none")") }
        #expect(RequestedPart("bytes=-1", of: 0) == .nothing)
    }
}
