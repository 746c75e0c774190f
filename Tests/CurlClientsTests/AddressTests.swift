import Admission
import AsyncIO
import Dispatch
import Synchronization
import Testing

@testable import CurlClients

@Suite("Addresses of outgoing requests", .timeLimit(.minutes(20)))
struct AddressTests {
    @Test("A forbidden address is skipped, even if a connection to it is open")
    func policy() async throws {
        let server = try TestServer()
        defer { server.end() }
        let client = server.client(["127.0.0.1", "127.0.0.2"])
        let first = try #require(IPAddress("127.0.0.1"))
        var request = server.request("/address")
        #expect(try await client.text(request) == "127.0.0.1")
        request.policy = AddressPolicy { $0 != first }
        #expect(try await client.text(request) == "127.0.0.2")
        request.policy = AddressPolicy { _ in false }
        #expect(await client.failure(request) == .forbiddenAddress(first))
    }

    @Test("A name that moves to a forbidden address is refused")
    func rebinding() async throws {
        let server = try TestServer()
        defer { server.end() }
        let (allowed, forbidden) = (IPAddress(v4: 0x7F00_0002), IPAddress(v4: 0x7F00_0001))
        let answers = Mutex([forbidden, allowed])
        let client = server.client {
            $0.addressLifetime = .zero
            $0.resolve = { _ in answers.withLock { [$0.popLast() ?? forbidden] } }
        }
        let request = server.request("/address") { $0.policy = AddressPolicy { $0 == allowed } }
        #expect(try await client.text(request) == "127.0.0.2")
        #expect(await client.failure(request) == .forbiddenAddress(forbidden))
    }

    @Test("The next address is tried after a refusal or a timeout")
    func fallback() async throws {
        let server = try TestServer()
        defer { server.end() }
        let client = server.client(["127.0.0.4", "127.0.0.3", "127.0.0.2"])
        #expect(try await client.text(server.request("/address") { $0.connectTimeout = .seconds(4) }) == "127.0.0.2")
    }

    @Test("Only addresses that work are cached")
    func caching() async throws {
        let server = try TestServer()
        defer { server.end() }
        let answers = Mutex([[IPAddress(v4: 0x7F00_0001)], [IPAddress(v4: 0x7F00_0003)], []])
        let client = server.client {
            $0.addressLifetime = .seconds(86_400)
            $0.resolve = { _ in answers.withLock { $0.popLast() ?? [] } }
        }
        for expected in [OutgoingError.unknownHost, .connectionRefused, nil, nil] {
            #expect(await client.failure(server.request("/")) == expected)
        }
    }

    @Test("Hanging lookups delay no other host until they reach their limit or their payer's", arguments: [nil, "p"])
    func lookups(payer: String?) async throws {
        let countMax = TransferScheduler.lookupCountMax / (payer == nil ? 1 : 2)
        let server = try TestServer()
        defer { server.end() }
        let (gate, started) = (DispatchGroup(), AsyncStream.makeStream(of: Void.self))
        gate.enter()
        let client = server.client {
            $0.resolve = { host in
                if host.hasPrefix("slow") {
                    started.continuation.yield()
                    gate.wait()
                }
                return [IPAddress(v4: 0x7F00_0001)]
            }
        }
        var tasks: [Task<OutgoingError?, Never>] = []
        var starts = started.stream.makeAsyncIterator()
        for number in 1...countMax {
            if number == countMax { #expect(await client.failure(server.request("/")) == nil) }
            let slow = server.request("/", host: "slow\(number).localhost") { $0.payer = payer }
            tasks.append(Task { await client.failure(slow) })
            await starts.next()
        }
        let late = server.request("/", host: "late.localhost") { ($0.timeout, $0.payer) = (.milliseconds(100), payer) }
        #expect(await client.failure(late) == .timeout)
        if payer != nil {
            let neighbour = server.request("/", host: "late.localhost") { $0.payer = "q" }
            #expect(await client.failure(neighbour) == nil)
        }
        for task in tasks {
            task.cancel()
            #expect(await task.value == .cancelled)
        }
        gate.leave()
        #expect(await client.failure(server.request("/", host: "late.localhost")) == nil)
    }
}
