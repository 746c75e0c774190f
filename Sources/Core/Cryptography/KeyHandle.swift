internal import CLibcrypto

/// One of libcrypto's keys, freed with its last reference.
///
/// Sendable because libcrypto's keys may be used by several threads, and nothing changes this one.
@safe final class KeyHandle: @unchecked Sendable {
    private let key: OpaquePointer

    /// Takes the key over. Nil if there is none.
    init?(_ key: OpaquePointer?) {
        guard let key = unsafe key else {
            ERR_clear_error()
            return nil
        }
        unsafe self.key = key
    }

    deinit { unsafe EVP_PKEY_free(key) }

    /// Runs `body` with the key and a context for a digest. Nil unless it succeeds.
    func withContext<Result>(_ body: (OpaquePointer, OpaquePointer) -> Result?) -> Result? {
        guard let context = unsafe EVP_MD_CTX_new() else { return nil }
        defer { unsafe EVP_MD_CTX_free(context) }
        let result = unsafe body(key, context)
        // Another user of this thread would take the error for its own.
        if result == nil { ERR_clear_error() }
        return result
    }
}
