// The headers that most of BoringSSL's 280 files include, directly or not. As a Clang module, they are parsed only once.
#include <../crypto/internal.h>
#include <../crypto/x509/internal.h>
#include <../ssl/internal.h>
