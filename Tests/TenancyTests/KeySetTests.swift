import AccessSupport
import ControlPlane
import Leaderboards
import Logging
import LoggingSupport
import SigningSupport
import Synchronization
import Testing

@testable import Tenancy

/// Returns the prepared key sets and counts the fetches.
final class HandFetcher: KeySetFetcher {
    private let state = Mutex((body: [UInt8]?.none, count: 0))

    func publish(_ text: String?) { state.withLock { $0.body = text.map { Array($0.utf8) } } }
    var count: Int { state.withLock { $0.count } }

    func fetch(_ url: KeySetURL, byteCountMax: Int) async throws -> [UInt8] {
        let body = state.withLock { state in
            state.count += 1
            return state.body
        }
        guard let body else { throw CancellationError() }
        return body
    }
}

/// Fails every fetch. After the first two, it does so only when two are under way.
private final class StalledFetcher: KeySetFetcher {
    private let count = Atomic(0)

    func fetch(_ url: KeySetURL, byteCountMax: Int) async throws -> [UInt8] {
        count.add(1, ordering: .relaxed)
        while count.load(ordering: .relaxed) == 3, !Task.isCancelled { await Task.yield() }
        throw CancellationError()
    }
}

@Suite struct KeySetTests {
    static let url = "https://studio.example/keys.json"

    /// A signer with its entry in a key set.
    private func makeKey(_ id: String) -> (signer: TokenSigner, entry: String) {
        let key = P256PrivateKey()
        let (x, y) = key.coordinates
        let entry =
            #"{"kty":"EC","crv":"P-256","alg":"ES256","use":"sig","kid":"\#(id)","x":"\#(x)","y":"\#(y)"}"#
        return (TokenSigner(key, id: id), entry)
    }

