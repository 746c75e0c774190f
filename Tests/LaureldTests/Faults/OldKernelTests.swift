import Foundation
import TestSupport
import Testing

extension RealProcess {
    @Suite("A kernel from before Linux 5.6")
    struct OldKernelTests {
        /// Becomes its arguments, to whom this kernel is such a one: it has rings, and answers the question what they can do
        /// as if there were no such question.
        private static let disguise = """
            import ctypes, os, struct, sys
            def step(code, yes, no, value): return struct.pack("HBBI", code, yes, no, value)
            register, probe, einval = 427, 8, 22
            steps = [step(0x20, 0, 0, 0), step(0x15, 0, 3, register), step(0x20, 0, 0, 24), step(0x15, 0, 1, probe),
                     step(0x06, 0, 0, 0x50000 | einval), step(0x06, 0, 0, 0x7FFF0000)]
            class Program(ctypes.Structure): _fields_ = [("count", ctypes.c_ushort), ("steps", ctypes.c_char_p)]
            program, c = Program(len(steps), b"".join(steps)), ctypes.CDLL(None)
            if c.prctl(38, 1, 0, 0, 0) or c.prctl(22, 2, ctypes.byref(program), 0, 0): sys.exit("no seccomp")
            os.execvp(sys.argv[1], sys.argv[1:])
            """

        @Test("has rings that can't write: the node says so once and writes plainly")
        func plainly() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                let process = try Laureld.launch(
                    data: data, command: ["/usr/bin/env", "python3", "-c", Self.disguise])
                defer { process.signal(SIGKILL) }
                let listens = process.output.line(containing: "Laurel listens on") != nil
                try skip(unless: listens || !process.output.text.contains("no seccomp"), needs: "seccomp filters")
                let laureld = try Laureld(launched: process, data: data)
                try laureld.waitUntilReady()
                let client = laureld.client()
                for board in TortureBoard.all { try client.createLeaderboard(board.definition) }
                var random = SplitMix64(seed: 5)
                // Large enough for a ring.
                let request = LoadRequest(form: .batch, submissions: (0..<1000).map { _ in .random(using: &random) })
                #expect(Set(LoadAnswer(request, by: client).fates) == [.acknowledged])
                #expect(try laureld.stop() == .exited(0))
                let lines = process.output.text.split(separator: "\n")
                let notices = lines.filter { $0.contains("io_uring isn't available") }
                #expect(notices.count == 1, "\(process.output.text)")
            }
        }
    }
}
