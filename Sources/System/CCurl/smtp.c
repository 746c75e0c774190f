#include "CCurl.h"

#include <curl/curl.h>
#include <stdio.h>
#include <string.h>

_Static_assert(LAUREL_SMTP_REASON_SIZE >= CURL_ERROR_SIZE, "libcurl writes its errors into the reason");

// By itself, libcurl prefers Kerberos (GSSAPI), which ignores the password, and never tries a second mechanism.
#define PLAIN_MECHANISMS "AUTH=PLAIN;AUTH=LOGIN"
#define CHALLENGE_MECHANISMS "AUTH=DIGEST-MD5;AUTH=CRAM-MD5;AUTH=NTLM"

struct transfer {
    const char *unsent;
    bool (*is_cancelled)(void *);
    void *context;
    /// The server's latest negative reply. libcurl's own errors leave out its text.
    char refusal[LAUREL_SMTP_REASON_SIZE];
};

static size_t read_message(char *buffer, size_t size, size_t count, void *data) {
    struct transfer *transfer = data;
    size_t length = strnlen(transfer->unsent, size * count);
    memcpy(buffer, transfer->unsent, length);
    transfer->unsent += length;
    return length;
}

static size_t note_reply(char *line, size_t size, size_t count, void *data) {
    struct transfer *transfer = data;
    size_t length = size * count;
    if (length > 3 && (line[0] == '4' || line[0] == '5')) {
        snprintf(transfer->refusal, sizeof transfer->refusal, "%.*s", (int)length, line);
    }
    return length;
}

static int check_cancellation(void *data, curl_off_t to_get, curl_off_t got, curl_off_t to_send, curl_off_t sent) {
    struct transfer *transfer = data;
    return transfer->is_cancelled(transfer->context);
}

bool laurel_smtp_initialize(void) { return curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK; }

bool laurel_smtp_send(
    const char *url, bool requires_tls, const char *authorities, const char *user, const char *password,
    const char *sender, const char *recipient, const char *message, long timeout_seconds,
    bool (*is_cancelled)(void *), void *context, char *reason, bool *concerns_message) {
    struct transfer transfer = {.unsent = message, .is_cancelled = is_cancelled, .context = context};
    struct curl_slist *recipients = curl_slist_append(NULL, recipient);
    struct curl_blob roots = {.data = (void *)authorities, .len = strlen(authorities)};
    CURL *curl = curl_easy_init();
    CURLcode result = curl && recipients ? CURLE_OK : CURLE_OUT_OF_MEMORY;
    reason[0] = 0;

#define SET(option, value) result = result ? result : curl_easy_setopt(curl, CURLOPT_##option, value)
    SET(ERRORBUFFER, reason);
    SET(URL, url);
    // Ignores ALL_PROXY, as the node's other connections do.
    SET(PROXY, "");
    SET(NOSIGNAL, 1L);
    SET(TIMEOUT, timeout_seconds);
    SET(SERVER_RESPONSE_TIMEOUT, timeout_seconds);
    SET(USE_SSL, (long)(requires_tls ? CURLUSESSL_ALL : CURLUSESSL_NONE));
    SET(SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2);
    if (roots.len > 0) SET(CAINFO_BLOB, &roots);
    SET(USERNAME, user);
    SET(PASSWORD, password);
    SET(LOGIN_OPTIONS, requires_tls ? PLAIN_MECHANISMS : PLAIN_MECHANISMS ";" CHALLENGE_MECHANISMS);
    SET(MAIL_FROM, sender);
    SET(MAIL_RCPT, recipients);
    SET(UPLOAD, 1L);
    SET(READFUNCTION, read_message);
    SET(READDATA, &transfer);
    SET(HEADERFUNCTION, note_reply);
    SET(HEADERDATA, &transfer);
    SET(XFERINFOFUNCTION, check_cancellation);
    SET(XFERINFODATA, &transfer);
    SET(NOPROGRESS, 0L);
    // QUIT is then part of the transfer, and can be cancelled.
    SET(FORBID_REUSE, 1L);
#undef SET

    if (result == CURLE_OK) result = curl_easy_perform(curl);
    if (requires_tls && result == CURLE_LOGIN_DENIED && !transfer.refusal[0]) {
        // The server offers neither PLAIN nor LOGIN.
        result = curl_easy_setopt(curl, CURLOPT_LOGIN_OPTIONS, CHALLENGE_MECHANISMS);
        if (result == CURLE_OK) result = curl_easy_perform(curl);
    }
    curl_easy_cleanup(curl);
    curl_slist_free_all(recipients);
    // Only libcurl's text tells a refused recipient from a refused sender.
    *concerns_message = transfer.unsent != message || strncmp(reason, "RCPT", 4) == 0;
    if (transfer.refusal[0] || !reason[0]) {
        snprintf(reason, LAUREL_SMTP_REASON_SIZE, "%s", transfer.refusal[0] ? transfer.refusal : curl_easy_strerror(result));
    }
    return result == CURLE_OK;
}
