import CIntrinsics
import RankTrees
import Testing

@Suite("Retired memory")
struct RetiredMemoryTests {
    @Test("It is freed at the caller's pace, and a large block in pieces")
    func pace() {
        var list = intrinsic_retired()
        func retire(_ count: Int) { intrinsic_retired_add(&list, HugePages.allocate(byteCount: count), count) }
        retire(2 << 20)
        #expect(list.byte_count == 0)
        intrinsic_retired_enable(&list)
        for count in [2 << 20, 9 << 20 + 8, 2 << 20] { retire(count) }
        let left = [0, 4, 4, 3, 1].map { (mebibytes: Int) in intrinsic_retired_release(&list, mebibytes << 20) >> 20 }
        #expect(left == [13, 8, 4, 0, 0])
    }
}
