import Codecs
import HTTPServing
import HTTPTypes
import Hummingbird
import HummingbirdCore
package import Logging
package import NIOCore
package import ServiceLifecycle
package import Telemetry

/// Serves `/metrics`, which says nothing of any project, and `/metrics/projects`.
package func makeMetricsServer(
    host: String, port: Int, idleTimeout: TimeAmount, metrics: @escaping @Sendable () -> [MetricFamily],
    onRunning: @escaping @Sendable (any Channel) async -> Void, logger: Logger
) -> any Service {
    let router = Router()
    for (path, isOfProjects) in [("metrics", false), ("metrics/projects", true)] {
        router.get(RouterPath(path)) { request, _ in
            var body = ByteBuffer(
                string: PrometheusText.text(metrics().filter { $0.metric.isOfProjects == isOfProjects }))
            var headers: HTTPFields = [.contentType: PrometheusText.contentType]
            if request.headers[.acceptEncoding]?.split(whereSeparator: ", ".contains).contains("gzip") == true {
                (body, headers[.contentEncoding]) = (body.gzipped(), "gzip")
            }
            return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: body))
        }
    }
    return Application(
        router: router,
        server: HTTPServerBuilder { responder in
            KeepAliveChannel(HTTP1Channel(responder: responder, configuration: .init(idleTimeout: idleTimeout)))
        },
        configuration: .init(
            address: .hostname(host, port: port), availableConnectionsDelegate: .maximum(64, logger: logger)),
        onServerRunning: onRunning, logger: logger)
}
