#include "CIntrinsics.h"

#include <pthread.h>
#include <string.h>

#if defined(__aarch64__) && defined(__ARM_FEATURE_CRC32)
#include <arm_acle.h>
#endif

static uint32_t table[8][256];
static pthread_once_t table_once = PTHREAD_ONCE_INIT;

static void make_table(void) {
    for (uint32_t i = 0; i < 256; i++) {
        uint32_t crc = i;
        for (int bit = 0; bit < 8; bit++) crc = (crc >> 1) ^ ((crc & 1) ? 0x82F63B78u : 0);
        table[0][i] = crc;
    }
    for (uint32_t i = 0; i < 256; i++)
        for (int slice = 1; slice < 8; slice++)
            table[slice][i] = (table[slice - 1][i] >> 8) ^ table[0][table[slice - 1][i] & 0xFF];
}

// Slicing-by-8: eight table lookups an eight-byte word.
uint32_t intrinsic_crc32c_portable(uint32_t seed, const void *bytes, size_t count) {
    pthread_once(&table_once, make_table);
    const uint8_t *p = bytes;
    uint32_t crc = ~seed;
    for (; count >= 8; p += 8, count -= 8) {
        uint64_t word;
        memcpy(&word, p, 8);
        word ^= crc;
        crc = table[7][word & 0xFF] ^ table[6][(word >> 8) & 0xFF] ^ table[5][(word >> 16) & 0xFF]
            ^ table[4][(word >> 24) & 0xFF] ^ table[3][(word >> 32) & 0xFF] ^ table[2][(word >> 40) & 0xFF]
            ^ table[1][(word >> 48) & 0xFF] ^ table[0][word >> 56];
    }
    for (; count > 0; p++, count--) crc = (crc >> 8) ^ table[0][(crc ^ *p) & 0xFF];
    return ~crc;
}

#if defined(__x86_64__)
// The instruction takes three cycles, and one can start in each cycle. Long inputs therefore run as three lanes.
enum { lane_bytes = 256 };

// For each byte of a checksum: its effect after a lane of zeros. Checksums are linear, so this joins the lanes.
static uint32_t after_lane[4][256];
static pthread_once_t after_lane_once = PTHREAD_ONCE_INIT;

__attribute__((target("sse4.2")))
static void make_after_lane(void) {
    for (int place = 0; place < 4; place++)
        for (uint32_t byte = 0; byte < 256; byte++) {
            uint64_t crc = byte << (8 * place);
            for (int i = 0; i < lane_bytes; i += 8) crc = __builtin_ia32_crc32di(crc, 0);
            after_lane[place][byte] = (uint32_t)crc;
        }
}

static inline uint64_t skip_lane(uint64_t crc) {
    return after_lane[0][crc & 0xFF] ^ after_lane[1][(crc >> 8) & 0xFF] ^ after_lane[2][(crc >> 16) & 0xFF]
        ^ after_lane[3][(crc >> 24) & 0xFF];
}

static inline uint64_t word_at(const uint8_t *p) {
    uint64_t word;
    memcpy(&word, p, 8);
    return word;
}

__attribute__((target("sse4.2")))
static uint32_t crc32c_sse42(uint32_t seed, const void *bytes, size_t count) {
    const uint8_t *p = bytes;
    uint64_t crc = (uint32_t)~seed;
    if (count >= 3 * lane_bytes) pthread_once(&after_lane_once, make_after_lane);
    for (; count >= 3 * lane_bytes; p += 3 * lane_bytes, count -= 3 * lane_bytes) {
        uint64_t second = 0, third = 0;
        for (int i = 0; i < lane_bytes; i += 8) {
            crc = __builtin_ia32_crc32di(crc, word_at(p + i));
            second = __builtin_ia32_crc32di(second, word_at(p + lane_bytes + i));
            third = __builtin_ia32_crc32di(third, word_at(p + 2 * lane_bytes + i));
        }
        crc = skip_lane(skip_lane(crc) ^ second) ^ third;
    }
    for (; count >= 8; p += 8, count -= 8) crc = __builtin_ia32_crc32di(crc, word_at(p));
    uint32_t tail = (uint32_t)crc;
    for (; count > 0; p++, count--) tail = __builtin_ia32_crc32qi(tail, *p);
    return ~tail;
}

uint32_t intrinsic_crc32c(uint32_t seed, const void *bytes, size_t count) {
    return __builtin_cpu_supports("sse4.2") ? crc32c_sse42(seed, bytes, count)
                                            : intrinsic_crc32c_portable(seed, bytes, count);
}
#elif defined(__aarch64__) && defined(__ARM_FEATURE_CRC32)
uint32_t intrinsic_crc32c(uint32_t seed, const void *bytes, size_t count) {
    const uint8_t *p = bytes;
    uint32_t crc = ~seed;
    for (; count >= 8; p += 8, count -= 8) {
        uint64_t word;
        memcpy(&word, p, 8);
        crc = __crc32cd(crc, word);
    }
    for (; count > 0; p++, count--) crc = __crc32cb(crc, *p);
    return ~crc;
}
#else
uint32_t intrinsic_crc32c(uint32_t seed, const void *bytes, size_t count) {
    return intrinsic_crc32c_portable(seed, bytes, count);
}
#endif
