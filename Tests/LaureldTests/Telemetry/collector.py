#!/usr/bin/env python3
"""Takes OTLP and webhooks on a free port of 127.0.0.1, decodes them with the official classes, and prints a line for each item.

    collector.py [MOOD...]

The first requests with spans get the moods in turn: a status, `half` for an answer that breaks off, or `partial` for one that
rejects a span.
"""

import gzip
import http.server
import os
import sys
from typing import Any

from opentelemetry.proto.collector.logs.v1.logs_service_pb2 import ExportLogsServiceRequest
from opentelemetry.proto.collector.metrics.v1.metrics_service_pb2 import ExportMetricsServiceRequest
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest, ExportTraceServiceResponse

MOODS = sys.argv[1:]


def say(*fields: object) -> None:
    os.write(1, ("|".join(map(str, fields)) + "\n").encode())


def decoded(kind: Any, body: bytes) -> Any:
    request = kind.FromString(body)
    size = request.ByteSize()
    request.DiscardUnknownFields()
    assert request.ByteSize() == size, "unknown fields"
    return request


def attributes(owner: Any) -> dict[str, Any]:
    return {pair.key: getattr(pair.value, pair.value.WhichOneof("value")) for pair in owner.attributes}


def traces(body: bytes) -> None:
    (part,) = decoded(ExportTraceServiceRequest, body).resource_spans
    node = attributes(part.resource)["service.instance.id"]
    for span in part.scope_spans[0].spans:
        assert 10**18 < span.start_time_unix_nano <= span.end_time_unix_nano
        say("span", span.trace_id.hex(), span.span_id.hex(), span.parent_span_id.hex(), span.name, node, span.status.code)


def logs(body: bytes) -> None:
    for line in decoded(ExportLogsServiceRequest, body).resource_logs[0].scope_logs[0].log_records:
        say("log", line.trace_id.hex(), line.severity_number, line.body.string_value)


def metrics(body: bytes) -> None:
    for metric in decoded(ExportMetricsServiceRequest, body).resource_metrics[0].scope_metrics[0].metrics:
        for point in metric.histogram.data_points:
            assert sum(point.bucket_counts) == point.count and len(point.bucket_counts) == len(point.explicit_bounds) + 1
            say("metric", metric.name, metric.unit, *attributes(point).values(), point.count)
        for point in [*metric.sum.data_points, *metric.gauge.data_points]:
            say("metric", metric.name, metric.unit, *attributes(point).values(), point.as_double)


class Collector(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["content-length"]))
        mood = MOODS.pop(0) if MOODS and self.path == "/v1/traces" else "200"
        say("request", self.path, mood, self.headers["traceparent"] or self.headers["authorization"])
        if self.path != "/hook" and mood in ("200", "partial"):
            assert self.headers["content-type"] == "application/x-protobuf"
            reader = {"/v1/traces": traces, "/v1/logs": logs, "/v1/metrics": metrics}[self.path]
            reader(gzip.decompress(body) if self.headers["content-encoding"] == "gzip" else body)
        rejection = ExportTraceServiceResponse(partial_success={"rejected_spans": 1, "error_message": "too old"})
        answer = b"" if mood.isdigit() else rejection.SerializeToString()
        self.send_response(int(mood) if mood.isdigit() else 200)
        self.send_header("retry-after", "1")
        self.send_header("content-length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer[:3] if mood == "half" else answer)

    def log_message(self, *arguments: object) -> None:
        pass


if __name__ == "__main__":
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Collector)
    say("port", server.server_port)
    server.serve_forever()
