// Drives libcurl with epoll. curl_multi_poll would visit every transfer at each event, so that hanging servers slowed others.
#include "http.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

/// With more open connections, libcurl closes idle ones. Its default shrinks with the number of running transfers.
static const long pooled_count_max = 16384;

static int watch(CURL *easy, curl_socket_t socket, int what, void *data, void *socket_data) {
    laurel_pool *pool = data;
    struct epoll_event event = {
        .events = (what & CURL_POLL_IN ? EPOLLIN : 0) | (what & CURL_POLL_OUT ? EPOLLOUT : 0), .data.fd = socket};
    if (what == CURL_POLL_REMOVE) {
        epoll_ctl(pool->epoll, EPOLL_CTL_DEL, socket, NULL);
    } else if (epoll_ctl(pool->epoll, EPOLL_CTL_ADD, socket, &event) != 0) {
        epoll_ctl(pool->epoll, EPOLL_CTL_MOD, socket, &event);
    }
    // An error here would abort all transfers. One whose socket isn't watched times out.
    return 0;
}

static void initialize(void) { curl_global_init(CURL_GLOBAL_DEFAULT); }

laurel_pool *laurel_pool_create(void) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, initialize);
    laurel_pool *pool = calloc(1, sizeof *pool);
    if (!pool) return NULL;
    pool->multi = curl_multi_init();
    pool->epoll = epoll_create1(EPOLL_CLOEXEC);
    pool->waker = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    // Edge-triggered, so the counter needn't be read.
    struct epoll_event event = {.events = EPOLLIN | EPOLLET, .data.fd = pool->waker};
    if (!pool->multi || epoll_ctl(pool->epoll, EPOLL_CTL_ADD, pool->waker, &event) != 0) {
        laurel_pool_destroy(pool);
        return NULL;
    }
    curl_multi_setopt(pool->multi, CURLMOPT_SOCKETFUNCTION, watch);
    curl_multi_setopt(pool->multi, CURLMOPT_SOCKETDATA, pool);
    curl_multi_setopt(pool->multi, CURLMOPT_MAXCONNECTS, pooled_count_max);
    return pool;
}

int laurel_pool_waker(laurel_pool *pool) { return pool->waker; }

void laurel_pool_wake(int waker) { eventfd_write(waker, 1); }

void laurel_pool_wait(laurel_pool *pool, int timeout_ms) {
    long due_ms = -1;
    curl_multi_timeout(pool->multi, &due_ms);
    if (due_ms >= 0 && due_ms < timeout_ms) timeout_ms = (int)due_ms;
    pool->ready_count = epoll_wait(pool->epoll, pool->ready, EVENT_COUNT_MAX, timeout_ms);
}

void laurel_pool_perform(laurel_pool *pool) {
    int running;
    for (int index = 0; index < pool->ready_count; index++) {
        struct epoll_event event = pool->ready[index];
        // libcurl learns of an error by reading or writing, so it still gets a response that preceded a reset.
        int mask = (event.events & ~EPOLLOUT ? CURL_CSELECT_IN : 0) | (event.events & ~EPOLLIN ? CURL_CSELECT_OUT : 0);
        if (event.data.fd != pool->waker) curl_multi_socket_action(pool->multi, event.data.fd, mask, &running);
    }
    pool->ready_count = 0;
    curl_multi_socket_action(pool->multi, CURL_SOCKET_TIMEOUT, 0, &running);
}

void *laurel_pool_next_ended(laurel_pool *pool) {
    int remaining;
    CURLMsg *message = curl_multi_info_read(pool->multi, &remaining);
    if (!message) return NULL;
    char *data;
    curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &data);
    laurel_transfer *transfer = (laurel_transfer *)data;
    transfer->result = message->data.result;
    return transfer->context;
}

void laurel_pool_destroy(laurel_pool *pool) {
    curl_multi_cleanup(pool->multi);
    if (pool->epoll >= 0) close(pool->epoll);
    if (pool->waker >= 0) close(pool->waker);
    free(pool);
}
