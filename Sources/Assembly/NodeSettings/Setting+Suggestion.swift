extension Setting {
    /// `; is it http?` if one of the names is similar, otherwise empty.
    package static func suggestion(for name: String, among names: some Collection<String>) -> String {
        func plain(_ name: String) -> [Character] { name.lowercased().filter { $0 != "_" && $0 != "-" }.map(\.self) }
        let own = plain(name)
        let distances = names.sorted().map { (name: $0, distance: distance(own, plain($0))) }
        guard let nearest = distances.min(by: { $0.distance < $1.distance }), nearest.distance <= min(2, own.count / 3)
        else { return "" }
        return "; is it \(nearest.name)?"
    }

    /// Levenshtein distance: how many letters must be changed, added or removed.
    private static func distance(_ one: [Character], _ other: [Character]) -> Int {
        var row = Array(0...other.count)
        for (i, letter) in one.enumerated() {
            var diagonal = row[0]
            row[0] = i + 1
            for (j, counterpart) in other.enumerated() {
                let changed = diagonal + (letter == counterpart ? 0 : 1)
                diagonal = row[j + 1]
                row[j + 1] = min(changed, row[j] + 1, row[j + 1] + 1)
            }
        }
        return row[other.count]
    }
}
