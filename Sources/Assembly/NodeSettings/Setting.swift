/// One setting: its key, the values it accepts, and how its text becomes a part of `Settings`.
///
/// All of them are in `Setting.all`. Flags, variables, the file of settings, `laureld settings` and the generated parts of
/// docs/reference/configuration.md follow from that table.
package struct Setting: Sendable {
    package enum Kind: String, Sendable {
        case address = "host:port"
        case boolean
        case duration
        case fraction
        case integer
        case list
        case path
        case secret
        case text
        case url = "URL"
        case word
    }

    package enum Unit: String, Sendable {
        case bytes
        case bytesPerSecond = "bytes per second"
        case milliseconds
        case seconds
    }

    /// Who must agree on the value.
    package enum Scope: String, Sendable {
        /// Nobody: each node may have its own.
        case node
        /// All nodes of a cluster.
        case cluster
    }

    package let key: String
    package let kind: Kind
    package var unit: Unit?
    /// The accepted values in words. Empty: all.
    package var values = ""
    package let defaultText: String
    package let scope: Scope
    /// One or two sentences. The details are in docs/reference/configuration.md.
    package let meaning: String
    /// Stores the value. Returns what is wrong with the text, or nil if it was accepted.
    let apply: @Sendable (_ text: String, inout Settings) -> String?

    package static let all: [Setting] = [
        node, restore, names, transport, dashboard, mail, singleSignOn, payments, telemetry, backup, cluster,
    ].flatMap(\.self)

    /// `integer, bytes`
    package var type: String { unit.map { "\(kind.rawValue), \($0.rawValue)" } ?? kind.rawValue }

    /// Whether the value is never printed, not even in an error. A server's URL may contain a password.
    package var isSecret: Bool {
        ["keys-seed", "backup-key", "control", "history", "smtp", "cluster-log-token"].contains(key)
            || key.hasPrefix("pepper")
            || ["-password", "-secret", "-secret-key"].contains(where: key.hasSuffix)
    }

    package var environmentName: String { "LAUREL_" + key.uppercased().replacing("-", with: "_") }
}

// MARK: Settings of one kind

extension Setting {
    typealias Place<Value> = any WritableKeyPath<Settings, Value> & Sendable

    /// An integer. The default is the property's initial value.
    static func number(
        _ key: String, _ place: Place<Int>, _ range: ClosedRange<Int>, unit: Unit? = nil, _ scope: Scope,
        _ meaning: String
    ) -> Setting {
        let values = "\(range.lowerBound) to \(range.upperBound)"
        return Setting(
            key: key, kind: .integer, unit: unit, values: values, defaultText: String(Settings()[keyPath: place]),
            scope: scope, meaning: meaning
        ) { text, settings in
            guard let number = Int(text) else { return "is not an integer\(inFull(text))" }
            guard range.contains(number) else { return "is not in the range \(values)" }
            settings[keyPath: place] = number
            return nil
        }
    }

    /// One of several words. The default is the property's initial value.
    static func word<Word: CaseIterable & RawRepresentable<String> & Sendable>(
        _ key: String, _ place: Place<Word>, _ scope: Scope, _ meaning: String
    ) -> Setting {
        let words = Word.allCases.map(\.rawValue).joined(separator: ", ")
        return Setting(
            key: key, kind: .word, values: words, defaultText: Settings()[keyPath: place].rawValue, scope: scope,
            meaning: meaning
        ) { text, settings in
            guard let word = Word(rawValue: text) else { return "is not one of \(words)" }
            settings[keyPath: place] = word
            return nil
        }
    }

    /// `true` or `false`; false unless it is set.
    static func boolean(_ key: String, _ place: Place<Bool>, _ scope: Scope, _ meaning: String) -> Setting {
        Setting(
            key: key, kind: .boolean, values: "true, false", defaultText: "false", scope: scope, meaning: meaning
        ) { text, settings in
            guard let value = truth(text) else { return "is neither true nor false" }
            settings[keyPath: place] = value
            return nil
        }
    }

