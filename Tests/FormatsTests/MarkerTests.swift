import Formats
import Testing

@Suite("Markers in bytes")
struct MarkerTests {
    @Test("Parts end at whole markers, and a cut one removes nothing")
    func parts() {
        var rest = Array("a\r\r\n--x\r\n--xb\r\n--".utf8)[...]
        let parts = (0..<3).map { _ in rest.removePrefix(through: "\r\n--x").map { String(decoding: $0, as: UTF8.self) }
        }
        #expect(parts == ["a\r", "", nil])
        #expect(String(decoding: rest, as: UTF8.self) == "b\r\n--")
    }
}
