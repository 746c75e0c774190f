// SMTP and HTTP with libcurl, whose variadic functions Swift can't call.
#pragma once

#include "CCurlHTTP.h"

#include <stdbool.h>

enum { LAUREL_SMTP_REASON_SIZE = 256 };

/// Call before the first delivery. Returns whether libcurl could be initialized.
bool laurel_smtp_initialize(void);

/// Delivers one message, blocking for up to `timeout_seconds`. Returns whether the server accepted it. If not,
/// `reason` has the server's reply or libcurl's error, and `concerns_message` says whether it answers the recipient or
/// the content, rather than the connection or the sender.
///
/// `authorities` is PEM text. `user` and `password` may be null. `is_cancelled` is called at least once a second.
bool laurel_smtp_send(
    const char *url, bool requires_tls, const char *authorities, const char *user, const char *password,
    const char *sender, const char *recipient, const char *message, long timeout_seconds,
    bool (*is_cancelled)(void *), void *context, char *reason, bool *concerns_message);
