package import EventHistories
package import Events
import Leaderboards
package import ShardModel

extension EventType: ByteCoded {
    package func write(to writer: inout ByteWriter) { writer.writeRun(String(rawValue)) }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        guard let letter = try reader.readString().first, let type = EventType(rawValue: letter) else {
            throw .invalid("event type")
        }
        self = type
    }
}

extension EventDocument: FieldCoded {
    package static let layout = Layout(
        Self.init(id:type:at:leaderboard:user:details:), .text(\.id), .value(\.type), .time(\.at), .text(\.leaderboard),
        .optionalText(\.user), .text(\.details)
    ).then(.optional(\.hiddenMark))
}

extension EventPlace: FieldCoded {
    package static let layout = Layout(Self.init(turn:number:), .fixed(\.turn), .fixed(\.number))
}

extension EventPage: FieldCoded {
    package static let layout = Layout(
        Self.init(events:places:end:hasMore:), .value(\.events), .value(\.places), .value(\.end), .flag(\.hasMore))
}
