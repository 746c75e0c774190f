// Looks at other threads of this process. In C, because Swift can't be used in a signal handler.
#pragma once
#include <stdbool.h>
#include <stdint.h>

#include "CRequests.h"
#include "CSteps.h"

typedef struct {
    int id;
    /// As in proc(5): R runs or waits for a processor, S sleeps, D waits in the kernel, t is held by a debugger.
    uint8_t state;
    /// Has the name of a thread of Swift's cooperative pool. Threads that those start inherit it.
    bool is_worker;
    int64_t processor_milliseconds;
    char name[16];
} laurel_thread;

int laurel_thread_id(void);

/// The kernel's time if NTP has synchronized it, 0 if not, and -1 if the process may not ask.
int64_t laurel_synchronized_seconds(void);

/// Names the calling thread. The kernel keeps 15 bytes.
void laurel_name_thread(const char *name);

/// Returns how many threads it has described: none if /proc can't be read.
int laurel_threads(laurel_thread *threads, int capacity);

/// Interrupts a thread to learn the address of its Swift task (0 for none) and, unless `capacity` is 0, its stack.
/// Returns the number of frames, or -1 if the thread hasn't responded in time. For one caller at a time.
int laurel_thread_sample(int id, int milliseconds, uintptr_t *task, uintptr_t *frames, int capacity);

/// Lines about the requests that were in flight at the last sample with a stack.
const char *laurel_sampled_requests(void);

/// Describes each address of code by file, offset and function. The caller frees the lines, which may be null.
void laurel_describe_frames(const uintptr_t *frames, int count, char **lines);
