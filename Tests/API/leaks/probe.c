// Preloaded into a node. Counts its live heap bytes and checkpoint bytes, and moves its clocks and timers ahead.
//
// It connects to the Unix socket LEAK_PROBE. A request is two 64-bit numbers, the command and its argument. A reply is one.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <link.h>
#include <pthread.h>
#include <rocksdb/c.h>
#include <semaphore.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/un.h>
#include <unistd.h>

#define REAL(name) ({ static __typeof__(name) *real; real ? real : (real = dlsym(RTLD_NEXT, #name)); })
#define CALLER ((uintptr_t)__builtin_return_address(0))

enum command { ADVANCE, FIRE_TIMERS, HEAP_BYTES, CHECKPOINT_BYTES };

static _Atomic int64_t heap_bytes, seconds_ahead;

// The heap. Each block ends with a trailer.

struct trailer { uint64_t size : 63, is_counted : 1; };

void *__libc_memalign(size_t, size_t), __libc_free(void *);
size_t malloc_usable_size(void *);

// The code of the databases, whose caches have a fixed size and fill slowly. RocksDB allocates through libstdc++.
static struct { uintptr_t start, size; } uncounted[3];

static int find_uncounted(struct dl_phdr_info *library, size_t size, void *unused) {
    const char *names[] = {"/libsqlite3.", "/librocksdb.", "/libstdc++."};
    for (int index = 0; index < 3; index++) {
        for (const ElfW(Phdr) *part = library->dlpi_phdr; part < library->dlpi_phdr + library->dlpi_phnum; part++) {
            if (!strstr(library->dlpi_name, names[index]) || part->p_type != PT_LOAD || !(part->p_flags & PF_X)) continue;
            uncounted[index].start = library->dlpi_addr + part->p_vaddr;
            uncounted[index].size = part->p_memsz;
        }
    }
    return 0;
}

static struct trailer *trailer_of(void *block) { return (struct trailer *)((char *)block + REAL(malloc_usable_size)(block)) - 1; }

static void *allocate(size_t alignment, size_t size, uintptr_t caller) {
    void *block = size > INT64_MAX ? NULL : __libc_memalign(alignment, size + sizeof(struct trailer));
    if (!block) return NULL;
    int is_counted = 1;
    for (int index = 0; index < 3; index++) is_counted &= caller - uncounted[index].start >= uncounted[index].size;
    *trailer_of(block) = (struct trailer){size, is_counted};
    if (is_counted) heap_bytes += size;
    return block;
}

// Swift's arrays use any spare room, which would make their growth depend on the state of the allocator.
size_t malloc_usable_size(void *block) { return block ? trailer_of(block)->size : 0; }
void *malloc(size_t size) { return allocate(16, size, CALLER); }
void *memalign(size_t alignment, size_t size) { return allocate(alignment, size, CALLER); }
void *aligned_alloc(size_t alignment, size_t size) { return allocate(alignment, size, CALLER); }
int posix_memalign(void **block, size_t alignment, size_t size) { return (*block = allocate(alignment, size, CALLER)) ? 0 : ENOMEM; }

void free(void *block) {
    if (!block) return;
    struct trailer *trailer = trailer_of(block);
    if (trailer->is_counted) heap_bytes -= trailer->size;
    __libc_free(block);
}

// Each of Dispatch's threads caches up to a thousand blocks of 64 bytes. Swift's own objects never come from here.
void *calloc(size_t count, size_t size) {
    void *block = __builtin_mul_overflow(count, size, &size) ? NULL : allocate(16, size, size == 64 ? uncounted[0].start : CALLER);
    return block ? memset(block, 0, size) : NULL;
}

void *realloc(void *old, size_t size) {
    void *block = allocate(16, size, CALLER);
    if (!block || !old) return block;
    size_t old_size = trailer_of(old)->size;
    memcpy(block, old, old_size < size ? old_size : size);
    free(old);
    return block;
}

