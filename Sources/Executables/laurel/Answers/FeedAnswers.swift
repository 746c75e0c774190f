import Formats

/// A page of events. `next` is always there, to be asked with later.
struct EventPage: Decodable, Sendable {
    var items: [Answer<Event>]
    var next: String
    var more: Bool
}

struct Event: Decodable, Sendable {
    var type: String
    var timestamp: String
    var data: [String: JSONValue]
}

struct FeedStatus: Decodable, Sendable {
    var waitingBytes: Int64?
    var heldBytesMax: Int?
    var waitingRecords: Int64?
    var problem: String?
    var gaps: [JSONValue]
}
