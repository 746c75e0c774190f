#define _GNU_SOURCE
#include "CThreads.h"
#include "internal.h"

#include <dirent.h>
#include <errno.h>
#include <execinfo.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

int laurel_thread_id(void) { return gettid(); }

void laurel_name_thread(const char *name) { prctl(PR_SET_NAME, name, 0, 0, 0); }

static bool describe(int folder, int id, laurel_thread *thread) {
    char text[512];
    snprintf(text, sizeof text, "%d/stat", id);
    int file = openat(folder, text, O_RDONLY | O_CLOEXEC);
    if (file < 0) return false;
    ssize_t size = read(file, text, sizeof text - 1);
    close(file);
    if (size <= 0) return false;
    text[size] = 0;
    const char *rest = strrchr(text, ')');
    char state;
    long user, system;
    if (!rest || sscanf(rest, ") %c %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %ld %ld", &state, &user, &system) != 3) return false;
    // libdispatch names a worker after the end of its queue's label, such as com.apple.root.default-qos, if it has one.
    bool is_worker = strstr(text, "-qos)") || strstr(text, "(DispatchWorker)");
    *thread = (laurel_thread){id, state, is_worker, (user + system) * 1000 / sysconf(_SC_CLK_TCK), ""};
    sscanf(text, "%*d (%15[^)]", thread->name);
    return true;
}

int laurel_threads(laurel_thread *threads, int capacity) {
    DIR *folder = opendir("/proc/self/task");
    if (!folder) return 0;
    int count = 0;
    for (struct dirent *entry; count < capacity && (entry = readdir(folder));) {
        int id = atoi(entry->d_name);
        if (id > 0 && describe(dirfd(folder), id, &threads[count])) count++;
    }
    closedir(folder);
    return count;
}

// The handler and the kernel's return from it are on top of the stack.
enum { OWN_FRAMES = 2, FRAMES_MAX = 128 };
enum { NOBODY = 0, WRITING = -1 };

// The thread that may write `sample`. A signal that arrives too late finds another value, and does nothing.
static atomic_int asked = NOBODY;
static struct {
    void *task, *frames[FRAMES_MAX];
    bool wants_frames;
    int count;
    laurel_report requests;
} sample;

static void respond(int number) {
    (void)number;
    int id = gettid(), error = errno;
    if (!atomic_compare_exchange_strong(&asked, &id, WRITING)) return;
    sample.task = swift_task_getCurrent();
    sample.count = sample.wants_frames ? backtrace(sample.frames, FRAMES_MAX) : 0;
    if (sample.wants_frames) {
        sample.requests.count = 0;
        laurel_report_requests(&sample.requests);
    }
    asked = NOBODY;
    errno = error;
}

const char *laurel_sampled_requests(void) { return sample.requests.bytes; }

static void prepare(void) {
    // The first call loads the unwinder, which a signal handler must not do.
    backtrace(sample.frames, 1);
    // libdispatch blocks nearly all other signals in its threads.
    sigaction(SIGPROF, &(struct sigaction){.sa_handler = respond, .sa_flags = SA_RESTART}, NULL);
}

int laurel_thread_sample(int id, int milliseconds, uintptr_t *task, uintptr_t *frames, int capacity) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, prepare);
    if (id <= 0 || asked != NOBODY) return -1;
    sample.wants_frames = capacity > 0;
    asked = id;
    if (tgkill(getpid(), id, SIGPROF) == 0)
        while (asked != NOBODY && milliseconds-- > 0) usleep(1000);
    int found = id;
    if (atomic_compare_exchange_strong(&asked, &found, NOBODY) || found == WRITING) return -1;
    *task = (uintptr_t)sample.task;
    int count = 0;
    // A return address may lie beyond the function that called.
    for (; count < capacity && count + OWN_FRAMES < sample.count; count++)
        frames[count] = (uintptr_t)sample.frames[count + OWN_FRAMES] - (count > 0);
    return count;
}
