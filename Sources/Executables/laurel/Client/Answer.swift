import Formats
import Foundation

/// A part of a response of the admin API: what this command knows of it, and the whole document as it was received.
///
/// --json prints the document, so it includes fields that only newer nodes have.
struct Answer<Content: Decodable & Sendable>: Decodable, Sendable {
    var content: Content
    var document: JSONValue

    init(_ content: Content, document: JSONValue) {
        self.content = content
        self.document = document
    }

    init(from decoder: any Decoder) throws {
        content = try Content(from: decoder)
        document = try JSONValue(from: decoder)
    }
}

/// A list, or a part of one.
struct Page<Item: Decodable & Sendable>: Decodable, Sendable {
    var items: [Answer<Item>]
    /// Where the next part begins. Nil: this is the last one.
    var next: String?
    /// Only in lists of nodes and shards. False if the control database can't be read.
    var ordersKnown: Bool?
}

/// An error as the admin API describes it (RFC 9457).
struct Problem: Decodable, Sendable {
    var title: String?
    var detail: String?
    var code: String?
    /// The invalid fields of the request.
    var errors: [Field]?

    struct Field: Decodable, Sendable {
        var field: String?
        var message: String?
    }
}

extension JSONDecoder {
    /// Reads `created_at` as `createdAt`. The keys of dictionaries stay as they are.
    static var adminAPI: JSONDecoder {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        return decoder
    }
}
