// What Swift has no word for: cache prefetch, vector masks, the processor's CRC32C instruction, and questions to the allocator.
#ifndef LAUREL_CINTRINSICS_H
#define LAUREL_CINTRINSICS_H

#include <stddef.h>
#include <stdint.h>

/// Asks the processor to bring the cache line at `address` near, without waiting for it. Any address is allowed.
static inline __attribute__((always_inline)) void intrinsic_prefetch(const void *address) {
    __builtin_prefetch(address, 0, 3);
}

/// A bit for each of 16 cells whose bits under `mask` equal `value`.
static inline __attribute__((always_inline)) uint32_t intrinsic_matches16(const uint32_t *cells, uint32_t mask, uint32_t value) {
    typedef uint32_t lanes __attribute__((ext_vector_type(16)));
    typedef _Bool flags __attribute__((ext_vector_type(16)));
    lanes loaded;
    __builtin_memcpy(&loaded, cells, sizeof loaded);
    return __builtin_bit_cast(uint16_t, __builtin_convertvector((loaded & mask) == value, flags));
}

typedef uint8_t intrinsic_bytes16 __attribute__((ext_vector_type(16)));

static inline __attribute__((always_inline)) intrinsic_bytes16 intrinsic_load16(const void *bytes) {
    intrinsic_bytes16 loaded;
    __builtin_memcpy(&loaded, bytes, sizeof loaded);
    return loaded;
}

/// All ones in the lanes that are in `lowest...highest`, and zero in the others.
static inline __attribute__((always_inline)) intrinsic_bytes16 intrinsic_within16(intrinsic_bytes16 lanes, uint8_t lowest, uint8_t highest) {
    return (intrinsic_bytes16)(lanes - lowest <= (uint8_t)(highest - lowest));
}

/// The number of lanes before the first that is zero.
static inline __attribute__((always_inline)) size_t intrinsic_leading16(intrinsic_bytes16 lanes) {
    typedef _Bool flags __attribute__((ext_vector_type(16)));
    return (size_t)__builtin_ctz(0x10000u | __builtin_bit_cast(uint16_t, __builtin_convertvector(lanes == 0, flags)));
}

/// How many of 16 bytes precede the first that isn't in `lowest...highest`.
static inline __attribute__((always_inline)) size_t intrinsic_span16(const void *bytes, uint8_t lowest, uint8_t highest) {
    return intrinsic_leading16(intrinsic_within16(intrinsic_load16(bytes), lowest, highest));
}

/// How many of 16 bytes precede the first that is neither an ASCII letter nor a hyphen.
static inline __attribute__((always_inline)) size_t intrinsic_word_span16(const void *bytes) {
    intrinsic_bytes16 lanes = intrinsic_load16(bytes);
    return intrinsic_leading16(intrinsic_within16(lanes | 0x20, 'a', 'z') | intrinsic_within16(lanes, '-', '-'));
}

/// `calloc` and `free`. The pages of a large block take no memory until they are written.
void *intrinsic_allocate_zeros(size_t byte_count);
void intrinsic_free_zeros(void *memory);

/// Decodes unpadded Base64 with the URL alphabet into `count * 3 / 4` bytes. Returns false unless the text is canonical.
_Bool intrinsic_decode_base64url(const void *text, size_t count, void *bytes);

/// CRC32C (Castagnoli, reflected, as in RFC 3720) of `count` bytes, continuing from `seed` (0 to start).
/// Uses the processor's instruction where there is one, else a table.
uint32_t intrinsic_crc32c(uint32_t seed, const void *bytes, size_t count);

/// The table version of `intrinsic_crc32c`, for comparison in tests.
uint32_t intrinsic_crc32c_portable(uint32_t seed, const void *bytes, size_t count);

/// Whether `strtold` reads all `count` bytes of a text that ends with a zero, as a number within its range.
int intrinsic_is_long_double(const char *text, size_t count);

/// Prints the sum of two such texts with 17 decimals, as `snprintf` does. Returns -1 unless it is finite.
int intrinsic_add_long_doubles(const char *first, const char *second, char *sum, size_t capacity);

/// Gives what was freed back to the system. Takes milliseconds and more; allocations on other threads may wait meanwhile.
void intrinsic_return_freed(void);

/// Unused blocks that wait to be freed. Any thread may call its functions.
typedef struct {
    void *first;
    size_t byte_count;
    int is_enabled;
} intrinsic_retired;

/// The list of this process.
intrinsic_retired *intrinsic_retired_shared(void);
/// Until this call, blocks are freed at once.
void intrinsic_retired_enable(intrinsic_retired *list);
/// Takes a block from `malloc` whose size and alignment are at least 2 MiB.
void intrinsic_retired_add(intrinsic_retired *list, void *memory, size_t byte_count);
/// Frees `byte_count` bytes, or up to 2 MiB more. Returns how many are left.
size_t intrinsic_retired_release(intrinsic_retired *list, size_t byte_count);

#endif