    /// `on` or `off`; off unless it is set.
    static func toggle(_ key: String, _ place: Place<Bool>, _ scope: Scope, _ meaning: String) -> Setting {
        Setting(
            key: key, kind: .word, values: "on, off", defaultText: "off", scope: scope, meaning: meaning
        ) { text, settings in
            guard let value = truth(text) else { return "is neither on nor off" }
            settings[keyPath: place] = value
            return nil
        }
    }

    /// A text or a path, or the word that stands for none.
    static func optional(
        _ key: String, _ kind: Kind, none: String, _ place: Place<String?>, values: String = "", _ scope: Scope,
        _ meaning: String
    ) -> Setting {
        Setting(
            key: key, kind: kind, values: values, defaultText: none, scope: scope, meaning: meaning
        ) { text, settings in
            settings[keyPath: place] = text == none ? nil : text
            return text.isEmpty ? "must not be empty" : nil
        }
    }

    /// An address, or `off`.
    ///
    /// - Parameter freePort: whether port 0 is accepted, which takes a free port
    static func address(
        _ key: String, _ place: Place<Settings.Address?>, freePort: Bool = false, values: String, _ scope: Scope,
        _ meaning: String
    ) -> Setting {
        Setting(
            key: key, kind: .address, values: values, defaultText: "off", scope: scope, meaning: meaning
        ) { text, settings in
            let address = address(text)
            settings[keyPath: place] = address
            return text == "off" || address.map({ freePort || $0.port > 0 }) == true
                ? nil : "is neither off nor host:port"
        }
    }

    /// Items with commas between them, or `none`.
    ///
    /// - Parameter item: nil if the text isn't an item
    static func list<Item>(
        _ key: String, of name: String, _ place: Place<[Item]>, values: String, _ scope: Scope, _ meaning: String,
        item: @escaping @Sendable (String) -> Item?
    ) -> Setting {
        Setting(
            key: key, kind: .list, values: values, defaultText: "none", scope: scope, meaning: meaning
        ) { text, settings in
            settings[keyPath: place] = []
            if text == "none" { return nil }
            for part in text.split(separator: ",", omittingEmptySubsequences: false) {
                guard let item = item(part.filter { $0 != " " }) else { return "has '\(part)', which isn't \(name)" }
                settings[keyPath: place].append(item)
            }
            return nil
        }
    }
}

// MARK: Values

extension Setting {
    /// Nil if the text is neither true nor false. Settings that are on or off take the same words.
    static func truth(_ text: String) -> Bool? {
        switch text.lowercased() {
        case "true", "on", "yes": true
        case "false", "off", "no": false
        default: nil
        }
    }

    /// Host and port. Brackets around an IPv6 address are removed.
    package static func address(_ text: String) -> Settings.Address? {
        guard let colon = text.lastIndex(of: ":"), colon > text.startIndex,
            let port = UInt16(text[text.index(after: colon)...]), !text.contains("/")
        else { return nil }
        let host = text[..<colon]
        let isBracketed = host.hasPrefix("[") && host.hasSuffix("]") && host.count > 2
        return (String(isBracketed ? host.dropFirst().dropLast() : host), Int(port))
    }

    /// `90s`, `30m`, `24h`, `7d` or `0`, in seconds.
    static func seconds(_ text: String) -> Int? {
        if text == "0" { return 0 }
        let units: [Character: Int] = ["s": 1, "m": 60, "h": 3600, "d": 86_400]
        guard let unit = text.last.flatMap({ units[$0] }), let number = Int(text.dropLast()), number >= 0 else {
            return nil
        }
        let (seconds, overflows) = number.multipliedReportingOverflow(by: unit)
        return overflows ? nil : seconds
    }

    /// `: write 4294967296` for a size such as `4 GiB`, otherwise empty.
    private static func inFull(_ text: String) -> String {
        let units = ["k": 10, "m": 20, "g": 30, "t": 40]
        guard let size = text.lowercased().wholeMatch(of: /(\d{1,5}) ?([kmgt])(ib|b)?/), let count = Int(size.1),
            let shift = units[String(size.2)]
        else { return "" }
        return ": write \(count << shift)"
    }
}
