// The last log lines of a process that gets a fatal signal. The handler takes no lock and allocates nothing.
#define _GNU_SOURCE
#include "CRequests.h"
#include "internal.h"

#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

enum { STACK_BYTES = 128 << 10, PATIENCE_MILLISECONDS = 1000, DAY_SECONDS = 86400 };

static const char *const names[NSIG] = {
    [SIGILL] = "SIGILL", [SIGTRAP] = "SIGTRAP", [SIGABRT] = "SIGABRT", [SIGBUS] = "SIGBUS", [SIGFPE] = "SIGFPE", [SIGSEGV] = "SIGSEGV",
};
static struct sigaction previous[NSIG];
static char line_prefix[256];
static long utc_offset;
static atomic_bool is_installed;
static pthread_key_t stack_key;
static atomic_int crashed_thread;

static int year_days(int year) { return 365 + (year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)); }

// As the other log lines have it. localtime takes a lock.
static void report_time(laurel_report *line) {
    int64_t now = time(NULL) + utc_offset, day = now / DAY_SECONDS, second = now % DAY_SECONDS;
    int year = 1970, month = 0;
    while (day >= year_days(year)) day -= year_days(year++);
    const int month_days[] = {31, year_days(year) - 337, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    while (day >= month_days[month]) day -= month_days[month++];
    const int64_t parts[] = {
        year, month + 1, day + 1, second / 3600, second / 60 % 60, second % 60, labs(utc_offset) / 3600, labs(utc_offset) / 60 % 60,
    };
    const char *const endings[] = {"-", "-", "T", ":", ":", utc_offset < 0 ? "-" : "+", "", " "};
    for (int index = 0; index < 8; index++) {
        laurel_report_number(line, parts[index], 2);
        laurel_report_text(line, endings[index]);
    }
}

// False if nobody reads standard error, which must not keep the process from ending. A line is shorter than PIPE_BUF, so
// a pipe with room takes it whole.
static bool write_line(const char *text) {
    static laurel_report line;
    line.count = 0;
    report_time(&line);
    laurel_report_text(&line, line_prefix);
    laurel_report_text(&line, text);
    laurel_report_text(&line, "\n");
    struct pollfd output = {STDERR_FILENO, POLLOUT, 0};
    int ready;
    do ready = poll(&output, 1, PATIENCE_MILLISECONDS);
    while (ready < 0 && errno == EINTR);
    return ready == 1 && write(STDERR_FILENO, line.bytes, line.count) > 0;
}

static void report_crash(int number) {
    static laurel_report report;
    laurel_report_text(&report, "the node has crashed with ");
    laurel_report_text(&report, names[number]);
    laurel_report_text(&report, " in thread ");
    laurel_report_number(&report, gettid(), 1);
    laurel_report_text(&report, "\n");
    laurel_report_requests(&report);
    for (char *line = report.bytes, *end; (end = strchr(line, '\n')); line = end + 1) {
        *end = 0;
        if (!write_line(line)) return;
    }
}

static void handle(int number, siginfo_t *information, void *context) {
    int first = 0;
    if (atomic_compare_exchange_strong(&crashed_thread, &first, gettid())) {
        report_crash(number);
        if (previous[number].sa_flags & SA_SIGINFO) previous[number].sa_sigaction(number, information, context);
    } else if (first != gettid()) {
        // The first thread ends the process.
        for (;;) pause();
    }
    // A signal that was sent doesn't repeat itself as a fault does. While it is blocked, it waits for the handler's return,
    // so a core dump shows the place of the crash.
    sigset_t only;
    sigemptyset(&only);
    sigaddset(&only, number);
    pthread_sigmask(SIG_BLOCK, &only, NULL);
    sigaction(number, &(struct sigaction){.sa_handler = SIG_DFL}, NULL);
    raise(number);
}

static void remove_signal_stack(void *stack) {
    if (sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL) == 0) munmap(stack, STACK_BYTES);
}

void laurel_add_signal_stack(void) {
    stack_t stack;
    if (!is_installed || sigaltstack(NULL, &stack) != 0 || !(stack.ss_flags & SS_DISABLE)) return;
    stack = (stack_t){.ss_sp = mmap(NULL, STACK_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0), .ss_size = STACK_BYTES};
    if (stack.ss_sp == MAP_FAILED) return;
    if (sigaltstack(&stack, NULL) != 0 || pthread_setspecific(stack_key, stack.ss_sp) != 0) remove_signal_stack(stack.ss_sp);
}

void laurel_report_crashes(const char *prefix, long utc_offset_seconds) {
    if (is_installed || pthread_key_create(&stack_key, remove_signal_stack) != 0) return;
    strncpy(line_prefix, prefix, sizeof line_prefix - 1);
    utc_offset = utc_offset_seconds;
    is_installed = true;
    for (int number = 1; number < NSIG; number++) {
        if (!names[number] || sigaction(number, NULL, &previous[number]) != 0) continue;
        // Swift's handler needs its own mask, and catches faults while it reads memory.
        struct sigaction action = {
            .sa_sigaction = handle, .sa_mask = previous[number].sa_mask, .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER,
        };
        sigaction(number, &action, NULL);
    }
}
