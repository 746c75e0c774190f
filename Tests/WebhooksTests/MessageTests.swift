import Events
import Leaderboards
import ShardModel
import Testing

@testable import Webhooks

@Suite("Messages of webhooks")
struct MessageTests {
    @Test("The signature is that of the standard's example")
    func vector() throws {
        let secret = try #require(WebhookSecret("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"))
        let signature = secret.signature(
            of: Array(#"{"test": 2432232314}"#.utf8), id: "msg_p5jXN8AQM9LWM0D4loKWxJek",
            at: Timestamp(milliseconds: 1_614_265_330_987))
        #expect(signature == "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=")
        #expect("\(secret)" == "secret")
    }

    @Test(
        "A secret has its prefix, and 24 to 64 bytes in base64",
        arguments: [
            "", "whsec_", "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaS", "whsec_c2hvcnQ=",
            "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaS-",
        ])
    func secrets(text: String) { #expect(WebhookSecret(text) == nil) }

    private func end(_ names: [String]) -> EventDocument {
        let first = names.enumerated().map { #"{"rank":\#($0 + 1),"user":"\#($1)","score":9}"# }
        return EventDocument(
            id: "evt_1_2_0_e1_0000000a", type: .seasonClosed, at: Timestamp(seconds: 0), leaderboard: "race", user: nil,
            details: #""window":"weekly","entries":100,"first":[\#(first.joined(separator: ","))]"#)
    }

    @Test("A message is the event as everywhere, and says if it is late")
    func body() {
        let event = end(["ann"])
        let data = EventMessage.data(of: event)
        func text(_ isLate: Bool) -> String {
            String(
                decoding: EventMessage.body(
                    id: event.id, type: event.type.name, at: event.at, data: data, isLate: isLate), as: UTF8.self)
        }
        let start = #"{"id":"evt_1_2_0_e1_0000000a","type":"season.closed","timestamp":"1970-01-01T00:00:00Z","data":{"#
        let rest = #""leaderboard":"race","window":"weekly","entries":100,"first":[{"rank":1,"user":"ann","score":9}]}"#
        #expect(text(false) == start + rest + "}")
        #expect(text(true) == start + rest + #","late":true}"#)
    }

    @Test("A season with long names has as many first places as a message can have")
    func length() {
        let long = end((0..<100).map { String(repeating: "x", count: 250) + "\($0)" })
        let data = EventMessage.data(of: long)
        #expect((17_000...EventMessage.dataByteCountMax).contains(data.utf8.count))
        #expect(data.contains(#""entries":100"#) && data.contains(#""rank":1,"#) && !data.contains(#""rank":80,"#))
        let short = EventMessage.data(of: end((0..<100).map { "player-\($0)" }))
        #expect(short.contains(#""rank":100,"#))
    }
}
