internal import NIOCore

/// The result of one attempt to append.
enum AppendReply: Hashable {
    /// The record is in the log.
    case stored(UInt64, isDuplicate: Bool)
    /// 10071: the subject's last message isn't the expected one.
    case wrongLast(UInt64)
    /// 10164, 10158, 10163, 10008, 10167: another append is in process, or the server is overloaded. Proves nothing.
    case busy(Int)
    /// The stream has no leader, so this attempt reached nobody.
    case noResponders
    case timedOut
    /// The connection was lost after sending.
    case lost
    /// There was no connection, so nothing was sent.
    case notSent
    /// Refused for good. This attempt stored nothing.
    case permanent(PermanentRefusal)
    /// A reply that isn't known to be final. The record may or may not have been stored.
    case unreadable(String)
}

enum PermanentRefusal: Hashable {
    case noSpace(String)
    case invalid(String)
    case failed(String)
}

extension AppendReply {
    /// JetStream's error codes that an append can get. No other code counts as final: 10063, for example, can come
    /// after a majority has stored the record.
    private enum Code {
        /// Another append to the subject is in process, so the last sequence isn't known yet.
        static let wrongLastSequenceUnknown = 10164
        static let duplicateInProcess = 10158
        static let notReady = 10163
        static let unavailable = 10008
        /// The leader's queue is full.
        static let tooManyRequests = 10167
        /// The account's limit, over all its streams.
        static let accountStorageExceeded = 10002
        static let insufficientResources = 10023
        static let storageExceeded = 10047
        static let messageTooLarge = 10054
        static let streamMismatch = 10060
        static let streamSealed = 10109
        /// "maximum bytes exceeded" and other limits of the store.
        static let storeFailed = 10077
    }

    init(_ outcome: RequestOutcome) {
        switch outcome {
        case .reply(let message): self.init(message)
        case .noResponders: self = .noResponders
        case .timedOut: self = .timedOut
        case .lost, .closed: self = .lost
        case .notSent, .sent: self = .notSent
        case .refused(.invalid(let reason)): self = .permanent(.invalid(reason))
        case .refused(.tooLarge(let count, let max)):
            self = .permanent(.invalid("the record has \(count) bytes; the server accepts \(max)"))
        case .refused(.notPermitted): self = .permanent(.failed("the log's user has no permission to publish"))
        }
    }

    /// The sequence in the usual reply, `{"stream":"…","seq":1}`. Nil for any other, which takes the slow decoder.
    private static func sequence(in bytes: UnsafeRawBufferPointer) -> UInt64? {
        let (start, middle) = (#"{"stream":""#.utf8, #"","seq":"#.utf8)
        let rest = bytes.dropFirst(start.count).drop { $0 != UInt8(ascii: "\"") }
        guard bytes.starts(with: start), rest.starts(with: middle), rest.last == UInt8(ascii: "}") else { return nil }
        return UInt64(String(decoding: rest.dropFirst(middle.count).dropLast(), as: UTF8.self))
    }

    init(_ message: Message) {
        if let sequence = message.payload.withUnsafeReadableBytes(Self.sequence), sequence > 0 {
            self = .stored(sequence, isDuplicate: false)
            return
        }
        guard let reply = JetStreamAPI.decode(JetStreamAPI.PublishReply.self, message.payload) else {
            self = .unreadable("the reply isn't valid JSON")
            return
        }
        if let error = reply.error {
            self.init(error)
        } else if let sequence = reply.seq, sequence > 0 {
            self = .stored(sequence, isDuplicate: reply.duplicate ?? false)
        } else {
            self = .unreadable("the reply has neither an error nor a sequence")
        }
    }

    init(_ error: JetStreamAPI.Problem) {
        switch error.err_code ?? 0 {
        case JetStreamAPI.Problem.wrongLastSequence:
            let number = error.description.flatMap { $0.split(separator: " ").last }.flatMap { UInt64($0) }
            self = number.map { .wrongLast($0) } ?? .busy(JetStreamAPI.Problem.wrongLastSequence)
        case Code.wrongLastSequenceUnknown, Code.duplicateInProcess, Code.notReady, Code.unavailable,
            Code.tooManyRequests:
            self = .busy(error.err_code!)
        case Code.insufficientResources, Code.storageExceeded, Code.accountStorageExceeded:
            self = .permanent(.noSpace(error.text))
        // This code covers all errors of the store, and JetStream gives the reason in the text only. "Maximum …
        // exceeded" comes before any replica has stored the record; the others prove nothing.
        case Code.storeFailed where error.description?.contains("maximum") ?? false:
            self = .permanent(.noSpace(error.text))
        case Code.messageTooLarge: self = .permanent(.invalid(error.text))
        case Code.streamMismatch, Code.streamSealed: self = .permanent(.failed(error.text))
        default: self = .unreadable(error.text)
        }
    }
}
