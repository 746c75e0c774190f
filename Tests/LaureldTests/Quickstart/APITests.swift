import Testing

extension RealProcess {
    @Suite("The API and the commands, from outside", .timeLimit(.minutes(35)))
    struct APITests {
        @Test("Answers are those of a twin, of the OpenAPI and of the guides")
        func all() throws { try runPythonTests(in: "API") }
    }
}
