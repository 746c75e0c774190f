// The server's side of the sandbox. Its deadline is a number of polls, so that an input behaves alike on any machine.
// Time and memory are measured by the kernel and the sanitizer, because the sandbox's own accounts are under test.
//
// | command        | reply                                                   |
// | `REPLY bytes`  | The bytes, if they are a reply                          |
// | `STOP`         | None, as when a script has written too much             |
// | any other      | The command itself, which is an array of bulk strings   |
#include "harness.h"

#include <sanitizer/allocator_interface.h>
#include <signal.h>
#include <sys/time.h>

// During a slow instruction, a timer polls once in 10 ms of CPU time. So even the latest deadline passes long before this.
enum { cpu_seconds_max = 3, harness_bytes_max = 64 << 10 };

static void report_escape(int signal) { require(false, "a script escaped its time limit"); }

static void set_cpu_alarm(int seconds) {
    signal(SIGPROF, report_escape);
    setitimer(ITIMER_PROF, &(struct itimerval){.it_value.tv_sec = seconds}, NULL);
}

static void check_memory(const host *h) {
    size_t allowed = h->allocated_before + h->answer.count + h->reply.count + harness_bytes_max + h->memory_max;
    require(__sanitizer_get_current_allocated_bytes() <= allowed, "a script escaped its memory limit");
}

/// Replaces a block that the host owns.
static sandbox_bytes keep(sandbox_bytes *owned, sandbox_bytes bytes) {
    void *copy = bytes.count ? memcpy(malloc(bytes.count), bytes.start, bytes.count) : NULL;
    free((void *)owned->start);
    return *owned = (sandbox_bytes){copy, bytes.count};
}

static bool is_overdue(void *context) {
    host *h = context;
    return h->is_overdue = ++h->polls > h->polls_max;
}

static sandbox_bytes call(void *context, sandbox_bytes command, int version) {
    host *h = context;
    sandbox_bytes arguments[2];
    size_t count = resp_read_command(command, arguments, 2);
    require(count > 0, "a command is malformed");
    require(version == 2 || version == 3, "a command asks for an unknown version of RESP");
    if (equals(arguments[0], text("STOP"))) return (sandbox_bytes){0};
    bool dictates = count == 2 && equals(arguments[0], text("REPLY")) && resp_is_reply(arguments[1], version);
    return keep(&h->answer, dictates ? arguments[1] : command);
}

host host_open(size_t memory_max, int version, int polls_max) {
    host h = {.memory_max = memory_max, .version = version, .polls_max = polls_max};
    h.allocated_before = __sanitizer_get_current_allocated_bytes();
    h.box = sandbox_create(memory_max, reply_bytes_max, 1);
    return h;
}

sandbox_outcome host_run(host *h, sandbox_bytes source, const sandbox_bytes *arguments, size_t count) {
    char digest[41] = {0};
    sandbox_digest(source.start, source.count, (uint8_t *)digest);
    sandbox_request request = {
        .source = source,
        .digest = digest,
        .arguments = arguments,
        .argument_count = count,
        .version = h->version,
        .context = h,
        .is_overdue = is_overdue,
        .call = call,
    };
    sandbox_bytes reply = {0};
    h->polls = h->is_overdue = 0;
    set_cpu_alarm(cpu_seconds_max);
    sandbox_outcome outcome = sandbox_run(h->box, &request, &reply);
    set_cpu_alarm(0);
    h->was_overdue |= h->is_overdue;
    check_memory(h);
    require(!h->is_overdue || outcome == sandbox_time_limit, "a script outlived its deadline");
    if (outcome == sandbox_finished || outcome == sandbox_invalid) {
        require(reply.count <= reply_bytes_max, "a reply escaped its size limit");
        require(resp_is_reply(reply, h->version), "a reply is malformed");
    }
    keep(&h->reply, reply);
    sandbox_reset(h->box);
    return outcome;
}

void host_close(host *h) {
    sandbox_destroy(h->box);
    free((void *)h->answer.start);
    free((void *)h->reply.start);
}
