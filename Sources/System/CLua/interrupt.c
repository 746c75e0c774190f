// Stops a script in the middle of an instruction. Resizing a table with colliding keys takes quadratic time, and calls
// neither the hook nor the allocator. So once a script has a large value, a timer also checks its deadline.
//
// The handler acts only if the signal interrupted Lua's own machine code. There, no lock is held and no Swift frame lies
// between it and `sandbox_run`. The state is then inconsistent, and is freed without Lua's help.
#include "sandbox.h"

#include <link.h>
#include <pthread.h>
#include <signal.h>
#include <time.h>
#include <ucontext.h>
#include <unistd.h>

enum { period_nanoseconds = 10 * 1000 * 1000 };

static uintptr_t code_start, code_size;
static _Thread_local sandbox *volatile watched;
static _Thread_local timer_t timer;
static _Thread_local sigset_t previous_mask;

static uintptr_t program_counter(const ucontext_t *context) {
#if defined(__x86_64__)
    return context->uc_mcontext.gregs[REG_RIP];
#else
    return context->uc_mcontext.pc;
#endif
}

static void handle(int signal, siginfo_t *info, void *context) {
    sandbox *box = watched;
    if (!box || program_counter(context) - code_start >= code_size) return;
    limits_poll(box);
    if (box->limit) siglongjmp(box->interruption, 1);
}

static int find_code(struct dl_phdr_info *library, size_t size, void *context) {
    if (!strstr(library->dlpi_name, "liblua5.4.so")) return 0;
    for (int index = 0; index < library->dlpi_phnum; index++) {
        const ElfW(Phdr) *segment = &library->dlpi_phdr[index];
        if (segment->p_type != PT_LOAD || !(segment->p_flags & PF_X)) continue;
        code_start = library->dlpi_addr + segment->p_vaddr;
        code_size = segment->p_memsz;
    }
    return 1;
}

static void install(void) {
    dl_iterate_phdr(find_code, NULL);
    sigaction(SIGVTALRM, &(struct sigaction){.sa_sigaction = handle, .sa_flags = SA_SIGINFO | SA_RESTART}, NULL);
}

bool interrupt_enable(sandbox *box) {
    if (watched) return true;
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, install);
    struct sigevent event = {.sigev_notify = SIGEV_THREAD_ID, .sigev_signo = SIGVTALRM, ._sigev_un._tid = gettid()};
    if (timer_create(CLOCK_THREAD_CPUTIME_ID, &event, &timer) != 0) return false;
    watched = box;
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGVTALRM);
    pthread_sigmask(SIG_UNBLOCK, &signals, &previous_mask);
    struct timespec period = {.tv_nsec = period_nanoseconds};
    timer_settime(timer, 0, &(struct itimerspec){period, period}, NULL);
    return true;
}

void interrupt_disable(void) {
    if (!watched) return;
    watched = NULL;
    timer_delete(timer);
    pthread_sigmask(SIG_SETMASK, &previous_mask, NULL);
}
