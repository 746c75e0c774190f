package import NameRules
package import ShardModel

/// A player's new name, or nil for none. Between nodes: run user, optional run name.
package struct NameChange: ByteCoded {
    /// Has no zero byte.
    package let user: [UInt8]
    package let name: Nickname?

    package init(user: [UInt8], name: Nickname?) { (self.user, self.name) = (user, name) }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(user)
        writer.writeOptional(name?.text)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let user = try reader.readArray()
        var name: Nickname?
        if let text = try reader.readOptionalString() {
            do { name = try Nickname(text) } catch { throw .invalid("name") }
        }
        self.init(user: user, name: name)
    }
}
