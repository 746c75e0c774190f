import Testing

@testable import RedisFrontend

@Suite("Names and arities of commands")
struct CommandNameTests {
    @Test("Every name is found in any case", arguments: CommandName.allCases)
    func names(name: CommandName) {
        let text = name.rawValue
        let mixed = text.enumerated().map { $0.offset.isMultiple(of: 2) ? $0.element.uppercased() : "\($0.element)" }
        for written in [text, text.uppercased(), mixed.joined()] {
            #expect(CommandName(Argument(stringLiteral: written)) == name)
        }
    }

    @Test("Similar names aren't found", arguments: CommandName.allCases)
    func others(name: CommandName) {
        let text = name.rawValue
        for written in [text + "\0", "\0" + text, text + "_", "@" + text.dropFirst(), "", text + text + text] {
            #expect(CommandName(Argument(stringLiteral: written)) == nil)
        }
    }

    @Test("Only letters have a case: @ and [ don't match ` and {")
    func letters() {
        #expect(PackedName("@[\\]^".utf8) != PackedName("`{|}~".utf8))
        #expect(PackedName("AZ".utf8) == PackedName("az".utf8))
    }

    @Test(
        "The error for a wrong number of arguments has the command's name in lower case",
        arguments: [
            ("ZADD k 1", "zadd"), ("ZADD", "zadd"), ("zIncrBy k 1", "zincrby"), ("ZINCRBY k 1 a b", "zincrby"),
            ("ZSCORE k", "zscore"), ("ZCARD k l", "zcard"), ("ZRANK k", "zrank"), ("ZRANGESTORE d k 0", "zrangestore"),
            ("ZMPOP 1 k", "zmpop"), ("BZPOPMIN k", "bzpopmin"), ("BZMPOP 0 1 k", "bzmpop"), ("ZSCAN k", "zscan"),
            ("ZUNION 1", "zunion"), ("ZUNIONSTORE d 1", "zunionstore"), ("DEL", "del"), ("RENAME a", "rename"),
            ("EXPIRE k", "expire"), ("KEYS", "keys"), ("KEYS a b", "keys"), ("RANDOMKEY a", "randomkey"),
            ("OBJECT", "object"), ("OBJECT help a", "object|help"), ("OBJECT Freq", "object|freq"),
            ("OBJECT ENCODING a b", "object|encoding"),
        ])
    func arity(line: String, name: String) {
        #expect(problem(line) == "ERR wrong number of arguments for '\(name)' command")
    }

    @Test(
        "The error for an unknown command quotes its arguments",
        arguments: [
            ("foo", "ERR unknown command 'foo', with args beginning with: "),
            ("Foo a b", "ERR unknown command 'Foo', with args beginning with: 'a' 'b' "),
            ("'' ''", "ERR unknown command '', with args beginning with: '' "),
            (#"f\r\no a\nb c\0d"#, "ERR unknown command 'f  o', with args beginning with: 'a b' 'c' "),
            ("OBJECT what k", "ERR unknown subcommand 'what'. Try OBJECT HELP."),
            (#"object a\nb"#, "ERR unknown subcommand 'a b'. Try OBJECT HELP."),
        ])
    func unknown(line: String, text: String) { #expect(problem(line) == text) }

    @Test("The quote ends after 128 bytes of name and 128 bytes of arguments, including quotation marks")
    func quoteLength() {
        func run(_ count: Int) -> String { String(repeating: "x", count: count) }
        let prefix = "ERR unknown command '\(run(128))', with args beginning with: "
        #expect(problem("\(run(130)) \(run(129)) a") == prefix + "'\(run(128))' ")
        #expect(problem("\(run(130)) \(run(100)) \(run(100)) a") == prefix + "'\(run(100))' '\(run(25))' ")
        #expect(problem("object \(run(130))") == "ERR unknown subcommand '\(run(128))'. Try OBJECT HELP.")
    }

    @Test("Keys are found among the arguments; a command with wrong arguments has none")
    func keyPlaces() throws {
        func keys(_ line: String) -> [Int]? {
            let arguments = arguments(line)
            return CommandDefinition.named(arguments[0])?.keyPlaces(in: arguments)?.map(\.index)
        }
        #expect(keys("ZADD k 1 a") == [1])
        #expect(keys("BZPOPMIN a b c 0") == [1, 2, 3])
        #expect(keys("DEL a b") == [1, 2])
        #expect(keys("COPY a b REPLACE") == [1, 2])
        #expect(keys("ZUNIONSTORE d 2 a b WEIGHTS 1 2") == [1, 3, 4])
        #expect(keys("BZMPOP 0 1 a MIN") == [3])
        #expect(keys("OBJECT encoding k") == [2])
        #expect(keys("SCAN 0") == [])
        for line in ["ZUNION 3 a b", "ZUNION x a", "ZUNION 0 a", "ZUNION -1 a", "ZUNION 9223372036854775807 a"] {
            #expect(keys(line) == nil, "\(line)")
        }
    }

    @Test("The command table tells which commands concern all keys")
    func allKeys() {
        let names = CommandDefinition.all.filter(\.isOfAllKeys).map(\.command)
        #expect(names == [.scan, .keys, .flushdb, .flushall, .randomkey, .dbsize])
        #expect(
            CommandDefinition.all.filter { $0.destinationCount == 1 }.map(\.command) == [
                .zunionstore, .zinterstore, .zdiffstore, .sinterstore, .sunionstore, .sdiffstore,
            ])
    }
}
