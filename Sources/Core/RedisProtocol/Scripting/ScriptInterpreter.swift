internal import CLua
internal import NIOCore

/// Runs Redis scripts in a Lua state of its own, one at a time (docs/decisions/0090).
///
/// Only compiled code outlives a run. Even so, callers with different projects or rights must not share an interpreter.
/// An idle one holds at most 4 MiB.
@safe package final class ScriptInterpreter {
    private let sandbox: OpaquePointer
    private let commands = ScriptCommands()

    /// - Parameter seed: for `math.random`
    package init(seed: UInt64, memoryBytesMax: Int = 64 << 20, replyBytesMax: Int = 16 << 20) {
        unsafe sandbox = sandbox_create(memoryBytesMax, replyBytesMax, seed)
    }

    deinit { unsafe sandbox_destroy(sandbox) }

    /// Checks a script without running it.
    package func compile(_ script: Script, isOverdue: () -> Bool) throws(ScriptError) {
        var request = unsafe sandbox_request()
        unsafe request.compiles_only = true
        var reply = ReplyWriter()
        switch unsafe perform(&request, script, reply: &reply, isOverdue: isOverdue, call: { _, _ in false }) {
        case .finished: return
        case .stopped(let limit): throw ScriptError(message: limit.message)
        case .invalid:
            let line = reply.buffer.readableBytesView.dropFirst().dropLast(2)
            throw ScriptError(message: String(decoding: line, as: UTF8.self))
        }
    }

    /// - Parameters:
    ///   - isOverdue: polled while the script runs. True stops it.
    ///   - call: runs a command and writes exactly one reply. False stops the script.
    package func run(
        _ script: Script, keys: [ArraySlice<UInt8>], arguments: [ArraySlice<UInt8>], reply: inout ReplyWriter,
        isOverdue: () -> Bool, call: (CommandArguments, inout ReplyWriter) -> Bool
    ) -> ScriptOutcome {
        // The pointers refer to the storage that the slices retain.
        defer { withExtendedLifetime((keys, arguments)) {} }
        let values = unsafe (0..<(keys.count + arguments.count)).map { index in
            let value = index < keys.count ? keys[index] : arguments[index - keys.count]
            return unsafe value.withUnsafeBytes { unsafe sandbox_bytes($0) }
        }
        return unsafe values.withUnsafeBufferPointer { values in
            var request = unsafe sandbox_request()
            unsafe request.arguments = values.baseAddress
            unsafe request.argument_count = values.count
            unsafe request.key_count = keys.count
            return unsafe perform(&request, script, reply: &reply, isOverdue: isOverdue, call: call)
        }
    }

    private func perform(
        _ request: inout sandbox_request, _ script: Script, reply: inout ReplyWriter, isOverdue: () -> Bool,
        call: (CommandArguments, inout ReplyWriter) -> Bool
    ) -> ScriptOutcome {
        defer { commands.releaseLargeBuffers() }
        return withoutActuallyEscaping(isOverdue) { isOverdue in
            withoutActuallyEscaping(call) { call in
                var host = Host(commands: commands, isOverdue: isOverdue, call: call)
                return unsafe withUnsafeMutablePointer(to: &host) { host in
                    unsafe request.connect(to: host)
                    return unsafe execute(&request, script, reply: &reply)
                }
            }
        }
    }

    private func execute(_ request: inout sandbox_request, _ script: Script, reply: inout ReplyWriter) -> ScriptOutcome
    {
        defer { unsafe sandbox_reset(sandbox) }
        var result = unsafe sandbox_bytes()
        unsafe request.version = Int32(reply.version.rawValue)
        let outcome = unsafe script.source.withUnsafeBytes { source in
            unsafe script.digest.withCString { digest in
                unsafe request.source = sandbox_bytes(source)
                unsafe request.digest = digest
                return unsafe sandbox_run(sandbox, &request, &result)
            }
        }
        if unsafe result.buffer.first == UInt8(ascii: "-") { reply.errorCount += 1 }
        unsafe reply.buffer.writeBytes(result.buffer)
        return switch outcome {
        case .finished: .finished
        case .invalid: .invalid
        case .time_limit: .stopped(.time)
        case .memory_limit: .stopped(.memory)
        case .nesting_limit: .stopped(.nesting)
        case .reply_limit: .stopped(.reply)
        case .host_limit: .stopped(.host)
        }
    }
}

/// The context of the sandbox's callbacks during one run.
private struct Host {
    let commands: ScriptCommands
    let isOverdue: () -> Bool
    let call: (CommandArguments, inout ReplyWriter) -> Bool
}

extension sandbox_request {
    fileprivate mutating func connect(to host: UnsafeMutablePointer<Host>) {
        unsafe context = UnsafeMutableRawPointer(host)
        unsafe is_overdue = { unsafe $0!.assumingMemoryBound(to: Host.self).pointee.isOverdue() }
        unsafe call = { context, command, version in
            let host = unsafe context!.assumingMemoryBound(to: Host.self).pointee
            return unsafe sandbox_bytes(host.commands.run(command.buffer, version == 3 ? .v3 : .v2, with: host.call))
        }
    }
}

extension sandbox_bytes {
    fileprivate init(_ bytes: UnsafeRawBufferPointer) { unsafe self.init(start: bytes.baseAddress, count: bytes.count) }

    fileprivate var buffer: UnsafeRawBufferPointer { unsafe UnsafeRawBufferPointer(start: start, count: count) }
}
