import CExpat
import Formats
import Glibc

/// Streams the elements of an XML document through Expat. It refuses a DTD, so no entity is expanded or fetched.
final class XMLReader {
    /// Names have no namespace prefix.
    enum Event {
        case start(String, Attributes)
        /// With the text since the previous tag.
        case end(String, text: String)
    }

    /// Valid only during its event.
    struct Attributes {
        /// Names and values in turn, then nil.
        fileprivate let list: UnsafeMutablePointer<UnsafePointer<CChar>?>

        subscript(name: String) -> String? { value { localName($0) == name } }

        fileprivate func value(where matches: (UnsafePointer<CChar>) -> Bool) -> String? {
            var pair = list
            while let name = pair[0] {
                if matches(name) { return pair[1].map { String(cString: $0) } }
                pair += 2
            }
            return nil
        }
    }

    /// Thrown by a handler that has read enough.
    struct Stop: Error {}

    // Expat keeps the current tag, the open elements and all distinct names. Together, these limits bound its memory.
    private static let allocationByteCountMax = 2 << 20
    private static let depthMax = 64
    private static let nameByteCountMax = 200

    private let parser: XML_Parser
    private let handle: (Event) throws -> Void
    private var text: [UInt8] = []
    private var depth = 0
    private var failure: (any Error)?

    static func read(_ entry: ZipArchive.Entry?, _ handle: (Event) throws -> Void) throws {
        guard let entry, entry.byteCount > 0 else { return }
        try withoutActuallyEscaping(handle) { handle in
            let reader = try XMLReader(handle)
            if try entry.forEachChunk(reader.parse) { _ = try reader.parse(UnsafeBufferPointer(start: nil, count: 0)) }
        }
    }

    private init(_ handle: @escaping (Event) throws -> Void) throws {
        var memory = XML_Memory_Handling_Suite(
            malloc_fcn: { $0 > XMLReader.allocationByteCountMax ? nil : malloc($0) },
            realloc_fcn: { $1 > XMLReader.allocationByteCountMax ? nil : realloc($0, $1) }, free_fcn: { free($0) })
        guard let parser = XML_ParserCreate_MM(nil, &memory, nil) else { throw systemProblem("XML can't be read") }
        self.parser = parser
        self.handle = handle
        XML_SetUserData(parser, Unmanaged.passUnretained(self).toOpaque())
        XML_SetStartElementHandler(parser) { reader, name, list in
            XMLReader.call(reader) { try $0.start(name!, Attributes(list: list!)) }
        }
        XML_SetEndElementHandler(parser) { reader, name in XMLReader.call(reader) { try $0.end(name!) } }
        XML_SetCharacterDataHandler(parser) { reader, bytes, count in
            XMLReader.call(reader) { try $0.append(UnsafeRawBufferPointer(start: bytes, count: Int(count))) }
        }
        XML_SetStartDoctypeDeclHandler(parser) { reader, _, _, _, _ in XMLReader.call(reader) { _ in throw damaged } }
    }

    deinit { XML_ParserFree(parser) }

    /// An empty chunk ends the document. Returns false once the handler has stopped.
    private func parse(_ chunk: UnsafeBufferPointer<CChar>) throws -> Bool {
        let status = XML_Parse(parser, chunk.baseAddress, Int32(chunk.count), chunk.isEmpty ? 1 : 0)
        if failure is Stop { return false }
        guard failure == nil, status == XML_STATUS_OK else { throw failure ?? damaged }
        return true
    }

    /// An error can't pass through C, so it waits in `failure`.
    private static func call(_ pointer: UnsafeMutableRawPointer?, _ body: (XMLReader) throws -> Void) {
        let reader = Unmanaged<XMLReader>.fromOpaque(pointer!).takeUnretainedValue()
        guard reader.failure == nil else { return }
        do { try body(reader) } catch {
            reader.failure = error
            XML_StopParser(reader.parser, 0)
        }
    }

    private func start(_ name: UnsafePointer<CChar>, _ attributes: Attributes) throws {
        func isLong(_ name: UnsafePointer<CChar>) -> Bool { strlen(name) > Self.nameByteCountMax }
        depth += 1
        guard depth <= Self.depthMax, !isLong(name), attributes.value(where: isLong) == nil else { throw damaged }
        text.removeAll(keepingCapacity: true)
        try handle(.start(localName(name), attributes))
    }

    private func end(_ name: UnsafePointer<CChar>) throws {
        depth -= 1
        try handle(.end(localName(name), text: String(decoding: text, as: UTF8.self)))
        text.removeAll(keepingCapacity: true)
    }

    private func append(_ bytes: UnsafeRawBufferPointer) throws {
        text += bytes
        guard text.count <= FileLimits.rowByteCountMax else { throw CellText.tooLong }
    }
}

private func localName(_ name: UnsafePointer<CChar>) -> String {
    String(cString: strrchr(name, Int32(UInt8(ascii: ":"))).map { UnsafePointer($0 + 1) } ?? name)
}
