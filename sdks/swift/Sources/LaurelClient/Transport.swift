import Foundation

#if canImport(FoundationNetworking)
import FoundationNetworking
#endif

struct Request: Sendable {
    let method: String
    let path: String
    let body: String?
    /// With names in small letters.
    var headers: [String: String]
    /// Whether it is safe to retry without an idempotency key.
    var isIdempotent: Bool

    init(_ method: String, _ path: String, body: String? = nil, headers: [String: String] = [:]) {
        (self.method, self.path, self.body) = (method, path, body)
        let isRanks = method == "POST" && path.prefix { $0 != "?" }.hasSuffix("/ranks")
        isIdempotent = isRanks || ["GET", "PUT"].contains(method)
        self.headers = body == nil ? [:] : ["content-type": "application/json"]
        for (name, value) in headers { self.headers[name.lowercased()] = value }
    }
}

struct Head: Sendable {
    let status: Int
    let type: String
    let requestID: String?
    let retryAfter: Duration?
}

/// HTTP by `URLSession`, through a delegate: on Linux nothing else returns a body while it arrives.
final class Transport: Sendable {
    enum Part: Sendable {
        case body(Data)
        case end(Head)
    }

    private let delegate = Delegate()
    private let session: URLSession

    init() {
        let configuration = URLSessionConfiguration.ephemeral
        configuration.urlCache = nil
        configuration.httpShouldSetCookies = false
        // Each stream keeps one.
        configuration.httpMaximumConnectionsPerHost = 64
        session = URLSession(configuration: configuration, delegate: delegate, delegateQueue: nil)
    }

    deinit { session.finishTasksAndInvalidate() }

    func send(_ request: Request, to url: URL, silenceMax: Duration) -> AsyncThrowingStream<Part, any Error> {
        var outgoing = URLRequest(url: url, timeoutInterval: silenceMax / .seconds(1))
        outgoing.httpMethod = request.method
        outgoing.allHTTPHeaderFields = request.headers
        outgoing.httpBody = request.body.map { Data($0.utf8) }
        let task = session.dataTask(with: outgoing)
        return AsyncThrowingStream { continuation in
            delegate[task] = continuation
            continuation.onTermination = { if case .cancelled = $0 { task.cancel() } }
            task.resume()
        }
    }
}

/// Sendable because the lock guards `receivers`.
private final class Delegate: NSObject, URLSessionDataDelegate, @unchecked Sendable {
    typealias Receiver = AsyncThrowingStream<Transport.Part, any Error>.Continuation

    private let lock = NSLock()
    private var receivers: [Int: Receiver] = [:]

    subscript(task: URLSessionTask) -> Receiver? {
        get { lock.withLock { receivers[task.taskIdentifier] } }
        set { lock.withLock { receivers[task.taskIdentifier] = newValue } }
    }

    func urlSession(_ session: URLSession, dataTask: URLSessionDataTask, didReceive data: Data) {
        self[dataTask]?.yield(.body(data))
    }

    func urlSession(_ session: URLSession, task: URLSessionTask, didCompleteWithError error: (any Error)?) {
        guard let receiver = self[task] else { return }
        self[task] = nil
        guard error == nil, let response = task.response as? HTTPURLResponse else {
            let code = (error as? URLError)?.code == .timedOut ? "timeout" : "network"
            return receiver.finish(throwing: LaurelError(code, error?.localizedDescription ?? "No answer."))
        }
        let header = response.value(forHTTPHeaderField:)
        let head = Head(
            status: response.statusCode, type: header("Content-Type") ?? "", requestID: header("X-Request-Id"),
            retryAfter: header("Retry-After").flatMap { UInt32($0) }.map { .seconds($0) })
        receiver.yield(.end(head))
        receiver.finish()
    }

    /// On Linux, curl repeats a request whose kept connection broke, and Foundation can't rewind its body: it would wait for the timeout.
    func urlSession(
        _ session: URLSession, task: URLSessionTask,
        needNewBodyStream completionHandler: @escaping @Sendable (InputStream?) -> Void
    ) {
        completionHandler(nil)
        self[task]?.finish(throwing: LaurelError("network", "The connection was closed."))
        // Cancelling waits for the queue that this runs on.
        Task { task.cancel() }
    }

    /// A redirect would take the key elsewhere.
    func urlSession(
        _ session: URLSession, task: URLSessionTask, willPerformHTTPRedirection response: HTTPURLResponse,
        newRequest request: URLRequest, completionHandler: @escaping @Sendable (URLRequest?) -> Void
    ) { completionHandler(nil) }
}
