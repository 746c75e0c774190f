import Formats
import HTTPTypes
import Logging
import Telemetry

/// Measures and traces one request. The short path reuses it for others with the same method.
///
/// Sendable because only the request's current holder accesses it.
final class RequestWatch: @unchecked Sendable {
    var route: Route?
    /// Set from the start if the request is sampled, and at its end if it was slow or failed.
    private(set) var context: TraceContext?
    private var parent: TraceContext?
    private var stopwatch: Stopwatch
    private var isActive = false
    /// A copy, because the cores would compete for the tracer's reference count on each request.
    private let sampling = Tracer.shared?.sampling
    private lazy var activeCount = Instrument.httpActive.series(method, attributes)
    private var lastDurations: (number: Int, series: Instrument.Series)?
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
        guard let stopwatch = Stopwatch() else { return nil }
        return RequestWatch(method, traceparent, stopwatch, isSecure: isSecure)
    }

    private init(_ name: HTTPRequest.Method, _ traceparent: () -> String?, _ stopwatch: Stopwatch, isSecure: Bool) {
        self.stopwatch = stopwatch
        self.isSecure = isSecure
        method = Self.methods.firstIndex(of: name) ?? Self.methods.count
        restart(stopwatch, traceparent: traceparent())
    }

    // Also if the connection has ended before the answer.
    deinit { stop() }

    /// Precondition: it is stopped.
    func restart(_ stopwatch: Stopwatch, traceparent: @autoclosure () -> String?) {
        (self.stopwatch, isActive) = (stopwatch, true)
        activeCount.add(1)
        guard let sampling else { return }
        if let header = traceparent() { parent = TraceContext(traceparent: header) } else { parent = nil }
        let isSelected = sampling.selects(parent: parent, seed: stopwatch.start)
        context = isSelected ? Tracer.shared?.sample(parent: parent, seed: stopwatch.start) : nil
    }

    func stop() { if exchange(&isActive, with: false) { activeCount.add(-1) } }

    var traceID: String? { (context ?? parent)?.traceID }

    /// Counts a request that wasn't sampled. Returns false and does nothing if it was so slow that it needs `end`.
    func endWithoutSpan(status: Int = 200) -> Bool {
        let seconds = stopwatch.seconds
        if let sampling, seconds > sampling.slowSeconds { return false }
        count(seconds, status: status)
        return true
    }

    private func count(_ seconds: Double, status: Int) {
        let number = ((route?.number ?? -1) * 16 + method) * 1000 + status
        if lastDurations?.number != number {
            lastDurations = (number, Instrument.httpDuration.series(number, attributes(status)))
        }
        lastDurations?.series.add(seconds)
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
            logger?.warning("\(name) returned \(status) after \(Int(seconds * 1000)) ms")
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
