// Preloaded into a program, it stops the program after each change to a directory. A test can then see what a kill would leave.

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

static int pause_after(int status) {
    if (status == 0) raise(SIGSTOP);
    return status;
}

int rename(const char *old, const char *new) {
    raise(SIGSTOP);
    return pause_after(renameat(AT_FDCWD, old, AT_FDCWD, new));
}

int unlink(const char *path) { return pause_after(unlinkat(AT_FDCWD, path, 0)); }
