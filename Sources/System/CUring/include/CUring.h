// liburing's header clashes with swift-system's CSystem module when both come in through module maps, so it is
// included by the .c file only and Swift sees the few calls the log needs.
#ifndef LAUREL_CURING_H
#define LAUREL_CURING_H

#include "uring_sockets.h"

#include <stdint.h>

/// An io_uring that carries one group at a time. Used by one thread only.
typedef struct uring_handle uring_handle;

/// What became of the three steps: bytes written or 0, or a negated errno. A write that fails or comes out short cancels
/// the steps after it, whose result is then -ECANCELED.
typedef struct {
    int32_t body;
    int32_t head;
    int32_t sync;
} uring_results;

/// Makes a ring. Answers 0, or a negated errno: -ENOSYS and -EPERM where the kernel or a seccomp filter refuses,
/// -EOPNOTSUPP where the kernel has rings that can't do what is needed here (before 5.6).
int uring_open(uring_handle **ring);

void uring_close(uring_handle *ring);

/// Starts to write `count` bytes, the first `head_count` of them after the others, then an fdatasync: each step linked to
/// the one before. Returns without waiting for any. The bytes must stay where they are until `uring_wait` has answered.
/// Answers 0 or a negated errno; then nothing was started.
int uring_submit(uring_handle *ring, int descriptor, const void *bytes, uint32_t count, uint32_t head_count,
                 uint64_t offset);

/// Waits for all steps of what was submitted. Answers 0 or a negated errno; then the outcome is unknown and the bytes may
/// still be read.
int uring_wait(uring_handle *ring, uring_results *results);

/// Takes both exclusive locks on an open file, flock and the open file description's, without waiting.
/// Answers 0, or -1 with errno set. (In Swift, the structure `flock` hides the function.)
int posix_lock_file(int descriptor);

/// Gives both up. Closing doesn't, while a child that another thread is starting has a copy of the descriptor.
void posix_unlock_file(int descriptor);

/// Answers 1 if the open file is on a tmpfs, otherwise 0. (Swift's Glibc lacks `fstatfs`.)
int posix_is_in_memory(int descriptor);

/// Names the calling thread, for debuggers and `top`: at most 15 bytes. (Swift's Glibc lacks the call.)
void posix_name_thread(const char *name);

#endif