    private func set(_ entries: String...) -> String { #"{"keys":[\#(entries.joined(separator: ","))]}"# }

    @Test("Published keys are fetched on demand, and repeatedly for an unknown one, but not too often")
    func fetching() async throws {
        let fetcher = HandFetcher()
        let studio = try await Studio(AccessPlace(keySets: fetcher), keySetURL: Self.url)
        let (first, second) = (makeKey("first"), makeKey("second"))
        fetcher.publish(set(first.entry))
        let token = try first.signer.sign(studio.claims())
        let newer = try second.signer.sign(studio.claims())
        #expect(await studio.denial(token) == nil)
        #expect(await studio.denial(token) == nil)
        #expect(fetcher.count == 1)
        fetcher.publish(set(first.entry, second.entry))
        #expect(await studio.denial(newer) == .invalidCredential)
        #expect(fetcher.count == 1)
        studio.place.clock.advance(bySeconds: 30)
        #expect(await studio.denial(newer) == nil)
        #expect(await studio.denial(token) == nil)
        #expect(fetcher.count == 2)
    }

    @Test(
        "A server that doesn't answer delays no other refresh, and the log names its project", .timeLimit(.minutes(20)))
    func stalled() async {
        let log = KeptLog(.notice)
        let sets = KeySets(.init(), fetcher: StalledFetcher(), clock: ManualClock().access, logger: log.logger) {
            ["https://a.example/keys": "a", "https://b.example/keys": "b"]
        }
        for project in ["a", "b"] { _ = await sets.load("k", from: "https://\(project).example/keys", for: project) }
        await sets.fetchAgain()
        #expect(log.lines.sorted() == ["a", "a", "b", "b"].map { "can't fetch the key set of project \($0)" })
    }

    @Test func `Sets that no project names are bounded, and aren't fetched again`() async throws {
        let fetcher = HandFetcher()
        let studio = try await Studio(AccessPlace(keySets: fetcher), keySetURL: Self.url)
        let sets = studio.place.gatekeeper.players.keySets
        let urls = [Self.url] + (1..<100).map { "https://studio.example/\($0)" }
        for url in urls { _ = await sets.load("k", from: url, for: "games") }
        #expect(urls.count { sets.version(of: $0) != nil } <= KeySets.projectCountMax)
        await sets.fetchAgain()
        #expect(urls.filter { sets.version(of: $0) != nil } == [Self.url] && fetcher.count == 101)
    }

    @Test("Many tokens with an unknown key cause a single fetch")
    func flood() async throws {
        let fetcher = HandFetcher()
        fetcher.publish(set())
        let studio = try await Studio(AccessPlace(keySets: fetcher), keySetURL: Self.url)
        let key = makeKey("unknown")
        await withTaskGroup(of: Void.self) { group in
            for number in 0..<50 {
                group.addTask {
                    let token = try! key.signer.sign(studio.claims { $0.sub = "user\(number)" })
                    #expect(await studio.denial(token) == .invalidCredential)
                }
            }
        }
        #expect(fetcher.count == 1)
    }

    @Test("A withdrawn key is invalid after the next fetch, and a failed fetch changes nothing")
    func withdrawing() async throws {
        let fetcher = HandFetcher()
        let studio = try await Studio(AccessPlace(keySets: fetcher), keySetURL: Self.url)
        let (first, second) = (makeKey("first"), makeKey("second"))
        fetcher.publish(set(first.entry, second.entry))
        let token = try first.signer.sign(studio.claims())
        #expect(await studio.denial(token) == nil)
        let keySets = studio.place.gatekeeper.players.keySets
        for nothing in [nil, "", "[]", #"{"keys":7}"#] {
            fetcher.publish(nothing)
            await keySets.fetchAgain()
            #expect(await studio.denial(token) == nil)
        }
        fetcher.publish(set(second.entry))
        await keySets.fetchAgain()
        #expect(await studio.denial(token) == .invalidCredential)
    }

    @Test("Without a fetched set no token is called invalid")
    func unreachable() async throws {
        let studio = try await Studio(AccessPlace(keySets: HandFetcher()), keySetURL: Self.url)
        let key = makeKey("first")
        #expect(await studio.denial(try key.signer.sign(studio.claims())) == .unavailable)
    }

    @Test("Secrets and unsupported keys in a set are ignored")
    func otherKinds() {
        let good = makeKey("good")
        let keys = KeySets.keys(
            in: Array(
                set(
                    #"{"kty":"oct","kid":"a","k":"AAAA"}"#, #"{"kty":"RSA","kid":"b","n":"AQ","e":"AQAB"}"#,
                    #"{"kty":"EC","crv":"P-384","kid":"c","x":"AA","y":"AA"}"#,
                    #"{"kty":"EC","crv":"P-256","kid":"d","x":"AA","y":"AA"}"#, "7", good.entry
                ).utf8))
        #expect(keys.map { Array($0.keys) } == ["good"])
    }

    @Test(
        "Published keys for encryption don't verify signatures",
        arguments: [
            ("", true), (#""use":"sig","#, true), (#""key_ops":["verify"],"#, true), (#""use":"enc","#, false),
            (#""key_ops":["deriveKey"],"#, false), (#""use":7,"#, false),
        ])
    func purposes(members: String, isTaken: Bool) {
        let entry = makeKey("one").entry.replacing(#""use":"sig","#, with: members)
        #expect(KeySets.keys(in: Array(set(entry).utf8))?.count == (isTaken ? 1 : 0))
    }

    @Test(
        "The address of a key set has https, a host and a usual port",
        arguments: [
            ("https://a.example/keys", true), ("https://a.example", true), ("https://a.example:8443/k?x=1", true),
            ("http://a.example/keys", false), ("https://a.example:22/", false), ("https://user@a.example/", false),
            ("https://a.example:443@b.example/", false), ("https://a.example/#x", false), ("https:///keys", false),
            ("https://[::1]/keys", false), ("https://a.example\\@b/", false), ("https://a example/", false),
            ("https://a.example:/", false), ("https://a.example:+443/", false), ("file:///etc/passwd", false),
            ("https://a.example?x", true), ("HTTPS://a.example/", true),
        ])
    func addresses(text: String, isOne: Bool) { #expect((KeySetURL(text) != nil) == isOne) }
}
