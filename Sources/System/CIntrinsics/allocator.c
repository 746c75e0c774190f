#include "CIntrinsics.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/mman.h>

#if defined(__GLIBC__)
#include <malloc.h>

// By default, freeing a large buffer raises these thresholds to as much as 32 and 64 MiB. Each thread that has written
// a checkpoint then keeps that much free memory at the top of its arena, where `malloc_trim` doesn't release it.
__attribute__((constructor)) static void fix_thresholds(void) {
    mallopt(M_MMAP_THRESHOLD, 4 << 20);
    mallopt(M_TRIM_THRESHOLD, 4 << 20);
    // A thread's arena grows by a system call for each page beyond this. Pages take memory only when they are used.
    mallopt(M_TOP_PAD, 2 << 20);
}

void intrinsic_return_freed(void) { malloc_trim(0); }
#else
void intrinsic_return_freed(void) {}
#endif

void *intrinsic_allocate_zeros(size_t byte_count) { return calloc(1, byte_count); }

void intrinsic_free_zeros(void *memory) { free(memory); }

enum { HUGE_PAGE_BYTES = 2 << 20, PAGE_BYTES_MAX = 64 << 10 };

// Stored in the block's first bytes.
struct block {
    struct block *next;
    size_t byte_count;
};

// Never held during a system call.
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

intrinsic_retired *intrinsic_retired_shared(void) {
    static intrinsic_retired shared;
    return &shared;
}

void intrinsic_retired_enable(intrinsic_retired *list) { __atomic_store_n(&list->is_enabled, 1, __ATOMIC_RELAXED); }

void intrinsic_retired_add(intrinsic_retired *list, void *memory, size_t byte_count) {
    if (byte_count == 0 || !__atomic_load_n(&list->is_enabled, __ATOMIC_RELAXED)) {
        free(memory);
        return;
    }
    struct block *block = memory;
    block->byte_count = byte_count;
    pthread_mutex_lock(&lock);
    block->next = list->first;
    list->first = block;
    list->byte_count += byte_count;
    pthread_mutex_unlock(&lock);
}

size_t intrinsic_retired_release(intrinsic_retired *list, size_t byte_count) {
    for (size_t freed = 0;;) {
        pthread_mutex_lock(&lock);
        struct block *block = freed < byte_count ? list->first : NULL;
        if (block) {
            list->first = block->next;
            list->byte_count -= block->byte_count;
        }
        size_t left = list->byte_count;
        pthread_mutex_unlock(&lock);
        if (!block) return left;
        // A larger block loses only its end. `madvise` would round up, into the next block.
        size_t size = block->byte_count, wanted = byte_count - freed;
        size_t kept = size > wanted ? (size - wanted) / HUGE_PAGE_BYTES * HUGE_PAGE_BYTES : 0;
        if (kept > 0) madvise((char *)block + kept, (size - kept) / PAGE_BYTES_MAX * PAGE_BYTES_MAX, MADV_DONTNEED);
        intrinsic_retired_add(list, block, kept);
        freed += size - kept;
    }
}
