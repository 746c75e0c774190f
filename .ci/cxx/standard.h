// The headers that most of BoringSSL's 280 files include. As a Clang module, they are parsed only once.
#include <algorithm>
#include <array>
#include <atomic>
#include <bitset>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <iterator>
#include <limits>
#include <memory>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

#include <CNIOBoringSSL_aead.h>
#include <CNIOBoringSSL_asn1.h>
#include <CNIOBoringSSL_asn1t.h>
#include <CNIOBoringSSL_bio.h>
#include <CNIOBoringSSL_bn.h>
#include <CNIOBoringSSL_bytestring.h>
#include <CNIOBoringSSL_cipher.h>
#include <CNIOBoringSSL_crypto.h>
#include <CNIOBoringSSL_digest.h>
#include <CNIOBoringSSL_ec.h>
#include <CNIOBoringSSL_err.h>
#include <CNIOBoringSSL_evp.h>
#include <CNIOBoringSSL_mem.h>
#include <CNIOBoringSSL_obj.h>
#include <CNIOBoringSSL_rand.h>
#include <CNIOBoringSSL_span.h>
#include <CNIOBoringSSL_ssl.h>
#include <CNIOBoringSSL_x509.h>

// Private headers may move or clash in another version of BoringSSL, which then just builds more slowly.
#if BORINGSSL_API_VERSION == 43
#include <../crypto/asn1/internal.h>
#include <../crypto/bytestring/internal.h>
#include <../crypto/evp/internal.h>
#include <../crypto/fipsmodule/bcm_interface.h>
#include <../crypto/internal.h>
#include <../crypto/mem_internal.h>
#include <../crypto/x509/internal.h>
#include <../ssl/internal.h>
#endif
