// The requests in flight, kept where a signal handler can read them.
#pragma once
#include <stddef.h>

/// A place for one request after another. One thread at a time may change it. Texts are copied, and cut if they are long.
typedef struct laurel_request laurel_request;

/// Null without memory. All functions accept that.
laurel_request *laurel_request_acquire(void);
void laurel_request_release(laurel_request *request);

/// Hides the previous request's caller, until `laurel_request_show_caller`.
void laurel_request_begin(laurel_request *request, const void *route, size_t count);
void laurel_request_end(laurel_request *request);

void laurel_request_set_route(laurel_request *request, const void *route, size_t count);
/// Appends a Redis command to the route, unless it is there.
void laurel_request_add_command(laurel_request *request, const void *name, size_t count);
void laurel_request_set_project(laurel_request *request, const void *project, size_t count);
/// `role` must be a constant, such as "key".
void laurel_request_set_caller(laurel_request *request, const unsigned char *role, const void *id, size_t count);
void laurel_request_show_caller(laurel_request *request);

/// This thread works on the request.
void laurel_request_touch(laurel_request *request);
/// The current Swift task works on it, on whichever thread.
void laurel_request_adopt_task(laurel_request *request);

/// This thread runs a shard's step or a script for a project. A count of 0 ends that.
void laurel_step_set_project(const void *project, size_t count);

/// Logs the requests in flight to standard error when the process gets a fatal signal, and then calls the signal's
/// previous handler, which may be Swift's. `prefix` follows the time in each line, and is copied.
void laurel_report_crashes(const char *prefix, long utc_offset_seconds);
