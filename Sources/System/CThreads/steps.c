// NIO's own hook leaves out the time spent on sockets, and its shared loops don't have it. So the program defines
// epoll_wait, and passes each call on to libc.
#define _GNU_SOURCE
#include "CSteps.h"

#include <dlfcn.h>
#include <sys/epoll.h>
#include <time.h>

// Reading the processor time takes a system call, so it is repeated only after this much work.
enum { UNREAD_NANOSECONDS_MAX = 1000000 };

static _Thread_local struct {
    void *observer;
    laurel_step_ended ended;
    int64_t start, charged, processor_time, unread;
} here;

static int64_t now(clockid_t clock) {
    struct timespec time;
    clock_gettime(clock, &time);
    return time.tv_sec * 1000000000 + time.tv_nsec;
}

void laurel_steps_observe(void *observer, laurel_step_ended ended) {
    here.observer = observer;
    here.ended = ended;
    here.start = now(CLOCK_MONOTONIC);
    here.processor_time = now(CLOCK_THREAD_CPUTIME_ID);
}

int64_t laurel_step_processor_time(void) { return now(CLOCK_THREAD_CPUTIME_ID) - here.processor_time; }

int64_t laurel_step_clock(void) { return here.observer ? now(CLOCK_MONOTONIC_COARSE) - here.charged : 0; }

void *laurel_step_charge(int64_t duration) {
    here.charged += duration;
    return here.observer;
}

int epoll_wait(int descriptor, struct epoll_event *events, int capacity, int timeout) {
    static __typeof__(epoll_wait) *_Atomic next;
    if (!next) next = (__typeof__(epoll_wait) *)dlsym(RTLD_NEXT, "epoll_wait");
    if (!here.observer) return next(descriptor, events, capacity, timeout);
    int64_t end = now(CLOCK_MONOTONIC);
    here.ended(here.observer, end, end - here.start);
    if ((here.unread += end - here.start) > UNREAD_NANOSECONDS_MAX) {
        here.processor_time = now(CLOCK_THREAD_CPUTIME_ID);
        here.unread = 0;
    }
    int count = next(descriptor, events, capacity, timeout);
    here.start = now(CLOCK_MONOTONIC);
    return count;
}
