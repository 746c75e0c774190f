import Codecs
package import HTTPServing
import HTTPTypes
import HummingbirdCore
package import Logging
package import NIOCore
package import Telemetry

/// Serves `/metrics`, which says nothing of any project, and `/metrics/projects`.
package func makeMetricsServer(
    configuration: ListenerConfiguration, metrics: @escaping @Sendable () -> [MetricFamily],
    onRunning: @escaping @Sendable (any Channel) async -> Void, logger: Logger
) -> HTTPListener {
    let routes = [(path: "/metrics", isOfProjects: false), (path: "/metrics/projects", isOfProjects: true)]
    let table = RouteTable(routes) { $0.path }
    return .http1(configuration, onRunning: onRunning, logger: logger) { request, _ in
        let segments = request.uri.path.split(separator: "/").map { String($0) }
        guard request.method == .get, let route = table.first(segments: segments)?.route else {
            return Response(status: .notFound)
        }
        let families = metrics().filter { $0.metric.isOfProjects == route.isOfProjects }
        var body = ByteBuffer(string: PrometheusText.text(families))
        var headers: HTTPFields = [.contentType: PrometheusText.contentType]
        if request.headers[.acceptEncoding]?.split(whereSeparator: ", ".contains).contains("gzip") == true {
            (body, headers[.contentEncoding]) = (body.gzipped(), "gzip")
        }
        return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: body))
    }
}
