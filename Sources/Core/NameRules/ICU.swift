internal import _FoundationICU

/// Unicode algorithms that the standard library lacks, from the copy of ICU that Foundation already links.
///
/// Its data is part of the program, so these calls do no I/O and can only fail for lack of memory.
enum ICU {
    enum Form { case nfc, nfd, nfkc, nfkcCasefold }

    static func normalize(_ text: String, to form: Form) -> String {
        if text.utf8.allSatisfy({ $0 < 0x80 }) { return form == .nfkcCasefold ? text.lowercased() : text }
        return transform(text) { source, target, capacity, status in
            let normalizer: OpaquePointer?
            switch form {
            case .nfc: normalizer = swift_unorm2_getNFCInstance(&status)
            case .nfd: normalizer = swift_unorm2_getNFDInstance(&status)
            case .nfkc: normalizer = swift_unorm2_getNFKCInstance(&status)
            case .nfkcCasefold: normalizer = swift_unorm2_getNFKCCasefoldInstance(&status)
            }
            return swift_unorm2_normalize(normalizer, source, Int32(source.count), &target, capacity, &status)
        }
    }

    /// The skeleton of UTS 39, which is case-sensitive.
    static func skeleton(_ text: String) -> String {
        transform(text) { source, target, capacity, status in
            swift_uspoof_getSkeleton(checker, 0, source, Int32(source.count), &target, capacity, &status)
        }
    }

    /// Whether it is an emoji, a similar symbol, or reserved for a future emoji.
    static func isPictograph(_ scalar: Unicode.Scalar) -> Bool {
        swift_u_getIntPropertyValue(Int32(scalar.value), UCHAR_EXTENDED_PICTOGRAPHIC) != 0
    }

    /// Whether the letter joins its neighbours, as in Arabic.
    static func isCursive(_ letter: Unicode.Scalar) -> Bool {
        swift_u_getIntPropertyValue(Int32(letter.value), UCHAR_JOINING_TYPE) != U_JT_NON_JOINING.rawValue
    }

    /// Threads may share a checker as long as none changes its options.
    nonisolated(unsafe) private static let checker: OpaquePointer? = {
        var status = U_ZERO_ERROR
        return swift_uspoof_open(&status)
    }()

    /// - Parameter body: returns the length of the whole result, even if it didn't fit
    private static func transform(
        _ text: String, _ body: ([UInt16], inout [UInt16], Int32, inout UErrorCode) -> Int32
    ) -> String {
        let source = Array(text.utf16)
        var capacity = source.count + 16
        while true {
            var target = [UInt16](repeating: 0, count: capacity)
            var status = U_ZERO_ERROR
            let count = Int(body(source, &target, Int32(capacity), &status))
            if count <= capacity {
                precondition(status.rawValue <= 0, "ICU failed with status \(status.rawValue)")
                return String(decoding: target.prefix(count), as: UTF16.self)
            }
            capacity = count
        }
    }
}
