import Leaderboards

/// A set or a sorted set as the input of a union, an intersection or a difference. Members of sets have the score 1.
package enum MemberSource {
    case sortedSet(SortedSet)
    case set(StoredValue)
    case nothing

    package var count: Int {
        switch self {
        case .sortedSet(let set): set.count
        case .set(let set): set.count
        case .nothing: 0
        }
    }

    /// About its memory.
    package var byteCount: Int {
        switch self {
        case .sortedSet(let set): set.byteCount
        case .set(let set): set.byteCount
        case .nothing: 0
        }
    }

    func forEach(_ body: (UnsafeRawBufferPointer, Double) -> Void) {
        switch self {
        case .sortedSet(let set): set.forEach(0..<Int.max, body)
        case .set(let set): set.forEach { name, _ in body(name, 1) }
        case .nothing: break
        }
    }

    /// Nil unless `forEach` has the member.
    package func score(of member: [UInt8]) -> Double? {
        switch self {
        case .sortedSet(let set): member.withUnsafeBytes { set.visibleScore(of: $0) }
        case .set(let set): set[member].map { _ in 1 }
        case .nothing: nil
        }
    }
}

extension SetAlgebra {
    /// In the order of a sorted set. An intersection walks only through its smallest source, and a difference through its first.
    ///
    /// - Parameter counts: of the whole sources, if these are only the parts that matter
    package func result(of sources: [MemberSource], counts: [Int]? = nil) -> [ScoredMember] {
        let counts = counts ?? sources.map(\.count)
        // The sum of doubles depends on their order: Redis starts with the smallest set.
        let order = sources.indices.sorted { operation == .difference ? $0 < $1 : (counts[$0], $0) < (counts[$1], $1) }
        let terms = order.map { (source: sources[$0], weight: weights?[$0] ?? 1) }
        var result = operation == .union ? union(of: terms) : selection(from: terms)
        result.sort { $0.score != $1.score ? $0.score < $1.score : $0.member.lexicographicallyPrecedes($1.member) }
        return result
    }

    private typealias Term = (source: MemberSource, weight: Double)

    private func union(of terms: [Term]) -> [ScoredMember] {
        var scores: [[UInt8]: Double] = [:]
        scores.reserveCapacity(terms.last?.source.count ?? 0)
        for (source, weight) in terms {
            source.forEach { member, score in
                let term = (score * weight).orZero
                add(term, to: &scores[Array(member)])
            }
        }
        return scores.map { ScoredMember(member: $0.key, score: $0.value) }
    }

    private func add(_ term: Double, to sum: inout Double?) { sum = sum.map { combined($0, term) } ?? term }

    private func selection(from terms: [Term]) -> [ScoredMember] {
        var result: [ScoredMember] = []
        let (others, excluded) = lookups(for: terms)
        terms[0].source.forEach { member, score in
            var entry = ScoredMember(member: Array(member), score: (score * terms[0].weight).orZero)
            if excluded.contains(entry.member) { return }
            for (source, weight) in others {
                let other = source.score(of: entry.member)
                guard (other == nil) == (operation == .difference) else { return }
                // As in Redis, NaN makes the whole sum 0 here, not just one term.
                if let other { entry.score = combined(entry.score, other * weight) }
            }
            result.append(entry)
        }
        return result
    }

    /// The terms in which each member of the first is looked up. A difference with many terms merges the smaller ones into
    /// `excluded`, or its time would be the product of their number and the size of the first.
    private func lookups(for terms: [Term]) -> (others: ArraySlice<Term>, excluded: Set<[UInt8]>) {
        guard operation == .difference, terms.count > 8 else { return (terms.dropFirst(), []) }
        var (others, excluded) = (ArraySlice<Term>(), Set<[UInt8]>())
        let firstByteCount = terms[0].source.byteCount
        for term in terms.dropFirst() {
            if term.source.byteCount >= firstByteCount {
                others.append(term)
            } else {
                term.source.forEach { member, _ in excluded.insert(Array(member)) }
            }
        }
        return (others, excluded)
    }

    private func combined(_ left: Double, _ right: Double) -> Double {
        switch aggregate {
        case .sum: (left + right).orZero
        case .min: right < left ? right : left
        case .max: right >= left ? right : left
        }
    }
}

extension Double {
    /// 0 for NaN, which results from infinity times 0, or from minus infinity plus infinity.
    fileprivate var orZero: Double { isNaN ? 0 : self }
}
