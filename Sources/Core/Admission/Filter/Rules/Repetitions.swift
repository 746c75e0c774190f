/// Finds one to sixteen bytes that repeat over and over. No name looks like that, and such text is expensive for
/// software that lays it out or matches it later.
enum Repetitions {
    static let noticedByteCount = 128
    static let hugeByteCount = 1024
    static let periodMax = 16

    /// The rule that the longest repetition matches, and the place where that begins.
    static func match(in text: UnsafeRawBufferPointer) -> RuleMatch? {
        guard text.count >= noticedByteCount else { return nil }
        var longest = 0..<0
        for period in 1...periodMax where longest.count < text.count && mayRepeat(text, period: period) {
            // From `start` on, each byte equals the one a period before.
            var (start, index) = (0, period)
            while index <= text.count {
                while index + 8 <= text.count, text.word(at: index) == text.word(at: index - period) { index += 8 }
                if index == text.count || text[index] != text[index - period] {
                    if index - start > longest.count { longest = start..<index }
                    start = index - period + 1
                }
                index += 1
            }
        }
        guard longest.count >= noticedByteCount else { return nil }
        return (longest.count >= hugeByteCount ? .hugeRepetition : .repetition, longest.lowerBound)
    }

    /// A repetition that is noticed covers a whole block of half its length, and one word rules most blocks out.
    private static func mayRepeat(_ text: UnsafeRawBufferPointer, period: Int) -> Bool {
        let blockSize = noticedByteCount / 2
        return (0..<text.count / blockSize).contains { block in
            (0..<(blockSize - periodMax) / 8).allSatisfy { word in
                let index = block &* blockSize &+ word &* 8
                return text.word(at: index) == text.word(at: index &+ period)
            }
        }
    }
}
