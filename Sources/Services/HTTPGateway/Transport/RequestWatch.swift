import Formats
import HTTPTypes
import Logging
import Telemetry

/// Measures and traces one request.
///
/// Sendable because only the request's current holder accesses it.
final class RequestWatch: @unchecked Sendable {
    var route: Route?
    /// Set from the start if the request is sampled, and at its end if it was slow or failed.
    private(set) var context: TraceContext?
    private var parent: TraceContext?
    private let stopwatch: Stopwatch
    /// Its place in `methods`.
    private let method: Int
    private let isSecure: Bool

    private static let methods: [HTTPRequest.Method] = [
        .post, .get, .put, .patch, .delete, .head, .options, .connect, .trace,
    ]
    static let header = HTTPField.Name("traceparent")!

    /// Nil if nothing is measured.
    static func begin(_ method: HTTPRequest.Method, traceparent: @autoclosure () -> String?, isSecure: Bool)
        -> RequestWatch?
    {
        Stopwatch().map { RequestWatch(method, traceparent, $0, isSecure: isSecure) }
    }

    private init(_ name: HTTPRequest.Method, _ traceparent: () -> String?, _ stopwatch: Stopwatch, isSecure: Bool) {
        self.stopwatch = stopwatch
        self.isSecure = isSecure
        method = Self.methods.firstIndex(of: name) ?? Self.methods.count
        if let tracer = Tracer.shared {
            parent = traceparent().flatMap { TraceContext(traceparent: $0) }
            context = tracer.sample(parent: parent)
        }
        Instrument.httpActive.add(1, to: method, attributes)
    }

    // Also if the connection has ended before the answer.
    deinit { Instrument.httpActive.add(-1, to: method, attributes) }

    var traceID: String? { (context ?? parent)?.traceID }

    /// Counts a success that wasn't sampled. Returns false and does nothing if it was so slow that it needs `end`.
    func endWithoutSpan() -> Bool {
        let seconds = stopwatch.seconds
        if let tracer = Tracer.shared, seconds > tracer.sampling.slowSeconds { return false }
        count(seconds, status: 200)
        return true
    }

    private func count(_ seconds: Double, status: Int) {
        let series = ((route?.number ?? -1) * 16 + method) * 1000 + status
        Instrument.httpDuration.add(seconds, to: series, attributes(status))
    }

    func end(_ response: inout Response, _ logger: Logger?) {
        let (seconds, status) = (stopwatch.seconds, response.status.code)
        count(seconds, status: status)
        guard let tracer = Tracer.shared else { return }
        // These take their time, or say with 503 what they were asked.
        let isNotable =
            (status >= 500 && route?.template != "/readyz")
            || (seconds > tracer.sampling.slowSeconds && route?.template != "/v1/scores/bulk" && status != 429)
        let noticed = isNotable ? tracer.notice(parent: parent) : nil
        context = context ?? noticed?.context
        guard let context else { return }
        let name =
            (method < Self.methods.count ? Self.methods[method].rawValue : "HTTP")
            + (route.map { " \($0.template)" } ?? "")
        TraceSpan(name, .server, context, parent: parent?.span, start: Stopwatch.now - UInt64(seconds * 1e9))
            .finish(attributes(status), hasFailed: status >= 500)
        response.headers[Self.header] = context.description
        guard noticed?.isFirst == true else { return }
        Tracer.$current.withValue(context) {
            logger?.warning("\(name) was answered with \(status) after \(Int(seconds * 1000)) ms")
        }
    }

    private var attributes: [Attribute] {
        [
            Attribute("http.request.method", method < Self.methods.count ? Self.methods[method].rawValue : "_OTHER"),
            Attribute("url.scheme", isSecure ? "https" : "http"),
        ]
    }

    private func attributes(_ status: Int) -> [Attribute] {
        var all = attributes + [Attribute("http.response.status_code", status)]
        if let route { all.append(Attribute("http.route", route.template)) }
        if status >= 500 { all.append(Attribute("error.type", String(status))) }
        return all
    }
}
