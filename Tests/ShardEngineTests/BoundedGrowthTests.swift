import Leaderboards
import Randomness
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Tables that grow in steps")
struct BoundedGrowthTests {
    @Test("A segmented dictionary matches a plain one")
    func model() {
        var (random, segmented, plain) = (SplitMix64(seed: 1), SegmentedDictionary<Int>(), [UInt32: Int]())
        let keys: [UInt32] = (0..<200).map { $0 < 100 ? $0 * 97 : UInt32(truncatingIfNeeded: random.next()) }
        for step in 0..<2000 {
            let key = keys[Int(random.next() % 200)]
            let value = random.next().isMultiple(of: 3) ? nil : step
            #expect(segmented[key] == plain[key])
            (segmented[key], plain[key]) = (value, value)
        }
        #expect(segmented.count == plain.count)
        #expect(segmented.keys.sorted() == plain.keys.sorted())
    }

    @Test("It grows by one segment at a time, and frees those that are empty")
    func segments() {
        var (dictionary, growthMax) = (SegmentedDictionary<Int>(), 0)
        for key in 0..<UInt32(20_000) {
            let before = dictionary.capacity
            dictionary[key] = 1
            growthMax = max(growthMax, dictionary.capacity - before)
        }
        #expect(growthMax <= 2048)
        for key in 0..<UInt32(20_000) { dictionary[key] = nil }
        #expect(dictionary.capacity <= 4096)
    }

    @Test("A large merge of idempotency indexes takes several pages, and keys are found meanwhile")
    func merging() {
        var (page, retired) = (RequestPage(), [StoredPiece]())
        var digester = RequestDigester()
        let digests = (0..<1024).map { Array("key \($0)".utf8).withUnsafeBytes { digester.digest(of: $0) } }
        let origin = RequestPage.Origin(incarnation: 3, id: "a", windows: [])
        for digest in digests {
            page.append(
                RequestPage.Receipt(
                    digest: digest, time: Timestamp(milliseconds: 2), origin: origin, fingerprint: 4, outcome: [5]))
        }
        let requests = ProjectRequests(horizon: .seconds(60))
        for count in 1...80 {
            requests.add(page, checksum: 0, retiring: &retired)
            #expect(requests.candidates(for: digests[count])?.sorted() == Array(0..<count))
            if count == 64 { #expect(requests.runs.count > 1) }
        }
        #expect(requests.runs.map { $0.pages.count } == [64, 16])
    }

    @Test("The numbers of values grow by segments, and stay with their names")
    func valueNumbers() {
        var (numbers, growthMax) = (ValueNumbers(), 0)
        let names = (0..<26_000).map { Array("clan \($0)".utf8) }
        for (index, name) in names.enumerated() {
            let before = numbers.capacity
            numbers[name] = UInt32(index)
            growthMax = max(growthMax, numbers.capacity - before)
        }
        #expect(growthMax <= 6144)
        #expect(names.indices.allSatisfy { numbers[names[$0]] == UInt32($0) })
        for name in names.dropFirst(10) { numbers[name] = nil }
        #expect(numbers.count == 10)
        #expect(numbers.capacity <= 6144)
        #expect((0..<10).allSatisfy { numbers[names[$0]] == UInt32($0) })
        #expect(numbers.compacted()[names[9]] == 9)
    }

    @Test("Removing many books of notes leaves the totals of the others", arguments: [false, true])
    func books(isRestored: Bool) {
        var (notes, expected) = (Notes(), Notes())
        for step in 0..<2000 {
            let number = step * 7 % 2000
            let prefix: UInt8 = number < 200 ? 0 : number < 1800 ? 1 : 2
            let key: [UInt8] = [prefix, UInt8(number / 256), UInt8(number % 256)]
            notes[key] = [UInt8](repeating: 7, count: 2100)
            if prefix != 1 { expected[key] = notes[key] }
        }
        if isRestored {
            let pages = Array(notes.pages)
            notes = Notes()
            for page in pages { notes.restore(page.bytes, serial: 1) }
        }
        notes.removeAll(withPrefix: [1, 3])
        notes.removeAll(withPrefix: [1])
        #expect(notes.content == expected.content)
        #expect(notes.byteCount == expected.byteCount)
        #expect(notes.pageCount == notes.serials.count)
        #expect(notes.values(withPrefix: []).count == 400)
    }

    @Test("A segmented array keeps its elements, and grows by less than a segment")
    func array() {
        var (array, growthMax) = (SegmentedArray<Int>(), 0)
        for index in 0..<13_000 {
            let before = array.capacity
            array.append(index)
            array[index] += 1
            growthMax = max(growthMax, array.capacity - before)
        }
        #expect(array.count == 13_000)
        #expect((0..<13_000).allSatisfy { array[$0] == $0 + 1 })
        #expect(growthMax < 4096)
    }
}
