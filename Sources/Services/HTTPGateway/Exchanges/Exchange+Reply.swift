import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NIOCore
import ShardModel
import Tenancy

/// Completes a success on the short path, as `PublicResponder` does on the general one.
extension Exchange {
    /// Sends `json` as the body.
    func reply(isReplay: Bool) {
        let isOneScore = kind == .score && !score.isList
        gateway.gatekeeper.track(
            requests: 1, scores: isOneScore ? 1 : 0,
            bytes: isOneScore ? Int(score.batch.submissions[0].metadata.count) : 0, of: caller, from: client)
        let body = json.written
        let isLong = body.count >= gateway.configuration.packByteCountMin
        let mayBePacked = isLong ? request[.acceptEncoding] != nil : false
        guard !mayBePacked, watch?.endWithoutSpan() ?? true else {
            let response = gateway.answer(json, headers: isReplay ? [.idempotencyReplayed: "true"] : [:])
            return handOver(.handled(caller, figures, .success(response)))
        }
        values.removeAll(keepingAtMost: .max)
        values.append(decimal: body.count)
        let lengthEnd = values.count
        appendRequestID()
        let idEnd = values.count
        figures?.writePolicy(to: &values)
        let policyEnd = values.count
        figures?.writeState(to: &values)
        let bytes = values.bytes
        let reply = Reply(
            body: body, length: bytes.part(0..<lengthEnd), requestID: bytes.part(lengthEnd..<idEnd),
            ratePolicy: bytes.part(idEnd..<policyEnd), rateState: bytes.part(from: policyEnd),
            allowedOrigin: allowedOrigin(), isReplay: isReplay, dependsOnEncoding: isLong,
            dependsOnOrigin: hasCrossOrigin)
        if let startTime { log(reply, since: startTime) }
        end(with: reply)
    }

    private func appendRequestID() {
        if let id = request[.requestID], RequestIDs.accepts(id) { return values.append(id) }
        values.append(text: gateway.requestIDs.next())
    }

    private func allowedOrigin() -> UnsafeRawBufferPointer? {
        guard let origin = request[.origin], let rules = gateway.configuration.crossOrigin else { return nil }
        if rules.allows(origin, in: key.project, last: &lastOrigin) { return origin }
        rules.noteRefused(origin.text, in: key.project, fetchSite: request[.fetchSite]?.text)
        return nil
    }

    private func log(_ reply: Reply, since start: NIODeadline) {
        let entry = AccessEntry(
            id: reply.requestID.text, method: request.method.general.rawValue, status: 200,
            agent: request[.userAgent]?.text, client: client, start: start)
        let found = RequestNotes.Found(
            route: kind.route, project: key.project, keyID: caller.key?.text, bytesIn: request.body.count,
            trace: watch?.traceID)
        gateway.configuration.accessLog?.note(entry, found, bytesOut: reply.body.count)
    }
}
