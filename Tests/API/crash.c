// For LD_PRELOAD: keeps a node's writes in flight, and gives requests ways to crash.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <zlib.h>

int fdatasync(int descriptor) {
    while (access("hold-disk", F_OK) == 0) usleep(20000);
    return syscall(SYS_fdatasync, descriptor);
}

// A request's task calls it for a compressed body.
int inflate(z_streamp stream, int flush) {
    if (stream->avail_in >= 5 && memcmp(stream->next_in, "crash", 5) == 0) __builtin_trap();
    return ((int (*)(z_streamp, int))dlsym(RTLD_NEXT, "inflate"))(stream, flush);
}

static int descend(volatile int depth) { return depth < 0 ? 0 : descend(depth + 1) + 1; }

// Only Lua's math.acos calls it.
double acos(double order) {
    if (order == 1) __builtin_trap();
    return descend(0);
}
