/// A header field that is recognised while the head is read.
enum KnownField: UInt8 {
    case apiKey, authorization, project, signature, contentType, idempotencyKey, requestID
    case origin, fetchSite, acceptEncoding, traceparent, userAgent, forwardedFor, forwarded
    case host, contentLength, connection
    /// Affects where a request ends, or what follows it.
    case framing
    /// Asks for something that only the general path does.
    case general

    /// Precondition: the name has no control characters.
    init?(_ name: UnsafeRawBufferPointer) {
        switch name.count {
        case 4 where name.matches("host"): self = .host
        case 6 where name.matches("origin"): self = .origin
        case 6 where name.matches("expect"): self = .framing
        case 7 where name.matches("upgrade"): self = .framing
        case 9 where name.matches("x-api-key"): self = .apiKey
        case 9 where name.matches("forwarded"): self = .forwarded
        case 10 where name.matches("user-agent"): self = .userAgent
        case 10 where name.matches("connection"): self = .connection
        case 11 where name.matches("traceparent"): self = .traceparent
        case 12 where name.matches("content-type"): self = .contentType
        case 12 where name.matches("x-request-id"): self = .requestID
        case 12 where name.matches("laurel-names"): self = .general
        case 13 where name.matches("laurel-export"): self = .general
        case 13 where name.matches("authorization"): self = .authorization
        case 14 where name.matches("content-length"): self = .contentLength
        case 14 where name.matches("laurel-project"): self = .project
        case 14 where name.matches("sec-fetch-site"): self = .fetchSite
        case 15 where name.matches("idempotency-key"): self = .idempotencyKey
        case 15 where name.matches("accept-encoding"): self = .acceptEncoding
        case 15 where name.matches("x-forwarded-for"): self = .forwardedFor
        case 6 where name.matches("prefer"): self = .general
        case 15 where name.matches("idempotency-age"): self = .general
        case 16 where name.matches("laurel-signature"): self = .signature
        case 16 where name.matches("content-encoding"): self = .general
        case 16 where name.matches("proxy-connection"): self = .framing
        case 17 where name.matches("transfer-encoding"): self = .framing
        default: return nil
        }
    }

    var bit: UInt32 { 1 &<< UInt32(rawValue) }
}
