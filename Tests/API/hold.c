// For LD_PRELOAD: holds one thread of a node for as long as a file in its working directory exists.
#define _GNU_SOURCE
#include <stdio.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

// Only one thread succeeds in renaming the file.
static void hold(const char *order, int pause) {
    if (access(order, F_OK) != 0 || rename(order, "held") != 0) return;
    while (access("held", F_OK) == 0)
        if (pause) usleep(pause);
}

// Event loops call it. So does libdispatch, whose thread has another name.
int epoll_wait(int descriptor, struct epoll_event *events, int count, int timeout) {
    char name[16];
    if (prctl(PR_GET_NAME, name) == 0 && strncmp(name, "NIO-", 4) == 0) hold("block-loop", 20000);
    return epoll_pwait(descriptor, events, count, timeout, NULL);
}

// The task that serves /metrics calls it.
int getrusage(__rusage_who_t who, struct rusage *usage) {
    hold("spin-task", 0);
    hold("block-task", 20000);
    return syscall(SYS_getrusage, who, usage);
}

// Checkpoints and databases call it, at startup too.
int fdatasync(int descriptor) {
    hold("block-disk", 20000);
    return syscall(SYS_fdatasync, descriptor);
}
