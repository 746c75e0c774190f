import RedisProtocol
import Testing

@Suite struct RejectionTests {
    @Test(
        "A rejected command is distinguished from a failure of the server",
        arguments: [
            ("ERR syntax error", true), ("ERR no such key 'may or may not'", true),
            ("ERR the log failed, so the command may or may not have taken effect: timeout", false),
            ("MISCONF the disk is full: only reads are possible", false),
        ])
    func classification(text: String, isRejection: Bool) { #expect(Reply.error(text).isRejection == isRejection) }
}
