#define _GNU_SOURCE
#include "CUring.h"

#include <errno.h>
#include <fcntl.h>
#include <liburing.h>
#include <linux/magic.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/vfs.h>

enum { BODY = 0, HEAD = 1, SYNC = 2, STEPS = 3 };

struct uring_handle {
    struct io_uring ring;
    int pending;
    // The kernel took a part of the chain only: a link ends with the submission, so the steps lost their order.
    int unlinked;
};

static void note_partial_submission(uring_handle *ring) {
    unsigned ready = io_uring_sq_ready(&ring->ring);
    if (ready > 0 && ready < STEPS) ring->unlinked = 1;
}

// Rings came with Linux 5.1. What is written here by IORING_OP_WRITE came with 5.6, and so did the question.
static int can_write(struct io_uring *ring) {
    struct io_uring_probe *probe = io_uring_get_probe_ring(ring);
    if (!probe) return 0;
    int result = io_uring_opcode_supported(probe, IORING_OP_WRITE) && io_uring_opcode_supported(probe, IORING_OP_FSYNC);
    io_uring_free_probe(probe);
    return result;
}

int uring_open(uring_handle **ring) {
    uring_handle *handle = calloc(1, sizeof *handle);
    if (!handle) return -ENOMEM;
    int result = io_uring_queue_init(4, &handle->ring, 0);
    if (result < 0) {
        free(handle);
        return result;
    }
    if (!can_write(&handle->ring)) {
        uring_close(handle);
        return -EOPNOTSUPP;
    }
    *ring = handle;
    return 0;
}

void uring_close(uring_handle *ring) {
    io_uring_queue_exit(&ring->ring);
    free(ring);
}

static void add_write(struct io_uring_sqe *entry, int descriptor, const char *bytes, uint32_t count, uint64_t offset,
                      int step) {
    io_uring_prep_write(entry, descriptor, bytes, count, offset);
    io_uring_sqe_set_data64(entry, step);
    entry->flags |= IOSQE_IO_LINK;
}

int uring_submit(uring_handle *ring, int descriptor, const void *bytes, uint32_t count, uint32_t head_count,
                 uint64_t offset) {
    if (io_uring_sq_space_left(&ring->ring) < STEPS) return -EBUSY;
    add_write(io_uring_get_sqe(&ring->ring), descriptor, (const char *)bytes + head_count, count - head_count,
              offset + head_count, BODY);
    add_write(io_uring_get_sqe(&ring->ring), descriptor, bytes, head_count, offset, HEAD);
    struct io_uring_sqe *sync = io_uring_get_sqe(&ring->ring);
    io_uring_prep_fsync(sync, descriptor, IORING_FSYNC_DATASYNC);
    io_uring_sqe_set_data64(sync, SYNC);
    // The entries sit in the ring from here on. Should the kernel take none of them now, it takes them with the wait.
    ring->pending = STEPS;
    int result;
    do result = io_uring_submit(&ring->ring);
    while (result == -EINTR);
    note_partial_submission(ring);
    return 0;
}

int uring_wait(uring_handle *ring, uring_results *results) {
    int32_t *places[STEPS] = {&results->body, &results->head, &results->sync};
    while (ring->pending > 0) {
        struct io_uring_cqe *completion;
        int result = io_uring_submit_and_wait(&ring->ring, 1);
        note_partial_submission(ring);
        if (result == -EINTR || result == -EAGAIN || result == -EBUSY) continue;
        if (result < 0) return result;
        while (io_uring_peek_cqe(&ring->ring, &completion) == 0) {
            *places[io_uring_cqe_get_data64(completion)] = completion->res;
            io_uring_cqe_seen(&ring->ring, completion);
            ring->pending--;
        }
    }
    return ring->unlinked ? -EIO : 0;
}

int posix_lock_file(int descriptor) {
    struct flock whole = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    if (flock(descriptor, LOCK_EX | LOCK_NB) < 0) return -1;
    return fcntl(descriptor, F_OFD_SETLK, &whole);
}

void posix_unlock_file(int descriptor) {
    struct flock whole = {.l_type = F_UNLCK, .l_whence = SEEK_SET};
    fcntl(descriptor, F_OFD_SETLK, &whole);
    flock(descriptor, LOCK_UN);
}

int posix_is_in_memory(int descriptor) {
    struct statfs status;
    return fstatfs(descriptor, &status) == 0 && status.f_type == TMPFS_MAGIC;
}

void posix_name_thread(const char *name) { prctl(PR_SET_NAME, name, 0, 0, 0); }
