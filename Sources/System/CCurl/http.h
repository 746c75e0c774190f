#pragma once

#include "CCurlHTTP.h"

#include <curl/curl.h>
#include <sys/epoll.h>

enum { EVENT_COUNT_MAX = 64 };

struct laurel_pool {
    CURLM *multi;
    int epoll, waker, ready_count;
    struct epoll_event ready[EVENT_COUNT_MAX];
};

struct laurel_transfer {
    CURL *easy;
    CURLM *multi;
    struct curl_slist *headers, *route;
    laurel_trust *trust;
    void *context;
    laurel_receiver on_header, on_body;
    /// The socket that this transfer opened, or -1 if it reuses a connection.
    int socket;
    int socket_errno;
    bool is_sent, is_stale, is_retry_refused;
    CURLcode result;
    char reason[CURL_ERROR_SIZE];
};
