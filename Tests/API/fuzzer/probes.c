// Preloaded into a program, it records which basic blocks run. The program needs no instrumented build.
//
// Each block that hasn't run yet starts with a breakpoint. The handler marks the block and removes the breakpoint, so known code runs
// at full speed. PROBES_FILE names a `struct table`, which the fuzzer and all runs of the program share.

#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <link.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <ucontext.h>
#include <unistd.h>

enum { breakpoint = 0xCC };

struct table {
    uint32_t count;
    uint32_t reached_count;
    // Ascending. One byte for each follows, which is 1 once the block has run.
    uint32_t offsets[];
};

static struct table *table;
static uint8_t *reached, *originals, *program;

static void require(int condition, const char *what) {
    if (condition) return;
    perror(what);
    _exit(99);
}

static int compare(const void *left, const void *right) {
    uint32_t a = *(const uint32_t *)left, b = *(const uint32_t *)right;
    return (a > b) - (a < b);
}

// Two threads may arrive for one block, so every step can be repeated.
static void on_breakpoint(int signal, siginfo_t *info, void *context) {
    greg_t *next = &((ucontext_t *)context)->uc_mcontext.gregs[REG_RIP];
    uint32_t offset = (uint32_t)((uint8_t *)*next - 1 - program);
    uint32_t *found = bsearch(&offset, table->offsets, table->count, sizeof offset, compare);
    if (!found) abort();
    size_t index = found - table->offsets;
    program[offset] = originals[index];
    *next -= 1;
    if (!__atomic_exchange_n(&reached[index], 1, __ATOMIC_RELAXED)) __atomic_add_fetch(&table->reached_count, 1, __ATOMIC_RELAXED);
}

// The first object is the program itself.
static int find_program(struct dl_phdr_info *object, size_t size, void *unused) {
    program = (uint8_t *)object->dlpi_addr;
    return 1;
}

// The program must neither handle nor block SIGTRAP: the kernel ends a thread that reaches a breakpoint with the signal blocked.
int sigaction(int signal, const struct sigaction *action, struct sigaction *previous) {
    static typeof(sigaction) *next;
    if (!next) next = dlsym(RTLD_NEXT, "sigaction");
    if (!action || (signal == SIGTRAP && action->sa_sigaction != on_breakpoint)) return next(signal, NULL, previous);
    struct sigaction allowed = *action;
    sigdelset(&allowed.sa_mask, SIGTRAP);
    return next(signal, &allowed, previous);
}

int pthread_sigmask(int how, const sigset_t *signals, sigset_t *previous) {
    static typeof(pthread_sigmask) *next;
    if (!next) next = dlsym(RTLD_NEXT, "pthread_sigmask");
    if (!signals) return next(how, NULL, previous);
    sigset_t allowed = *signals;
    sigdelset(&allowed, SIGTRAP);
    return next(how, &allowed, previous);
}

__attribute__((constructor)) static void plant(void) {
    // Child processes are other programs.
    unsetenv("LD_PRELOAD");
    int file = open(getenv("PROBES_FILE"), O_RDWR);
    require(file >= 0, "PROBES_FILE");
    table = mmap(NULL, lseek(file, 0, SEEK_END), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    require(table != MAP_FAILED, "mmap");
    close(file);
    reached = (uint8_t *)(table->offsets + table->count);
    require((originals = malloc(table->count)) != NULL, "malloc");

    dl_iterate_phdr(find_program, NULL);
    size_t first = table->offsets[0] & -sysconf(_SC_PAGESIZE), end = table->offsets[table->count - 1] + 1;
    require(!mprotect(program + first, end - first, PROT_READ | PROT_WRITE | PROT_EXEC), "mprotect");
    require(!sigaction(SIGTRAP, &(struct sigaction){.sa_sigaction = on_breakpoint, .sa_flags = SA_SIGINFO}, NULL), "sigaction");
    for (uint32_t index = 0; index < table->count; index++) {
        originals[index] = program[table->offsets[index]];
        if (!reached[index]) program[table->offsets[index]] = breakpoint;
    }
}
