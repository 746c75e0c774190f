import Randomness
import Testing

@testable import ShardEngine

@Suite("Notes")
struct NotesTests {
    @Test("They equal a dictionary, and their hash depends on the contents alone", arguments: 0..<4)
    func twin(seed: UInt64) {
        var (chance, notes, twin) = (SplitMix64(seed: seed), Notes(), [[UInt8]: [UInt8]]())
        func bytes(_ counts: ClosedRange<Int>) -> [UInt8] {
            (0..<Int.random(in: counts, using: &chance)).map { _ in UInt8.random(in: 0...3, using: &chance) }
        }
        for step in 0..<3000 {
            let key = bytes(1...7)
            switch step % 100 {
            case 0:
                notes.removeAll(withPrefix: key + [0])
                twin = twin.filter { !$0.key.starts(with: key + [0]) }
            case 1..<25: (notes[key], twin[key]) = (nil, nil)
            default:
                let value = bytes(step % 100 == 25 ? 3000...9000 : 0...60)
                (notes[key], twin[key]) = (value, value)
            }
            let other = bytes(1...7)
            #expect(notes[other] == twin[other], "seed \(seed), step \(step)")
        }
        let sorted = twin.sorted { $0.key.lexicographicallyPrecedes($1.key) }
        #expect(notes.values(withPrefix: [1]) == sorted.filter { $0.key[0] == 1 }.map(\.value))
        #expect(notes.serials.count > 10)
        var again = Notes()
        for (key, value) in sorted { again[key] = value }
        #expect(again.content == notes.content && again.byteCount == notes.byteCount)
        again[sorted[0].key] = sorted[0].value + [0]
        #expect(again.content != notes.content)
    }

    @Test("Searches work in many books, in huge pages, and among keys that start alike", arguments: [0, 6, 9])
    func searches(commonByteCount: Int) {
        var (chance, notes, twin) = (SplitMix64(seed: 1), Notes(), [[UInt8]: [UInt8]]())
        let keys = (0..<4000).map { _ in
            [UInt8](repeating: 0, count: commonByteCount)
                + (0..<chance.next() % 12).map { _ in UInt8(chance.next() % 4 * 85) }
        }
        for step in 0..<12_000 {
            let key = keys[Int(chance.next() % 4000)]
            #expect(notes[key] == twin[key], "step \(step)")
            let count = step % 300 == 1 ? 62_000 + chance.next() % 6000 : chance.next() % (step % 3 == 0 ? 4000 : 40)
            let value = step % 5 == 0 ? nil : [UInt8](repeating: UInt8(step % 256), count: Int(count))
            (notes[key], twin[key]) = (value, value)
        }
        #expect(notes.pageCount > 256)
        var restored = Notes()
        for page in notes.pages { restored.restore(page.bytes, serial: 1) }
        #expect(restored.content == notes.content)
        let sorted = twin.sorted { $0.key.lexicographicallyPrecedes($1.key) }
        #expect(restored.values(withPrefix: []) == sorted.map(\.value))
        for (key, value) in sorted {
            #expect(restored[key] == value)
            notes[key] = nil
        }
        #expect(notes.isEmpty && notes.byteCount == 0 && notes.pageCount == 0)
    }

    @Test("A checkpoint takes only the pages that have changed")
    func changedPages() {
        var (notes, serial) = (Notes(), UInt64(1))
        for number in 0..<2000 { notes[Array("key-\(number)".utf8)] = [UInt8](repeating: 7, count: 30) }
        #expect(notes.takeChanged(since: [], nextSerial: &serial).count > 10)
        let stored = notes.serials
        notes[Array("key-5".utf8)] = [8]
        #expect(notes.takeChanged(since: stored, nextSerial: &serial).count == 1)
    }
}
