import Formats
import Leaderboards
import Testing

@Suite struct HTTPDateTests {
    @Test(
        "A date has the one form that HTTP has for it",
        arguments: [
            // The example of RFC 9110, 5.6.7.
            ("1994-11-06T08:49:37Z", "Sun, 06 Nov 1994 08:49:37 GMT"),
            ("1970-01-01T00:00:00Z", "Thu, 01 Jan 1970 00:00:00 GMT"),
            ("2024-02-29T23:59:59.999Z", "Thu, 29 Feb 2024 23:59:59 GMT"),
            ("2026-12-23T21:05:00Z", "Wed, 23 Dec 2026 21:05:00 GMT"),
        ])
    func form(time: String, text: String) throws {
        var date = HTTPDate()
        let time = try #require(Timestamp(rfc3339: time))
        #expect(date.text(at: time) == text)
        #expect(date.text(at: time) == text)
        #expect(date.text(at: time.advanced(by: .seconds(1))) != text)
        #expect(HTTPDate.time(text)?.milliseconds == time.milliseconds / 1000 * 1000)
    }
}
