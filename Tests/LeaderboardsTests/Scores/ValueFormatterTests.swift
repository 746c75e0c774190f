import Leaderboards
import Testing

@Suite struct ValueFormatterTests {
    private func formatter(_ format: Notation.Format) -> ValueFormatter {
        let column = Column(name: "lap", type: .decimal, order: .ascending, operator: .best)
        return ValueFormatter(Notation(format: format, unit: nil), of: column)
    }

    @Test("A duration reads back as the value that it shows")
    func roundTrip() {
        let (milliseconds, seconds) = (formatter(.milliseconds), formatter(.seconds))
        let wrong = stride(from: Int64(-70_000), to: 7_300_000, by: 997).filter { number in
            milliseconds.exactDuration(.integer(number)) == nil
                || seconds.exactDuration(.decimal(Double(number) / 1000)) == nil
        }
        #expect(wrong.isEmpty)
        #expect(milliseconds.exactDuration(.decimal(0.5)) == nil)
    }

    @Test("Malformed durations are refused")
    func malformed() {
        let texts = [
            ":", "-:", "1:", ":23", "1:2", "1:60", "1:23.", "1:23:456", "1:+3", "1.5:00", "1:00:00:00", "１:23",
        ]
        let accepted = texts.filter { Notation.Format.seconds.value(ofDuration: $0) != nil }
        #expect(accepted.isEmpty)
    }

    @Test("A gap below a minute is in seconds, and is never rounded to zero")
    func gaps() {
        let distances: [Double] = [0, 0.25, 214, 12_000, 62_000]
        let texts = distances.map { formatter(.milliseconds).gap(.decimal(1000), .decimal(1000 + $0)) }
        #expect(texts == ["0", "0.00025 s", "0.214 s", "12.000 s", "1:02.000"])
    }
}
