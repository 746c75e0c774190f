import Formats
import Leaderboards

/// What the sheets of a workbook share, and where they are. Relationship files give the path of each part.
struct WorkbookParts {
    struct Sheet {
        let title: String
        let path: String
        let isHidden: Bool
    }

    private(set) var sheets: [Sheet] = []
    private let strings: SharedStrings
    private let formats: [NumberFormat]
    private var epoch = -25_569

    init(_ archive: ZipArchive) throws {
        let path = try Relationships(of: "", in: archive).byType["officeDocument"] ?? "xl/workbook.xml"
        guard !path.hasSuffix(".bin"), let index = try archive.entry(path) else { throw Self.otherArchive }
        let links = try Relationships(of: path, in: archive)
        strings = try SharedStrings(
            archive.entry(
                links.byType["sharedStrings"] ?? "xl/sharedStrings.xml", byteCountMax: SharedStrings.partByteCountMax))
        formats = try NumberFormat.all(in: archive.entry(links.byType["styles"] ?? "xl/styles.xml"))
        try XMLReader.read(index) { event in
            guard case .start(let name, let attributes) = event else { return }
            if ["1", "true"].contains(attributes["date1904"]) { epoch = -24_107 }
            guard name == "sheet" else { return }
            sheets.append(
                Sheet(
                    title: attributes["name"] ?? "", path: links.byID[attributes["id"] ?? ""] ?? "",
                    isHidden: ["hidden", "veryHidden"].contains(attributes["state"])))
        }
        if sheets.isEmpty { throw Self.otherArchive }
    }

    func cell(_ text: String, type: String, style: Int) throws -> Cell {
        switch type {
        case "n": return (formats.indices.contains(style) ? formats[style] : .plain).cell(text, epoch: epoch)
        case "b": return .text(text == "1" ? "TRUE" : "FALSE")
        case "e": return .error(text)
        case "s":
            guard let index = ClientNumber.integer(text, in: ClientNumber.safeCounts), let shared = strings[index]
            else { throw damaged }
            return .text(shared)
        default: return .text(text)
        }
    }

    private static let otherArchive = ImportProblem(
        "The file is an archive, but not an .xlsx workbook. Unpack it, or save it as .xlsx or CSV.")
}

/// The paths of the parts that one part refers to.
private struct Relationships {
    private(set) var byID: [String: String] = [:]
    /// By the last word of the type's URL.
    private(set) var byType: [String: String] = [:]

    private static let pathByteCountMax = 255

    init(of part: String, in archive: ZipArchive) throws {
        guard part.utf8.count <= Self.pathByteCountMax else { throw damaged }
        var folder = part.split(separator: "/")
        let name = folder.popLast() ?? ""
        try XMLReader.read(archive.entry((folder + ["_rels", "\(name).rels"]).joined(separator: "/"))) { event in
            guard case .start(_, let attributes) = event, let target = attributes["Target"] else { return }
            var steps = target.hasPrefix("/") ? [] : folder
            for step in target.split(separator: "/") where step != "." {
                if step == ".." { _ = steps.popLast() } else { steps.append(step) }
            }
            let path = steps.joined(separator: "/")
            byID[attributes["Id"] ?? ""] = path
            byType[String(attributes["Type"]?.split(separator: "/").last ?? "")] = path
        }
    }
}
