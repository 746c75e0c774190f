import AsyncIO
import StoragePorts

struct AWSResponse: Sendable {
    let body: [UInt8]
    private let response: OutgoingResponse

    private static let transientCodes: Set<String> = [
        "ConditionalRequestConflict", "IDPCommunicationError", "IncompleteBody", "InternalError", "NoSuchUpload",
        "OperationAborted", "RequestTimeout", "ServiceUnavailable", "SlowDown", "Throttling",
        "XAmzContentSHA256Mismatch",
    ]

    init(_ response: OutgoingResponse) throws(OutgoingError) {
        body = try response.body
        self.response = response
    }

    var status: Int { response.status }
    var xml: XMLFragment { XMLFragment(bytes: body[...]) }

    /// The error code, such as `NoSuchKey`.
    var code: String? { xml.elements("Error").first?["Code"] }

    func header(_ name: String) -> String? { response.header(name) }

    func failure(of action: String) -> ObjectStoreError {
        let code = self.code
        var reason = "\(action) failed with \(status) \(code?.prefix(60) ?? "and an unexpected response")"
        if let detail = advice ?? xml["Message"] {
            reason += ": \(String(detail.prefix(300)).filter { !$0.isNewline })"
        }
        let isBusy = [408, 429].contains(status) || (status >= 500 && status != 501)
        let isCutShort = status == 200 && code == nil
        return isBusy || isCutShort || Self.transientCodes.contains(code ?? "")
            ? .unavailable(reason) : .refused(reason)
    }

    private var advice: String? {
        switch code ?? "" {
        case "NoSuchBucket": "create the bucket first"
        case "InvalidAccessKeyId": "check AWS_ACCESS_KEY_ID"
        case "SignatureDoesNotMatch": "check AWS_SECRET_ACCESS_KEY"
        case "RequestTimeTooSkewed": "check this machine's clock"
        case "PermanentRedirect", "TemporaryRedirect", "AuthorizationHeaderMalformed":
            (header("x-amz-bucket-region") ?? xml["Region"]).map { "set AWS_REGION=\($0)" }
        default: nil
        }
    }
}
