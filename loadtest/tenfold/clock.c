// Preloaded into a node, this puts its calendar ahead by the seconds in the file that TENFOLD_CLOCK names.
//
// The test clock moves one leaderboard, but the history, usage, billing and idempotency keys keep the real time.
// libfaketime reads its file at each call or once a second, which would distort the figures or make a year slow.
// Monotonic clocks stay as they are, and so do the node's timers.

#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

static int (*real_clock_gettime)(clockid_t, struct timespec *);
static const volatile int64_t *seconds_ahead;

__attribute__((constructor)) static void map_file(void) {
    if (real_clock_gettime) return;
    int file = open(getenv("TENFOLD_CLOCK"), O_RDONLY);
    seconds_ahead = mmap(NULL, sizeof *seconds_ahead, PROT_READ, MAP_SHARED, file, 0);
    if (seconds_ahead == MAP_FAILED) abort();
    close(file);
    real_clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    // Another library's constructor may ask before ours has run.
    map_file();
    int result = real_clock_gettime(clock, time);
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) time->tv_sec += *seconds_ahead;
    return result;
}
