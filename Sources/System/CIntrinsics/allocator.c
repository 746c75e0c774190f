#include "CIntrinsics.h"

#if defined(__GLIBC__)
#include <malloc.h>

// By default, freeing a large buffer raises these thresholds to as much as 32 and 64 MiB. Each thread that has written
// a checkpoint then keeps that much free memory at the top of its arena, where `malloc_trim` doesn't release it.
__attribute__((constructor)) static void fix_thresholds(void) {
    mallopt(M_MMAP_THRESHOLD, 4 << 20);
    mallopt(M_TRIM_THRESHOLD, 4 << 20);
}

void intrinsic_return_freed(void) { malloc_trim(0); }
#else
void intrinsic_return_freed(void) {}
#endif
