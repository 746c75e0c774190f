internal import CLibcrypto

/// Verifies one key's signatures of SHA-256 digests. Each verification copies a prepared context, which spares it
/// libcrypto's search for the algorithms.
///
/// Sendable because the prepared context is only read.
@safe final class SignatureVerifier: @unchecked Sendable {
    private let prepared: OpaquePointer

    init?(_ handle: KeyHandle) {
        // The context has its own reference to the key.
        guard let context = unsafe handle.withContext({ key, _ in unsafe EVP_PKEY_CTX_new(key, nil) }) else {
            return nil
        }
        unsafe prepared = context
        guard unsafe EVP_PKEY_verify_init(context) == 1,
            unsafe EVP_PKEY_CTX_set_signature_md(context, EVP_sha256()) == 1
        else {
            ERR_clear_error()
            return nil
        }
    }

    deinit { unsafe EVP_PKEY_CTX_free(prepared) }

    func verifies(_ signature: [UInt8], of message: [UInt8]) -> Bool {
        let digest = SHA256.digest(of: message).bytes
        let context = unsafe EVP_PKEY_CTX_dup(prepared)
        defer { unsafe EVP_PKEY_CTX_free(context) }
        if unsafe context != nil, unsafe EVP_PKEY_verify(context, signature, signature.count, digest, digest.count) == 1
        {
            return true
        }
        ERR_clear_error()
        return false
    }
}
