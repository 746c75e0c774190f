// Preloaded into a driver, this shifts the date and time of that process alone.

#include "../../../loadtest/tenfold/clock.c"

#include <sys/time.h>

int gettimeofday(struct timeval *time, void *zone) {
    struct timespec now;
    int result = clock_gettime(CLOCK_REALTIME, &now);
    TIMESPEC_TO_TIMEVAL(time, &now);
    return result;
}
