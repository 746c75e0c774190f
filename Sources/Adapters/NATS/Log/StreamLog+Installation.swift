internal import Formats
internal import NIOCore
internal import StoragePorts

// The stream's metadata names the installation, so that a node without data can recognize the control database.
extension StreamLog {
    /// Nil if no node has stored one.
    package func installation() async throws(StreamLogOpenError) -> Int64? {
        guard case .string(let text)? = try await storedFields()["metadata"]?["installation"] else { return nil }
        return Int64(text)
    }

    package func setInstallation(_ installation: Int64) async throws(StreamLogOpenError) {
        var fields = try await storedFields()
        var metadata = fields["metadata"]?.fields ?? [:]
        metadata["installation"] = .string(String(installation))
        fields["metadata"] = JSONValue(fields: metadata)
        let outcome = await replicas.main.request(
            Request(
                subject: "$JS.API.STREAM.UPDATE." + group.stream, payload: JetStreamAPI.encode(fields: fields),
                timeout: .seconds(2)))
        guard let reply = outcome.decoded(as: JetStreamAPI.ChangeReply.self) else { throw .failed(outcome.failureText) }
        if let error = reply.error { throw .failed(error.text) }
    }

    /// Throws if `setInstallation` on another node has undone a resize. NATS has no conditional updates.
    ///
    /// - Parameter fields: the configuration that the resize has stored
    func confirmResize(to fields: [String: JSONValue]) async throws(AppendError) {
        guard group.number == 0, fields["mirror"] == nil, fields["metadata"]?["installation"] == nil else { return }
        try? await Task.sleep(for: .seconds(2))
        guard let stored = try? await storedFields(), stored["max_bytes"] == fields["max_bytes"] else {
            throw .failed("another node may have changed it at the same time")
        }
    }

    private func storedFields() async throws(StreamLogOpenError) -> [String: JSONValue] {
        let deadline = ContinuousClock.now + options.openPatience
        repeat {
            let request = Request(subject: JetStreamAPI.info + group.stream, timeout: .seconds(2))
            if case .reply(let message) = await replicas.main.request(request),
                let fields = JetStreamAPI.configuration(in: message.payload)
            {
                return fields
            }
            await reader.pause()
        } while ContinuousClock.now < deadline && !Task.isCancelled
        throw .failed("the stream's configuration can't be read")
    }
}
