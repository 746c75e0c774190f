// Times the steps of event loops: all that a loop does between two looks at its sockets.
#pragma once
#include <stdint.h>

/// Times are in nanoseconds, and `end` is by the monotonic clock.
typedef void (*laurel_step_ended)(void *_Nonnull observer, int64_t end, int64_t duration);

/// Calls `ended` after each step of this thread.
void laurel_steps_observe(void *_Nonnull observer, laurel_step_ended _Nonnull ended);

/// The processor time of this thread's current step, too high by a millisecond or two.
int64_t laurel_step_processor_time(void);

/// A cheap clock that advances with the kernel's tick. It stands still on threads without an observer.
int64_t laurel_step_clock(void);

/// Sets that clock back, so that an enclosing operation isn't charged the same time. Returns the thread's observer.
void *_Nullable laurel_step_charge(int64_t duration);
