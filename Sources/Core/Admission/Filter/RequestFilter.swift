import Leaderboards

/// Looks for signs of attacks in the free texts of a request, with scored, hand-written rules that are linear in the
/// length of the text. The filter can't tell which text is *good*. It follows strict parsing and doesn't replace it.
///
///     var verdict = FilterVerdict()
///     filter.inspect(name, as: .user, into: &verdict)
///     filter.inspect(metadata, as: .metadata, into: &verdict)
///     switch verdict.action(under: filter.policy) { … }
///
/// Most rules see the text in lower case and with percent escapes decoded, twice if necessary. The rules about
/// characters see the original.
package struct RequestFilter: Sendable {
    /// The longest text that is examined. A longer one matches `hugeText`.
    package static let textByteCountMax = 1 << 20

    package let policy: FilterPolicy
    private let lanes: ProbeTable.Lanes
    /// For texts that may have several lines.
    private let multilineLanes: ProbeTable.Lanes

    package init(_ policy: FilterPolicy) {
        self.policy = policy
        lanes = ProbeTable.shared.lanes(of: policy.rules)
        multilineLanes = lanes & ~ProbeTable.shared.lanes(of: [.lineBreak, .headerInjection, .logForgery])
    }

    /// - Parameter item: the index of the update that the text belongs to
    package func inspect(
        _ text: Span<UInt8>, as field: FilterField, item: Int = 0, into verdict: inout FilterVerdict
    ) {
        text.withUnsafeBytes { inspect($0, as: field, item: item, into: &verdict) }
    }

    package func inspect(_ text: String, as field: FilterField, item: Int = 0, into verdict: inout FilterVerdict) {
        var text = text
        text.withUTF8 { inspect(UnsafeRawBufferPointer($0), as: field, item: item, into: &verdict) }
    }

    package func inspect(
        _ text: UnsafeRawBufferPointer, as field: FilterField, item: Int = 0, into verdict: inout FilterVerdict
    ) {
        if case .off = policy.mode { return }
        func add(_ found: [RuleMatch], from start: Int = 0) {
            if found.isEmpty { return }
            let enabled = found.filter { policy.rules.contains($0.rule) }
            verdict.add(enabled.map { FilterMatch($0.rule, field, item: item, offset: start + $0.place) })
        }
        guard text.count <= Self.textByteCountMax else { return add([(.hugeText, 0)]) }
        guard case .metadata = field else { return add(Self.matches(in: text, lanes)) }
        JSONStrings.forEach(in: text) { range, hasEscapes in
            let string = UnsafeRawBufferPointer(rebasing: text[range])
            let find = { Self.matches(in: $0, multilineLanes) }
            add(hasEscapes ? JSONStrings.matches(in: string, find) : find(string), from: range.lowerBound)
        }
    }

    private static func matches(in text: UnsafeRawBufferPointer, _ lanes: ProbeTable.Lanes) -> [RuleMatch] {
        if isPlain(text) { return [] }
        var found = CharacterScan(text).matches
        if let match = Repetitions.match(in: text) { found.append(match) }
        // Some software decodes twice, but none is known that does it three times.
        let probed = probe(text, lanes, decodingCount: 2)
        return found.isEmpty ? probed : found + probed
    }

    /// Whether a text is short and has only ASCII letters, digits and `-`, like most ids. No rule matches those.
    private static func isPlain(_ text: UnsafeRawBufferPointer) -> Bool {
        guard text.count < Repetitions.noticedByteCount else { return false }
        guard text.count >= 8 else { return text.allSatisfy { $0.isLetter || $0.isDigit || $0 == UInt8(ascii: "-") } }
        return (0...text.count / 8).allSatisfy { text.word(at: min($0 &* 8, text.count &- 8)).isPlain }
    }

    private static func probe(_ text: UnsafeRawBufferPointer, _ lanes: ProbeTable.Lanes, decodingCount: Int)
        -> [RuleMatch]
    {
        let findings = ProbeTable.shared.scan(text, lanes: decodingCount > 0 ? lanes | ProbeTable.escapeLane : lanes)
        guard findings.hasEscapes else { return findings.matches.isEmpty ? [] : findings.ruleMatches }
        return PercentEscapes.matches(in: text) { probe($0, lanes, decodingCount: decodingCount - 1) }
    }
}

/// A rule, and where it matches one text.
typealias RuleMatch = (rule: FilterRule, place: Int)

extension ProbeTable.Findings {
    fileprivate var ruleMatches: [RuleMatch] {
        var found: [RuleMatch] = []
        for (probe, place) in matches.sorted(by: <) where Probe.all[probe].rule != found.last?.rule {
            found.append((Probe.all[probe].rule, place))
        }
        return found
    }
}
