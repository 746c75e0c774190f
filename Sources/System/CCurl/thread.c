#define _GNU_SOURCE
#include "CCurlHTTP.h"

#include <pthread.h>
#include <signal.h>

bool laurel_start_thread(const char *name, void *context, void *(*body)(void *)) {
    sigset_t blocked, previous;
    sigemptyset(&blocked);
    sigaddset(&blocked, SIGPIPE);
    pthread_sigmask(SIG_BLOCK, &blocked, &previous);
    pthread_t thread;
    bool is_started = pthread_create(&thread, NULL, body, context) == 0;
    pthread_sigmask(SIG_SETMASK, &previous, NULL);
    if (is_started) {
        pthread_setname_np(thread, name);
        pthread_detach(thread);
    }
    return is_started;
}
