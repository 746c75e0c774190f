import HTTPServing
import Testing

@Suite struct RouteTableTests {
    private let table = RouteTable(["", "/a/new", "/a/{id}", "/a/{id}/b/{user}", "/c/*"]) { $0 }

    @Test("The first route that matches and is accepted wins")
    func order() {
        let found = [table.first(at: "/a/new") { _ in true }, table.first(at: "/a/new") { $0 != "/a/new" }]
        #expect(found.map { $0?.route } == ["/a/new", "/a/{id}"])
    }

    @Test("A variable is one segment, which may be empty")
    func variables() {
        let found = table.first(at: "/a/x%2Fy/b/?q".dropLast(2)) { _ in true }
        let values: [Substring?] = ["id", "user", "other"].map { found?.variables[$0] }
        #expect(values == ["x%2Fy", "", nil])
        #expect(table.first(segments: ["c", "x/y"])?.variables == ["*": "x/y"])
        #expect(table.first(segments: [])?.route == "")
    }

    @Test("A path must match as a whole", arguments: ["a", "/", "/a", "/ab/x", "x/a/x", "/a/x/", "//a/x"])
    func misses(path: String) {
        let found = table.first(at: path[...]) { _ in true }
        #expect(found?.route == nil)
    }
}
