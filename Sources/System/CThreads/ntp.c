#include <sys/timex.h>

#include "CThreads.h"

int64_t laurel_synchronized_seconds(void) {
    // Without modes, the call only reads. Setting the clock by hand clears the synchronized status.
    struct timex status = {0};
    int state = adjtimex(&status);
    if (state < 0) return -1;
    return state == TIME_ERROR ? 0 : status.time.tv_sec;
}
