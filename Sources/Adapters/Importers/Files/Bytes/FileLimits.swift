import Formats

/// The limits of every file, as listed in docs/reference/file-formats.md. `ReadBudget` adds lower ones for uploads.
enum FileLimits {
    /// For a file, packed or unpacked.
    static let byteCountMax = 2 << 30
    static let rowByteCountMax = 1 << 20
    /// The limit of Excel.
    static let columnCountMax = 16_384
    /// Unpacked bytes per packed byte, beyond the allowance. Scores reach about 20.
    static let ratioMax = 200
    static let ratioAllowance = 16 << 20

    static let tooLarge = ImportProblem("The file has more than 2 GiB. Split it.")
    static let tooDense = ImportProblem(
        "The file is more than \(ratioMax) times larger once unpacked. Unpack it first, or save it as CSV.")

    static func tooWide(row: Int) -> ImportProblem { ImportProblem("Row \(row) has more than 16,384 cells.") }
}

let damaged = ImportProblem("The file is damaged, or was cut off.")
