package import Leaderboards

/// What a game declares about a level, which is a value of a run dimension.
package struct LevelSettings: Hashable, Sendable, FieldCoded {
    package static let titleByteCountMax = 128

    package var title: String?
    /// Bounds of the first column, in addition to the definition's.
    package var minimum: Column.Value?
    package var maximum: Column.Value?
    /// A retired level can be read, but takes no scores and doesn't count in open standings.
    package var isRetired: Bool

    package init(
        title: String? = nil, minimum: Column.Value? = nil, maximum: Column.Value? = nil, isRetired: Bool = false
    ) {
        (self.title, self.minimum, self.maximum, self.isRetired) = (title, minimum, maximum, isRetired)
    }

    package static let layout = Layout(
        Self.init(title:minimum:maximum:isRetired:), .optionalText(\.title), .optional(\.minimum, of: bound),
        .optional(\.maximum, of: bound), .flag(\.isRetired))

    /// Stored as a score with one column.
    private static var bound: ByteField<Column.Value, Column.Value, KeyPath<Column.Value, Column.Value>> {
        .init(\.self) {
            Score([$1]).write(to: &$0)
        } read: { reader throws(ByteReader.Problem) in
            try Score(from: &reader).value(0)
        }
    }
}

/// A level without its ranking.
package struct Level: Hashable, Sendable, FieldCoded {
    /// For how long a clear can be undone.
    package static let undoTime = Duration.seconds(7 * 86_400)

    package var value: String
    /// Nil unless the level was declared.
    package var settings: LevelSettings?
    /// When it was last cleared, by the leaderboard's clock.
    package var clearedAt: Timestamp?
    /// Whether that clear is still removing entries.
    package var isClearing: Bool

    package init(value: String, settings: LevelSettings?, clearedAt: Timestamp?, isClearing: Bool) {
        (self.value, self.settings, self.clearedAt, self.isClearing) = (value, settings, clearedAt, isClearing)
    }

    /// Its title, or else its value.
    package var label: String { settings?.title ?? value }
    package var isRetired: Bool { settings?.isRetired == true }

    package static let layout = Layout(
        Self.init, .text(\.value), .optional(\.settings), .optionalTime(\.clearedAt), .flag(\.isClearing))
}

/// Names a level in a command.
package struct LevelName: Hashable, Sendable, FieldCoded {
    /// Nil for the leaderboard's first run dimension.
    package var dimension: String?
    package var value: String

    package init(dimension: String?, value: String) { (self.dimension, self.value) = (dimension, value) }

    package static let layout = Layout(Self.init, .optionalText(\.dimension), .text(\.value))
}

/// A level after a command.
package struct LevelChange: Hashable, Sendable, FieldCoded {
    package var dimension: String
    package var level: Level
    package var isChange: Bool

    package init(dimension: String, level: Level, isChange: Bool) {
        (self.dimension, self.level, self.isChange) = (dimension, level, isChange)
    }

    package static let layout = Layout(Self.init, .text(\.dimension), .value(\.level), .flag(\.isChange))
}
