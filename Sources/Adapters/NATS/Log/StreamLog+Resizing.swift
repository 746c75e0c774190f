internal import Formats
package import StoragePorts

extension StreamLog: ResizableLog {
    package func resize(to byteCount: Int) async throws(AppendError) {
        let info = await replicas.main.request(Request(subject: JetStreamAPI.info + group.stream, timeout: .seconds(2)))
        guard case .reply(let message) = info, var fields = JetStreamAPI.configuration(in: message.payload) else {
            throw .failed("its configuration can't be read")
        }
        // An update replaces the whole configuration, including the metadata and the operator's placement.
        fields["max_bytes"] = .integer(byteCount)
        let outcome = await replicas.main.request(
            Request(
                subject: "$JS.API.STREAM.UPDATE." + group.stream, payload: JetStreamAPI.encode(fields: fields),
                timeout: .seconds(10)))
        guard let reply = outcome.decoded(as: JetStreamAPI.ChangeReply.self) else {
            throw .failed("NATS didn't confirm the change: \(LogReader.Trouble(outcome).reason)")
        }
        guard let reason = reply.error?.text else { return try await confirmResize(to: fields) }
        throw .failed(reason.contains("insufficient") ? "\(reason). Raise max_file_store on each NATS server" : reason)
    }
}
