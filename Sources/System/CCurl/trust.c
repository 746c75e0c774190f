#include "CCurlHTTP.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

/// OpenSSL would free its globals at exit, while a pool's thread may still use them. Only its first call can prevent that.
__attribute__((constructor)) static void keep_openssl_at_exit(void) { OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, NULL); }

laurel_trust *laurel_trust_create(void) {
    X509_STORE *store = X509_STORE_new();
    // As in curl, a trusted CA needn't be a root.
    if (store) X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN);
    return (laurel_trust *)store;
}

bool laurel_trust_add_file(laurel_trust *trust, const char *path) {
    bool is_added = X509_STORE_load_file((X509_STORE *)trust, path);
    ERR_clear_error();
    return is_added;
}

void laurel_trust_add_directory(laurel_trust *trust, const char *path) { X509_STORE_load_path((X509_STORE *)trust, path); }

void laurel_trust_destroy(laurel_trust *trust) { X509_STORE_free((X509_STORE *)trust); }

bool laurel_identity_is_usable(const char *certificate, const char *key) {
    SSL_CTX *tls = SSL_CTX_new(TLS_client_method());
    if (!tls) return false;
    // Without a password, OpenSSL would prompt for one.
    SSL_CTX_set_default_passwd_cb_userdata(tls, "");
    bool is_usable = SSL_CTX_use_certificate_chain_file(tls, certificate) == 1 &&
                     SSL_CTX_use_PrivateKey_file(tls, key, SSL_FILETYPE_PEM) == 1 && SSL_CTX_check_private_key(tls) == 1;
    SSL_CTX_free(tls);
    ERR_clear_error();
    return is_usable;
}
