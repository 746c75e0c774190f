import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NIOCore
import ShardModel
import Tenancy

/// Completes a request on the short path, as `PublicResponder` does on the general one.
extension Exchange {
    /// Sends `json` as the body.
    func reply(isReplay: Bool) {
        ticket?.end(isSuccess: true)
        let isOneScore = kind == .score && !score.isList
        gateway.gatekeeper.track(
            requests: 1, scores: isOneScore ? 1 : 0,
            bytes: isOneScore ? Int(score.batch.submissions[0].metadata.count) : 0, of: caller, from: client)
        let isLong = json.written.count >= gateway.configuration.packByteCountMin
        let mayBePacked = isLong ? request[.acceptEncoding] != nil : false
        guard !mayBePacked, watch?.endWithoutSpan() ?? true else {
            let response = gateway.answer(json, headers: isReplay ? [.idempotencyReplayed: "true"] : [:])
            return handOver(.handled(caller, figures, .success(response)))
        }
        beginValues()
        send(isOverload: false, isReplay: isReplay, isLong: isLong)
    }

    /// On the general path, refusing a score would cost more than entering it.
    func replyWithOverload() {
        guard watch?.endWithoutSpan(status: 503) ?? true else { return fail(Problem.overload) }
        gateway.gatekeeper.track(requests: 1, of: caller, from: client)
        caller.note(errors: 1)
        beginValues()
        json.problem(Problem.overload, requestID: values.bytes.text, documentation: gateway.errorPage)
        send(isOverload: true, isReplay: false, isLong: false)
    }

    @inline(__always)
    private func send(isOverload: Bool, isReplay: Bool, isLong: Bool) {
        let (body, idEnd) = (json.written, values.count)
        values.append(decimal: body.count)
        let lengthEnd = values.count
        figures?.writePolicy(to: &values)
        let policyEnd = values.count
        figures?.writeState(to: &values)
        let bytes = values.bytes
        let reply = Reply(
            body: body, length: bytes.part(idEnd..<lengthEnd), requestID: bytes.part(0..<idEnd),
            ratePolicy: bytes.part(lengthEnd..<policyEnd), rateState: bytes.part(from: policyEnd),
            allowedOrigin: allowedOrigin(), isReplay: isReplay, dependsOnEncoding: isLong,
            dependsOnOrigin: hasCrossOrigin, isOverload: isOverload)
        if let startTime { log(reply, since: startTime) }
        end(with: reply)
    }

    /// The first value is the request's ID.
    private func beginValues() {
        values.removeAll(keepingAtMost: .max)
        if let id = request[.requestID], RequestIDs.accepts(id) { return values.append(id) }
        values.append(text: gateway.requestIDs.next())
    }

    private func allowedOrigin() -> UnsafeRawBufferPointer? {
        guard let origin = request[.origin], let rules = gateway.configuration.crossOrigin else { return nil }
        if rules.allows(origin, in: caller.project.text, last: &lastOrigin) { return origin }
        rules.noteRefused(origin.text, in: caller.project.text, fetchSite: request[.fetchSite]?.text)
        return nil
    }

    private func log(_ reply: Reply, since start: NIODeadline) {
        let entry = AccessEntry(
            id: reply.requestID.text, method: request.method.general.rawValue, status: reply.isOverload ? 503 : 200,
            agent: request[.userAgent]?.text, client: client, start: start)
        let found = RequestNotes.Found(
            route: kind.route, project: caller.project.text, keyID: caller.key?.text, bytesIn: request.body.count,
            trace: watch?.traceID)
        gateway.configuration.accessLog?.note(entry, found, bytesOut: reply.body.count)
    }
}
