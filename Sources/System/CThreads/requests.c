// The table of requests in flight. Its entries are never freed, so a reader needs no lock: at worst it copies an entry
// that is changing, which the serial number shows.
#define _GNU_SOURCE
#include "CRequests.h"
#include "internal.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { TEXT_BYTES = 95, LISTED_MAX = 20 };

typedef struct {
    uint8_t count;
    uint8_t bytes[TEXT_BYTES];
} text;

typedef struct {
    int64_t began_milliseconds;
    void *task;
    const char *role;
    bool shows_caller;
    text route, project, caller;
} facts;

struct laurel_request {
    /// Odd while a request is in flight. Threads don't share an entry's cache lines.
    _Alignas(64) atomic_uint serial;
    facts facts;
    laurel_request *next, *next_free;
};

static _Atomic(laurel_request *) all;
static laurel_request *first_free;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static _Thread_local struct {
    bool is_prepared;
    const laurel_request *latest;
    unsigned latest_serial;
    text step_project;
} here;

static void set(text *text, const void *bytes, size_t count) {
    text->count = count < TEXT_BYTES ? count : TEXT_BYTES;
    if (count > 0) memcpy(text->bytes, bytes, text->count);
}

static int64_t milliseconds(void) {
    struct timespec now;
    // It only reads what the kernel's last tick has stored.
    clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static unsigned serial(const laurel_request *request) { return atomic_load_explicit(&request->serial, memory_order_acquire); }

static void prepare_thread(void) {
    if (here.is_prepared) return;
    here.is_prepared = true;
    laurel_add_signal_stack();
}

laurel_request *laurel_request_acquire(void) {
    pthread_mutex_lock(&lock);
    laurel_request *request = first_free;
    if (request) {
        first_free = request->next_free;
        request->facts.project.count = request->facts.caller.count = 0;
    } else if ((request = aligned_alloc(_Alignof(laurel_request), sizeof *request))) {
        memset(request, 0, sizeof *request);
        request->next = all;
        all = request;
    }
    pthread_mutex_unlock(&lock);
    return request;
}

void laurel_request_release(laurel_request *request) {
    if (!request) return;
    laurel_request_end(request);
    pthread_mutex_lock(&lock);
    request->next_free = first_free;
    first_free = request;
    pthread_mutex_unlock(&lock);
}

void laurel_request_begin(laurel_request *request, const void *route, size_t count) {
    if (!request) return;
    request->facts.began_milliseconds = milliseconds();
    request->facts.task = NULL;
    request->facts.shows_caller = false;
    set(&request->facts.route, route, count);
    atomic_store_explicit(&request->serial, (serial(request) + 1) | 1, memory_order_release);
    laurel_request_touch(request);
}

void laurel_request_end(laurel_request *request) {
    if (request) atomic_store_explicit(&request->serial, (serial(request) + 1) & ~1u, memory_order_release);
}

void laurel_request_set_route(laurel_request *request, const void *route, size_t count) {
    if (request) set(&request->facts.route, route, count);
}

void laurel_request_add_command(laurel_request *request, const void *name, size_t count) {
    if (!request) return;
    text *route = &request->facts.route;
    if (route->count + 1 + count > TEXT_BYTES) return;
    uint8_t *word = route->bytes + route->count;
    word[0] = ' ';
    for (size_t index = 0; index < count; index++) {
        uint8_t byte = ((const uint8_t *)name)[index];
        word[1 + index] = byte >= 'a' && byte <= 'z' ? byte - 'a' + 'A' : byte;
    }
    // The new word's space also ends the last of the old ones.
    for (const uint8_t *old = route->bytes; old + 1 + count <= word; old++)
        if (*old == ' ' && old[1 + count] == ' ' && memcmp(old, word, 1 + count) == 0) return;
    route->count += 1 + count;
}

void laurel_request_set_project(laurel_request *request, const void *project, size_t count) {
    if (request) set(&request->facts.project, project, count);
}

void laurel_request_set_caller(laurel_request *request, const unsigned char *role, const void *id, size_t count) {
    if (!request) return;
    request->facts.role = (const char *)role;
    set(&request->facts.caller, id, count);
}

void laurel_request_show_caller(laurel_request *request) {
    if (request) request->facts.shows_caller = true;
}

void laurel_request_touch(laurel_request *request) {
    if (!request) return;
    prepare_thread();
    here.latest = request;
    here.latest_serial = serial(request);
}

void laurel_request_adopt_task(laurel_request *request) {
    if (request) request->facts.task = swift_task_getCurrent();
    laurel_request_touch(request);
}

void laurel_step_set_project(const void *project, size_t count) {
    prepare_thread();
    set(&here.step_project, project, count);
}

// Reporting

void laurel_report_text(laurel_report *report, const char *text) {
    while (*text && report->count + 1 < sizeof report->bytes) report->bytes[report->count++] = *text++;
    report->bytes[report->count] = 0;
}

void laurel_report_number(laurel_report *report, uint64_t number, int width) {
    char digits[21] = {0}, *first = digits + 20;
    do *--first = '0' + number % 10;
    while ((number /= 10) > 0 || digits + 20 - first < width);
    laurel_report_text(report, first);
}

// A player's ID can have any bytes, and must not be able to forge a line or to steer a terminal.
static void report_field(laurel_report *report, const char *name, const text *value) {
    if (value->count == 0 || !name) return;
    laurel_report_text(report, " ");
    laurel_report_text(report, name);
    laurel_report_text(report, "=\"");
    for (int index = 0; index < value->count && index < TEXT_BYTES; index++) {
        uint8_t byte = value->bytes[index];
        const char *hex = "0123456789abcdef";
        char plain[] = {byte, 0}, escaped[] = {'\\', 'x', hex[byte >> 4], hex[byte & 15], 0};
        laurel_report_text(report, byte >= ' ' && byte <= '~' && byte != '"' && byte != '\\' ? plain : escaped);
    }
    laurel_report_text(report, "\"");
}

// What connects a request with this thread. The sum ranks the requests.
enum { IS_LATEST = 1, HAS_TASK = 2, HAS_STEP = 4 };

typedef struct {
    const laurel_request *request;
    unsigned serial;
    int clues;
    int64_t began_milliseconds;
} suspect;

static suspect examine(const laurel_request *request, const void *task) {
    const facts *facts = &request->facts;
    const text *project = &here.step_project;
    suspect found = {request, serial(request), 0, facts->began_milliseconds};
    if (request == here.latest && found.serial == here.latest_serial) found.clues |= IS_LATEST;
    if (task && facts->task == task) found.clues |= HAS_TASK;
    if (project->count > 0 && facts->shows_caller && memcmp(&facts->project, project, 1 + project->count) == 0) found.clues |= HAS_STEP;
    return found;
}

static bool precedes(suspect one, suspect other) {
    return one.clues != other.clues ? one.clues > other.clues : one.began_milliseconds > other.began_milliseconds;
}

static void report_suspect(laurel_report *report, suspect suspect) {
    facts facts = suspect.request->facts;
    atomic_thread_fence(memory_order_acquire);
    // Other threads go on.
    if (serial(suspect.request) != suspect.serial) return;
    laurel_report_text(report, "request");
    report_field(report, "route", &facts.route);
    if (facts.shows_caller) {
        report_field(report, "project", &facts.project);
        report_field(report, facts.role, &facts.caller);
    }
    laurel_report_text(report, " age_ms=");
    laurel_report_number(report, milliseconds() - facts.began_milliseconds, 1);
    if (suspect.clues & HAS_TASK) laurel_report_text(report, " (this thread runs its task)");
    else if (suspect.clues & IS_LATEST) laurel_report_text(report, " (last seen on this thread)");
    laurel_report_text(report, "\n");
}

void laurel_report_requests(laurel_report *report) {
    suspect listed[LISTED_MAX + 1];
    size_t count = 0;
    const void *task = swift_task_getCurrent();
    for (const laurel_request *request = all; request; request = request->next) {
        suspect next = examine(request, task);
        if (next.serial % 2 == 0) continue;
        size_t place = count < LISTED_MAX ? count : LISTED_MAX;
        for (; place > 0 && precedes(next, listed[place - 1]); place--) listed[place] = listed[place - 1];
        listed[place] = next;
        count++;
    }
    if (here.step_project.count > 0) {
        laurel_report_text(report, "this thread runs a step or script of");
        report_field(report, "project", &here.step_project);
        laurel_report_text(report, "\n");
    }
    laurel_report_text(report, "requests in flight: ");
    laurel_report_number(report, count, 1);
    laurel_report_text(report, "\n");
    for (size_t index = 0; index < count && index < LISTED_MAX; index++) report_suspect(report, listed[index]);
}
