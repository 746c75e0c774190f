extension GlobPattern {
    /// Follows all ways to match a pattern at once, 64 to a word (Baeza-Yates and Gonnet's shift-and).
    ///
    /// Bit `n` of the state is set if the pattern's first `n` elements, not counting stars, can match the text so far.
    struct Automaton: Equatable {
        let wordCount: Int
        private let finalBit: Int
        /// The bits that a star follows, which stay set.
        private var stars: [UInt64]
        /// The bits that any byte can set.
        private var wildcards: [UInt64]
        /// For each byte, `wordCount` words with the other bits that it can set.
        private var entries: [UInt64]

        init(_ elements: [Element], sets: [ByteSet]) {
            finalBit = elements.count { $0 != .anyText }
            wordCount = finalBit / 64 + 1
            stars = Array(repeating: 0, count: wordCount)
            wildcards = stars
            entries = Array(repeating: 0, count: 256 * wordCount)
            var index = 0
            for element in elements {
                if element != .anyText { index += 1 }
                let (word, bit) = (index / 64, UInt64(1) << (index % 64))
                switch element {
                case .anyText: stars[word] |= bit
                case .anyByte: wildcards[word] |= bit
                case .byte(let byte): entries[Int(byte) * wordCount + word] |= bit
                case .oneOf(let set):
                    for byte in UInt8.min...UInt8.max where sets[Int(set)].contains(byte) {
                        entries[Int(byte) * wordCount + word] |= bit
                    }
                }
            }
        }

        func matches(_ text: ArraySlice<UInt8>) -> Bool {
            var state = [UInt64](repeating: 0, count: wordCount)
            state[0] = 1
            for byte in text {
                var (carry, live) = (UInt64(0), UInt64(0))
                for word in 0..<wordCount {
                    let (old, allowed) = (state[word], entries[Int(byte) * wordCount + word] | wildcards[word])
                    state[word] = ((old << 1 | carry) & allowed) | (old & stars[word])
                    (carry, live) = (old >> 63, live | state[word])
                }
                if live == 0 { return false }
            }
            return state[finalBit / 64] >> (finalBit % 64) & 1 == 1
        }
    }
}
