import Formats
import HTTPTypes
import TestSupport
import Testing

@Suite struct RequestIDTests {
    private func ids(seed: UInt64) -> RequestIDs {
        var generator = SplitMix64(seed: seed)
        return RequestIDs(using: &generator)
    }

    @Test("A client's own id is taken", arguments: ["a", "req-7", "A.b_c:9", String(repeating: "x", count: 64)])
    func taken(id: String) { #expect(ids(seed: 1).id(for: [.requestID: id]) == id) }

    @Test(
        "An id that is missing, too long or has other characters is replaced",
        arguments: [nil, "", "a b", "a/b", "é", String(repeating: "x", count: 65)])
    func replaced(id: String?) {
        var headers: HTTPFields = [:]
        headers[.requestID] = id
        let new = ids(seed: 1).id(for: headers)
        #expect(new != id)
        #expect(new.wholeMatch(of: /[0-9a-z]{15}/) != nil)
    }

    @Test("New ids differ within a run of the service and between runs")
    func unique() {
        let (run, other) = (ids(seed: 1), ids(seed: 2))
        let all = (0..<5000).flatMap { _ in [run.next(), other.next()] }
        #expect(Set(all).count == all.count)
    }
}