// Checkpoints. Their files also hold overwritten pieces until a compaction, so the live ones are added up.

static rocksdb_t *checkpoints;

rocksdb_t *rocksdb_open(const rocksdb_options_t *options, const char *path, char **error) {
    return checkpoints = REAL(rocksdb_open)(options, path, error);
}

static int64_t checkpoint_bytes(void) {
    size_t total = 0, key, value;
    rocksdb_readoptions_t *options = rocksdb_readoptions_create();
    rocksdb_iterator_t *pieces = rocksdb_create_iterator(checkpoints, options);
    for (rocksdb_iter_seek_to_first(pieces); rocksdb_iter_valid(pieces); rocksdb_iter_next(pieces)) {
        rocksdb_iter_key(pieces, &key);
        rocksdb_iter_value(pieces, &value);
        total += key + value;
    }
    rocksdb_iter_destroy(pieces);
    rocksdb_readoptions_destroy(options);
    return total;
}

// Time. The kernel's clocks stay, so deadlines are moved back. So does the coarse clock, which detects stuck threads.

static int timers[1024];
static _Atomic int timer_count;

static struct timespec moved_back(struct timespec deadline) {
    if (deadline.tv_sec) deadline.tv_sec = deadline.tv_sec > seconds_ahead ? deadline.tv_sec - seconds_ahead : 1;
    return deadline;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    int result = REAL(clock_gettime)(clock, time);
    if (clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC || clock == CLOCK_BOOTTIME) time->tv_sec += seconds_ahead;
    return result;
}

int gettimeofday(struct timeval *time, void *zone) {
    int result = REAL(gettimeofday)(time, zone);
    time->tv_sec += seconds_ahead;
    return result;
}

int sem_timedwait(sem_t *semaphore, const struct timespec *deadline) {
    struct timespec moved = moved_back(*deadline);
    return REAL(sem_timedwait)(semaphore, &moved);
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
    struct timespec moved = moved_back(*deadline);
    return REAL(pthread_cond_timedwait)(condition, mutex, &moved);
}

int timerfd_create(int clock, int flags) { return timers[timer_count++] = REAL(timerfd_create)(clock, flags); }

int timerfd_settime(int timer, int flags, const struct itimerspec *value, struct itimerspec *old) {
    struct itimerspec moved = {value->it_interval, moved_back(value->it_value)};
    return REAL(timerfd_settime)(timer, flags, flags & TFD_TIMER_ABSTIME ? &moved : value, old);
}

// Dispatch and NIO then look at the clock, run what is due and set their timers again.
static int64_t fire_timers(void) {
    for (int index = 0; index < timer_count; index++) timerfd_settime(timers[index], 0, &(struct itimerspec){.it_value.tv_nsec = 1}, NULL);
    return timer_count;
}

static int64_t run(enum command command, int64_t argument) {
    switch (command) {
    case ADVANCE: return seconds_ahead += argument;
    case FIRE_TIMERS: return fire_timers();
    case HEAP_BYTES: return heap_bytes;
    case CHECKPOINT_BYTES: return checkpoint_bytes();
    }
    abort();
}

static void *serve(void *unused) {
    sigset_t signals;
    sigfillset(&signals);
    pthread_sigmask(SIG_BLOCK, &signals, NULL);
    struct sockaddr_un address = {AF_UNIX};
    strncpy(address.sun_path, getenv("LEAK_PROBE"), sizeof address.sun_path - 1);
    int test = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
    if (connect(test, (struct sockaddr *)&address, sizeof address)) abort();
    for (int64_t request[2]; read(test, request, sizeof request) > 0;) {
        int64_t reply = run(request[0], request[1]);
        send(test, &reply, sizeof reply, MSG_NOSIGNAL);
    }
    return NULL;
}

__attribute__((constructor)) static void start(void) {
    pthread_t thread;
    dl_iterate_phdr(find_uncounted, NULL);
    pthread_create(&thread, NULL, serve, NULL);
}
