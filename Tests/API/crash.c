// For LD_PRELOAD: keeps a node's writes in flight, and gives its scripts ways to crash.
#include <sys/syscall.h>
#include <unistd.h>

int fdatasync(int descriptor) {
    while (access("hold-disk", F_OK) == 0) usleep(20000);
    return syscall(SYS_fdatasync, descriptor);
}

static int descend(volatile int depth) { return depth < 0 ? 0 : descend(depth + 1) + 1; }

// Only Lua's math.acos calls it.
double acos(double order) {
    if (order == 1) __builtin_trap();
    return descend(0);
}
