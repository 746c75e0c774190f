import ControlPlane

extension Visit {
    /// What people call the members, tokens and keys that records name by id: an address, or `game servers (key_…)`.
    ///
    /// - Parameter texts: such as `member mem_…`, `mem_…`, `tok_…` or `key_…`
    /// - Returns: a name for each text that has one which the visitor may see
    func names(of texts: [String]) async -> [String: String] {
        var names: [String: String] = [:]
        for text in Set(texts) {
            let word = text.trimmingPrefix("member ").trimmingPrefix("key ")
            // Without its name, a row is still worth showing.
            if word.hasPrefix(MemberID.prefix), let id = MemberID(word) {
                names[text] = try? await desk.member(id).email
            } else if word.hasPrefix(TokenID.prefix), let id = TokenID(word) {
                names[text] = try? await desk.name(of: id)
            } else if word.hasPrefix(KeyID.prefix), let id = KeyID(word), let name = try? await desk.name(of: id) {
                names[text] = "\(name) (\(id.text))"
            }
        }
        return names
    }
}
