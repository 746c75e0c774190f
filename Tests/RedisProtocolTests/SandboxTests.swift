import NIOCore
import RedisProtocol
import Testing

/// Tests/API/test_lua.py compares the language and its libraries with Redis.
@Suite("The sandbox of scripts", .timeLimit(.minutes(20)))
struct SandboxTests {
    private let interpreter = ScriptInterpreter(seed: 1, memoryBytesMax: 8 << 20, replyBytesMax: 1 << 10)

    /// The deadline passes after 300 checks, and every command is over the host's limit.
    private func run(_ source: String) throws -> (outcome: ScriptOutcome, reply: String) {
        var reply = ReplyWriter()
        var checks = 0
        let outcome = interpreter.run(try Script(source: Array(source.utf8)), keys: [], arguments: [], reply: &reply) {
            checks += 1
            return checks > 300
        } call: { _, _ in
            false
        }
        return (outcome, String(buffer: reply.buffer))
    }

    private func expectStop(of source: String, at limit: ScriptLimit) throws {
        let function = "function() \(source) end"
        for script in [source, "return {pcall(\(function))}", "return {xpcall(\(function), \(function))}"] {
            let result = try run(script)
            #expect(result.outcome == .stopped(limit), "\(script)")
            #expect(result.reply.isEmpty)
            #expect(try run("return 1").reply == ":1\r\n")
        }
    }

    @Test(
        "The deadline stops loops, long instructions and library calls",
        arguments: [
            "while true do pcall(function() while true do end end) end",
            "string.find(('a'):rep(99), ('a*'):rep(20) .. 'b')",
            "string.gsub(('('):rep(1e6), '%b()', '')",
            "string.gsub(('a'):rep(1e6), '', ('%0'):rep(1e5))",
            "local t, k = {}, ('a'):rep(2^21) for i = 1, 99 do t = setmetatable({}, {__index = t}) end "
                + "for i = 1, 20 do local _ = t[k] end",
            "table.insert({}, -2^50, 1)",
            "table.sort({('a'):rep(1e5):byte(1, -1)})",
            "local a, b = ('a'):rep(2^20), ('a'):rep(2^20) for i = 1, 2000 do local _ = a == b end",
            "local t = {} for i = 1, 60 do t = {t, t} end cjson.encode(t)",
            "local t = {} for i = 1, 15 do t = {t, t, t, t, t} end cmsgpack.pack(t)",
        ])
    func time(source: String) throws { try expectStop(of: source, at: .time) }

    @Test(
        "Values and buffers count towards the memory limit",
        arguments: [
            "local s = 'a' while true do s = s .. s end",
            "string.rep('a', 2^30)",
            "local s = ('a'):rep(2^21) table.concat({s, s, s, s})",
            "string.gsub('aaaaaaaaa', 'a', {a = ('a'):rep(2^20)})",
        ])
    func memory(source: String) throws { try expectStop(of: source, at: .memory) }

    @Test(
        "Calls, patterns and replies can't overflow the stack",
        arguments: [
            "local function f() string.gsub('a', 'a', f) end f()",
            "string.find(('a'):rep(999), ('a?'):rep(999))",
            "local t = {} t[1] = t return t",
            "return " + String(repeating: "(", count: 999),
        ])
    func nesting(source: String) throws { try expectStop(of: source, at: .nesting) }

    @Test("A reply has a maximum size")
    func reply() throws { try expectStop(of: "local t = {} for i = 1, 60 do t = {t, t} end return t", at: .reply) }

    @Test("The host can stop a script")
    func host() throws { try expectStop(of: "redis.pcall('PING')", at: .host) }

    @Test("The deadline stops the compiler")
    func compiler() throws {
        #expect(try run("local a return a" + String(repeating: " + a", count: 50_000)).outcome == .stopped(.time))
    }

    @Test(
        "Globals, libraries and their metatables are read-only",
        arguments: [
            "KEYS = 1", "_G.a = 1", "_ENV = {}", "string.len = 1", "rawset(_G, 'a', 1)", "table.insert(redis, 1)",
            "setmetatable(cjson, nil)", "getmetatable(_G).__index = {}", "getmetatable('').__index = {}",
            "getmetatable(getmetatable('')).__newindex = nil",
        ])
    func readOnly(source: String) throws { #expect(try run(source).reply.contains("modify a readonly table")) }

    @Test(
        "Scripts can't reach the system or load code",
        arguments: ["os", "io", "debug", "package", "require", "load", "dofile", "loadfile", "print", "coroutine"])
    func missing(name: String) throws { #expect(try run("return \(name)").reply.contains("nonexistent global")) }

    @Test(
        "Bytecode and syntax errors are refused",
        arguments: ["\u{1B}LuaT", "return 1 & 2", "return 'a\\", "a = [[", "a = 1 .."])
    func invalid(source: String) throws {
        let result = try run(source)
        #expect(result.outcome == .invalid)
        #expect(result.reply.hasPrefix("-ERR Error compiling script"))
    }

    @Test(
        "Finalizers, weak tables and huge counts are harmless",
        arguments: [
            "local n = 1 setmetatable({}, {__gc = function() n = 2 end}) for i = 1, 9999 do local _ = {} end return n",
            "local m = {} local t = setmetatable({{}}, m) m.__mode = 'v' for i = 1, 9999 do local _ = {} end return #t",
            "local t = {} return not pcall(setmetatable(t, {__call = t}))",
            "return string.rep('', 2^60) == '' and ('').dump == nil",
            "return not pcall(unpack, {}, -2^63, 2^62)",
            "return not pcall(cmsgpack.unpack, string.char(145):rep(1e5))",
            "return bit.tohex(255, -2^31) == '000000FF'",
        ])
    func harmless(source: String) throws { #expect(try run(source).reply == ":1\r\n") }

    @Test("Settings and seeds last for one run")
    func settings() throws {
        let source = """
            local before = {cjson.encode(0.25), math.random(2^30)}
            redis.setresp(3) cjson.encode_number_precision(1) math.randomseed(1)
            return cjson.encode(before)
            """
        let replies = try (0..<3).map { _ in try run(source).reply }
        #expect(Set(replies).count == 3)
        #expect(replies.allSatisfy { $0.contains("0.25") })
        #expect(try run("return false").reply == "$-1\r\n")
    }

    @Test("Equal tables are encoded alike, whatever the interpreter's hash seed")
    func keyOrder() throws {
        let table = "{d = 1, ab = 2, a = 3, [7] = 4, c = 5, [-1] = 6}"
        #expect(try run("return cjson.encode(\(table))").reply.contains(#"{"-1":6,"7":4,"a":3,"ab":2,"c":5,"d":1}"#))
        #expect(try run("return (cmsgpack.pack(\(table)):gsub('%A', ''))").reply == "$5\r\naabcd\r\n")
    }

    @Test("A shebang sets flags and counts as a line")
    func shebang() throws {
        #expect(try Script(source: Array("#!lua flags=allow-oom,no-writes\n".utf8)).isReadOnly)
        #expect(try run("#!lua\nerror()").reply.hasSuffix("@user_script:2.\r\n"))
        for source in ["#!lua", "#!js\n", "#!lua a=b\n", "#!lua flags=a\n"] {
            #expect(throws: ScriptError.self) { try Script(source: Array(source.utf8)) }
        }
    }
}
