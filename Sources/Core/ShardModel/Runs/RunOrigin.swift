/// The seed and the build with which a recording was played. A game needs both to replay it.
package struct RunOrigin: Hashable, Sendable, FieldCoded {
    /// Empty for none. As an array, it adds only a pointer to each row of a page.
    private let texts: [String]

    /// Nil if it has neither.
    package init?(seed: String?, build: String?) {
        if seed == nil, build == nil { return nil }
        texts = [seed ?? "", build ?? ""]
    }

    private init(_ texts: [String]) { self.texts = texts }

    package var seed: String? { texts[0].isEmpty ? nil : texts[0] }
    package var build: String? { texts[1].isEmpty ? nil : texts[1] }

    package static let layout = Layout({ Self($0) }, .texts(\.texts)).checking("origin") { $0.texts.count == 2 }
}
