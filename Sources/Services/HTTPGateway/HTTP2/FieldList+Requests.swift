import Codecs
import HTTPTypes
import HummingbirdCore

extension FieldList: FieldWriter {
    mutating func write(_ name: StaticString, _ value: UnsafeRawBufferPointer) {
        append(name.bytes, value)
    }
}

extension FieldList {
    static var `continue`: FieldList {
        var head = FieldList()
        head.append(":status", "100")
        return head
    }

    var isHEAD: Bool { lastValue(of: ":method") == "HEAD" }
    var expectsContinue: Bool { lastValue(of: "expect")?.lowercased() == "100-continue" }

    private func lastValue(of wanted: StaticString) -> String? {
        var found: String?
        visit { name, value in
            if name.equals(wanted) { found = value.text }
        }
        return found
    }
}

extension RequestBytes {
    /// Copies a head. False if its method is unusual.
    mutating func take(_ fields: borrowing FieldList) -> Bool {
        var isKnown = true
        fields.visit { name, value in
            if name.first != UInt8(ascii: ":") {
                if !name.equals("host") { addField(name: name, value: value) }
            } else if name.equals(":path") {
                setTarget(value)
            } else if name.equals(":method") {
                if let known = Method(value) { method = known } else { isKnown = false }
            }
        }
        return isKnown
    }
}

extension Request {
    /// Precondition: the session has validated the fields.
    convenience init(_ fields: borrowing FieldList, body: RequestBody) {
        var (method, target, headers) = (HTTPRequest.Method.connect, "/", HTTPFields())
        fields.visit { name, value in
            let (name, value) = (String(decoding: name, as: UTF8.self), String(decoding: value, as: UTF8.self))
            switch name {
            case ":method": method = HTTPRequest.Method(value) ?? method
            case ":path": target = value
            // Other pseudo-fields aren't valid names.
            default: if let name = HTTPField.Name(name) { headers.append(HTTPField(name: name, value: value)) }
            }
        }
        self.init(method: method, target: target, headers: headers, body: body)
    }
}
