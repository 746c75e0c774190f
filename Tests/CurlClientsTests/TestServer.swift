import Admission
import AsyncIO
import CurlClients
import TestSupport
import Testing

/// A server on one port of 127.0.0.1 and 127.0.0.2, whose behaviour the path selects. On that port, 127.0.0.3 refuses
/// connections, and 127.0.0.4 never accepts them.
final class TestServer: Sendable {
    enum Security: String { case plain, tls, mutual }

    let port: String
    let files: HeldDirectory
    private let security: Security
    private let process: ChildProcess

    init(_ security: Security = .plain) throws {
        let files = try HeldDirectory()
        if security != .plain { try makeCertificates(in: files.path) }
        let process = try ChildProcess(
            ["/usr/bin/python3", "-u", "-c", Self.program, security.rawValue, "\(try freePort())"],
            directory: files.path)
        port = String(try #require(process.output.line(containing: "port ")?.split(separator: " ").last))
        self.files = files
        self.security = security
        self.process = process
    }

    func end() { process.end() }

    /// A client that trusts this server, and resolves every name to `addresses`.
    func client(
        _ addresses: [String] = ["127.0.0.1"], _ change: (inout CurlHTTPClient.Configuration) -> Void = { _ in }
    ) -> CurlHTTPClient {
        var configuration = CurlHTTPClient.Configuration(trust: OutboundTrust(only: files.subpath("ca.crt")))
        configuration.resolve = { _ in addresses.compactMap { IPAddress($0) } }
        change(&configuration)
        return CurlHTTPClient(configuration)
    }

    func request(_ path: String, host: String = "localhost", _ change: (inout OutgoingRequest) -> Void = { _ in })
        -> OutgoingRequest
    {
        let url = "\(security == .plain ? "http" : "https")://\(host):\(port)\(path)"
        var request = OutgoingRequest("GET", url, policy: .unrestricted, timeout: .seconds(patience))
        request.connectTimeout = .seconds(patience)
        change(&request)
        return request
    }

    /// Waits until the server has noted an event: a path, or `closed` followed by a connection's last path.
    func wait(for event: String) async throws { _ = try await client().send(request("/wait?\(event)")) }

    private static let program = #"""
        import collections, socket, ssl, sys, threading

        events, changed = collections.Counter(), threading.Condition()
        OK = b"HTTP/1.1 200 OK\r\n"
        LAST = {
            "/drop": b"", "/junk": b"SSH-2.0\r\n", "/half": OK + b"A: b\r\n", "/until-close": OK + b"\r\nall",
            "/cut": OK + b"Content-Length: 9\r\n\r\nabc", "/headers": OK + b"A: b\r\n" * 20000 + b"\r\n",
            "/huge-status": b"HTTP/2 2147483647\r\nContent-Length: 0\r\n\r\n",
            "/huge-header": OK + b"A: " + b"b" * 200000 + b"\r\n\r\n",
        }
        RAW = {
            "/silent": b"", "/stalled": OK + b"Content-Length: 9\r\n\r\nabc",
            "/moved": b"HTTP/1.1 302 Found\r\nLocation: /peer\r\nContent-Length: 0\r\n\r\n",
            "/hints": b"HTTP/1.1 103 Hints\r\nA: early\r\n\r\n" + OK
                + b"a:  b: c \r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\nLate: x\r\n\r\n",
        }

        def note(event):
            with changed:
                events[event] += 1
                changed.notify_all()

        def wait(event):
            with changed:
                changed.wait_for(lambda: events[event])

        def serve(peer):
            path = ""
            try:
                peer = tls.wrap_socket(peer, server_side=True) if tls else peer
                stream = peer.makefile("rb")
                while head := list(iter(lambda: stream.readline().strip().decode(), "")):
                    path, _, query = head[0].split()[1].partition("?")
                    body = stream.read(sum(int(line[15:]) for line in head if line.startswith("Content-Length:")))
                    note(path)
                    if path in LAST:
                        peer.sendall(LAST[path])
                        return peer.shutdown(socket.SHUT_WR)
                    if path in RAW:
                        peer.sendall(RAW[path])
                        continue
                    if path == "/large":
                        peer.sendall(OK + b"Transfer-Encoding: chunked\r\n\r\n")
                        for number in range(200):
                            peer.sendall(b"2710\r\n" + bytes([number]) * 10000 + b"\r\n")
                        peer.sendall(b"0\r\n\r\n")
                        continue
                    if path == "/wait":
                        wait(query)
                    text = {"/peer": peer.getpeername()[1], "/address": peer.getsockname()[0], "/count": events[query]}
                    text["/resumed"] = tls and peer.session_reused
                    body = body if path == "/echo" else str(text.get(path, "|".join(head))).encode()
                    peer.sendall(OK + b"Content-Length: %d\r\n\r\n" % len(body) + body * (head[0][:4] != "HEAD"))
                    if path == "/last":
                        wait("/leave")
                        peer.setblocking(False)
                        return peer.unwrap() if tls else peer.shutdown(socket.SHUT_WR)
            except OSError:
                pass
            finally:
                note("closed" + path)

        def accept(listener):
            while True:
                threading.Thread(target=serve, args=[listener.accept()[0]]).start()

        tls = None
        if sys.argv[1] != "plain":
            tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile="ca.crt")
            tls.load_cert_chain("server.crt", "server.key")
            tls.verify_mode = ssl.CERT_REQUIRED if sys.argv[1] == "mutual" else ssl.CERT_NONE
        first = socket.create_server(("127.0.0.1", int(sys.argv[2])), backlog=1024)
        port = first.getsockname()[1]
        threading.Thread(target=accept, args=[socket.create_server(("127.0.0.2", port))]).start()
        refusing = socket.socket()
        refusing.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        refusing.bind(("127.0.0.3", port))
        full = socket.create_server(("127.0.0.4", port), backlog=0)
        filler = socket.create_connection(("127.0.0.4", port))
        print("port", port)
        accept(first)
        """#
}

extension CurlHTTPClient {
    func text(_ request: OutgoingRequest) async throws -> String {
        String(decoding: try await send(request).body, as: UTF8.self)
    }

    /// The error of the request or of its response's body.
    func failure(_ request: OutgoingRequest) async -> OutgoingError? {
        do { return try await send(request).failure } catch { return error }
    }
}
