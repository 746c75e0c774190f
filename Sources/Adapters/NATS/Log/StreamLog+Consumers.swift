package import StoragePorts
internal import Synchronization

/// The stream's durable consumers. JetStream ignores them when records are purged, so truncation has to respect them.
///
/// A mirror of this stream isn't listed here: only its own servers know how far it has copied.
extension StreamLog {
    package func consumers() async throws(ReadError) -> [LogConsumer] {
        do throws(LogReader.Trouble) { return try await listConsumers() } catch { throw .failed(error.reason) }
    }

    func listConsumers() async throws(LogReader.Trouble) -> [LogConsumer] {
        for _ in 0..<Self.listingAttempts {
            var list = ConsumerList(of: group)
            var step = ConsumerList.Step.ask(offset: 0)
            while case .ask(let offset) = step { step = list.take(try await page(from: offset)) }
            switch step {
            case .complete(let consumers): return await hold(list.withSeveralFilters, among: consumers)
            case .tooMany: throw LogReader.Trouble(reason: "more than \(ConsumerList.countMax) consumers")
            case .again, .ask: break
            }
        }
        throw LogReader.Trouble(reason: "the list of consumers kept changing while it was read")
    }

    private func hold(_ names: Set<String>, among consumers: [LogConsumer]) async -> [LogConsumer] {
        if names.isEmpty { return consumers }
        let oldest = await replicas.oldestVersion()
        let held = ConsumerList.held(names, by: oldest)
        for name in held.sorted() where heldConsumers.withLock({ $0.insert(name).inserted }) {
            notice(.held(consumer: name))
        }
        return consumers.map { consumer in
            var consumer = consumer
            if held.contains(consumer.name) { consumer.floor = nil }
            return consumer
        }
    }

    private static let listingAttempts = 3
    /// The servers themselves wait up to 4 s for the consumers' state.
    private static let listingTimeout: Duration = .seconds(6)

    private func page(from offset: Int) async throws(LogReader.Trouble) -> ConsumerPage {
        let outcome = await replicas.main.request(
            Request(
                subject: JetStreamAPI.consumers + group.stream, payload: JetStreamAPI.encode(["offset": offset]),
                timeout: Self.listingTimeout))
        guard case .reply(let message) = outcome else { throw LogReader.Trouble(outcome) }
        guard let page = JetStreamAPI.decode(ConsumerPage.self, message.payload) else {
            throw LogReader.Trouble(reason: "the list of consumers can't be decoded")
        }
        if let error = page.error { throw LogReader.Trouble(reason: error.text) }
        guard page.consumers != nil else { throw LogReader.Trouble(reason: "the reply has no list of consumers") }
        return page
    }

    package func removeConsumer(_ name: String) async throws(AppendError) -> Bool {
        // The name becomes one token of the subject. Other characters would change what is asked for.
        guard !name.isEmpty, !name.utf8.contains(where: { $0 <= 0x20 || $0 == 0x7F || ".*>/\\".utf8.contains($0) })
        else { return false }
        let outcome = await replicas.main.request(
            Request(
                subject: "\(JetStreamAPI.deleteConsumer)\(group.stream).\(name)", timeout: Self.listingTimeout))
        if let reply = outcome.decoded(as: JetStreamAPI.ChangeReply.self) {
            if reply.success == true { return true }
            if reply.error?.err_code == JetStreamAPI.Problem.consumerNotFound { return false }
            throw .failed(reply.error?.text ?? "the server reported neither success nor an error")
        }
        // The servers that ran the consumer may be gone, and with them the reply.
        let left: [LogConsumer]
        do throws(LogReader.Trouble) { left = try await listConsumers() } catch {
            throw .failed("consumer \(name) may or may not have been removed: \(error.reason)")
        }
        guard !left.contains(where: { $0.name == name }) else {
            throw .failed("consumer \(name) was not removed: \(LogReader.Trouble(outcome).reason)")
        }
        return true
    }
}
