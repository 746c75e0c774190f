import Leaderboards
import PageParts

/// The fields of a leaderboard's definition. They are named as in `DefinitionProblem.field`, which puts each problem
/// beside its field.
struct DefinitionFields {
    /// Windows or dimensions to choose from. Options go by row key, so that they survive a rename.
    typealias References = [FormBinder.Choice<String>]

    let form: FormBinder
    /// Whether the leaderboard exists, which locks whatever decides the order of its entries.
    let exists: Bool
    let now: Timestamp
    /// The time zone of new windows.
    let timeZone: String

    func bind(_ id: inout String, _ definition: inout LeaderboardDefinition) {
        form.section("Name", "Your game sends scores to the ID. Players see the title.") {
            form.locked(if: exists) {
                form.input("id", "ID", &id, .plain, hint: "Letters, digits and _-.: without spaces.")
            }
            if !exists, let problem = NewBoard.problem(withID: id) { form.fail("id", problem) }
            form.input("title", "Title", &definition.title, FieldFormat.plain.optional)
        }
        let stored = definition.notations[0]
        scores(&definition)
        let notation = exists ? stored : definition.notations[0]
        let minimum = FieldFormat.score(of: definition.columns.first ?? Template.points, notation).optional
        let windows = seasons(&definition.windows)
        let dimensions = dimensions(&definition)
        contest(&definition.contest, windows, dimensions, minimum)
        if !exists, definition.cohortWindow != nil, !definition.dimensions.contains(Tournament.cohortDimension) {
            definition.dimensions.append(Tournament.cohortDimension)
        }
        form.section("Expiry", "Leave these empty to keep everything. What expires is deleted permanently.") {
            form.scope = ("expire-", "expire.")
            defer { form.scope = ("", "") }
            limit("idle_days", "Days until idle players leave", &definition.expiry.idleDays)
            limit("seasons_kept", "Past seasons to keep", &definition.expiry.seasonsKept)
        }
    }

    func limit(_ field: String, _ label: String, _ value: inout Int?, hint: String? = nil) {
        form.input(field, label, &value, FieldFormat.count.optional, hint: hint)
    }

    private static let operators: [FormBinder.Choice<Column.Operator>] =
        NewBoard.operations + [
            ("min", .min, "the lowest value"), ("max", .max, "the highest value"),
            ("count", .count, "the number of scores"),
        ]
    private static let ties: [FormBinder.Choice<TieRule>] = [
        ("first", .first, "the earlier score wins"), ("last", .last, "the later score wins"),
        ("shared_with_gap", .sharedWithGap, "share a place: 1, 1, 3"),
        ("shared_dense", .sharedDense, "share a place: 1, 1, 2"), ("member", .member, "sort by player ID"),
    ]
    private static let formats: [FormBinder.Choice<Notation.Format?>] = [
        ("", nil, "none"), ("number", .number, "number: 83,456"),
        ("duration_ms", .milliseconds, "time, in milliseconds"), ("duration_s", .seconds, "time, in seconds"),
    ]

    private func scores(_ definition: inout LeaderboardDefinition) {
        var rows = definition.columns.enumerated().map { ($1, definition.notations[$0]) }
        let list = FormBinder.List<(Column, Notation?)>(
            field: "columns", title: "Column", countMax: Score.columnCountMax, isFixed: exists,
            blanks: [("Add a column", (Template.points, nil))])
        form.section("Scores", "Players are ranked by the first column. Further columns break ties.") {
            form.list(list, &rows) { row, _ in column(&row.0, &row.1) }
            form.locked(if: exists) { form.select("tie", "Ties", &definition.tie, Self.ties) }
            form.toggle(
                "build_required", "Game build with each score", &definition.contest.builds.isRequired, off: "optional",
                on: "required")
            limit(
                "max_attachment_bytes", "Largest attachment, in bytes", &definition.attachmentByteCountMax,
                hint: "For replays and ghosts. Empty allows 1 MiB, and 0 none.")
        }
        (definition.columns, definition.notations) = (rows.map(\.0), [:])
        for (index, row) in rows.enumerated() { definition.notations[index] = row.1 }
    }

    private func column(_ column: inout Column, _ notation: inout Notation?) {
        form.locked(if: exists) {
            form.input("name", "Name", &column.name, .plain)
            form.select("operator", "What counts", &column.operator, Self.operators)
            form.select(
                "order", "What is better", &column.order,
                [("desc", .descending, "high scores"), ("asc", .ascending, "low scores")])
            form.select(
                "type", "Values", &column.type,
                [("integer", .integer, "whole numbers"), ("decimal", .decimal, "decimals")])
        }
        var (format, unit) = (notation?.format, notation?.unit)
        form.select("format", "Format", &format, Self.formats)
        form.input("unit", "Unit", &unit, FieldFormat.plain.optional, hint: "Optional, such as m or coins.")
        // A new format must not rescale stored bounds, as the game keeps sending the same numbers.
        let stored = notation
        notation = Notation(format: format, unit: unit)
        form.more("Bounds and rounding") {
            let score = FieldFormat.score(of: column, exists ? stored : notation).optional
            form.input("min", "Lowest possible score", &column.minimum, score)
            form.input("max", "Highest possible score", &column.maximum, score)
            form.locked(if: exists) {
                limit("decimals", "Decimal places", &column.decimals, hint: "Makes sums of decimals exact.")
            }
        }
    }

    /// Returns the dimensions that groups and cohorts can use.
    private func dimensions(_ definition: inout LeaderboardDefinition) -> References {
        var rows = definition.dimensions.map {
            (name: $0, isOfRun: definition.runDimensions.contains($0), values: definition.allowedValues[$0])
        }
        if exists, rows.isEmpty { return [] }
        var keys: [String] = []
        let list = FormBinder.List(
            field: "dimensions", title: "Dimension", countMax: LeaderboardDefinition.dimensionCountMax, isFixed: exists,
            blanks: [("Add a dimension", (name: "country", isOfRun: false, values: [String]?.none))])
        form.section("Dimensions", "Each value of a dimension, such as a country, clan or track, has its own ranking.")
        {
            keys = form.list(list, &rows) { row, _ in
                form.locked(if: exists) {
                    form.input("name", "Name", &row.name, .plain)
                    form.toggle("run", "Describes", &row.isOfRun, off: "the player", on: "the run")
                }
                if exists, definition.isCohort(row.name) { return }
                form.wide {
                    form.input(
                        "values", "Allowed values", &row.values, FieldFormat.dimensionValues.optional,
                        hint: "Separated by commas. If this is empty, any player can add a value.")
                }
            }
        }
        definition.dimensions = rows.map(\.name)
        definition.runDimensions = Set(rows.filter(\.isOfRun).map(\.name))
        definition.allowedValues = [:]
        for row in rows { definition.allowedValues[row.name] = row.values }
        return zip(keys, rows).filter { !$1.isOfRun && !(exists && definition.isCohort($1.name)) }
            .map { ($0, $1.name, $1.name) }
    }
}
