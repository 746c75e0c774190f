package import NIOCore

/// A reply as a client sees it.
package indirect enum Reply: Sendable, Hashable {
    /// Also the null bulk and null array of version 2.
    case null
    case simpleString(String)
    /// The text with its code, as in `ERR no such board`.
    case error(String)
    case integer(Int64)
    case bulk(ByteBuffer)
    case array([Reply])
    case map([Pair])
    case set([Reply])
    /// An out-of-band message.
    case push([Reply])
    case double(Double)
    case boolean(Bool)
    /// Human-readable text. `format` has three letters.
    case verbatim(format: String, text: String)
    /// A decimal integer of any length.
    case bigNumber(String)

    package struct Pair: Sendable, Hashable {
        package let key: Reply
        package let value: Reply

        package init(key: Reply, value: Reply) {
            self.key = key
            self.value = value
        }
    }

    /// A bulk string with the text's UTF-8.
    package static func bulk(_ text: String) -> Reply { .bulk(ByteBuffer(string: text)) }
}

/// The bytes aren't a valid reply. The connection can't be used any more.
package enum ReplyError: Error, Hashable, Sendable {
    case unknownType(UInt8)
    case invalidLength
    case invalidValue
    /// A line doesn't end with CR LF.
    case missingLineEnd
    case lineTooLong
    case tooDeep
    case tooManyElements
}
