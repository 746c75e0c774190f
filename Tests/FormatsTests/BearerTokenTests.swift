import Formats
import Testing

@Suite struct BearerTokenTests {
    @Test("The scheme is read in either case, and exactly one token follows it")
    func tokens() {
        #expect(bearerToken(in: "Bearer abc") == "abc")
        #expect(bearerToken(in: "bearer  abc ") == "abc")
        for text in ["", "abc", "Bearer", "Bearer a b", "Basic abc"] {
            #expect(bearerToken(in: text) == nil, "\(text)")
        }
    }
}
