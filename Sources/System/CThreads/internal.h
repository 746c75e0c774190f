// What the files of this module share. All of it is safe in a signal handler, unless it says otherwise.
#pragma once
#include <stddef.h>
#include <stdint.h>

enum { LAUREL_REPORT_BYTES = 32 << 10 };

/// Text that ends with a zero. What doesn't fit is dropped.
typedef struct {
    size_t count;
    char bytes[LAUREL_REPORT_BYTES];
} laurel_report;

void laurel_report_text(laurel_report *report, const char *text);
/// With leading zeros up to `width` digits.
void laurel_report_number(laurel_report *report, uint64_t number, int width);

/// Appends lines about the requests in flight, with those first that this thread most likely works on.
void laurel_report_requests(laurel_report *report);

/// Gives this thread a stack for signal handlers, without which an overflow of its own stack ends the process silently.
/// Not for signal handlers.
void laurel_add_signal_stack(void);

// Part of Swift's runtime ABI. It reads a thread-local variable.
extern __attribute__((swiftcall)) void *swift_task_getCurrent(void);
