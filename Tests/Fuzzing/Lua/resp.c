// A strict reader of RESP that shares no code with the sandbox.
#include "harness.h"

enum { depth_max = 256, count_digits_max = 9 };

typedef struct {
    const char *at, *end;
} reader;

static bool read_ending(reader *r) {
    if (r->end - r->at < 2 || memcmp(r->at, "\r\n", 2)) return false;
    r->at += 2;
    return true;
}

static bool read_line(reader *r) {
    while (r->at < r->end && *r->at != '\r' && *r->at != '\n') r->at++;
    return read_ending(r);
}

static bool read_byte(reader *r, char byte) { return r->at < r->end && *r->at == byte && r->at++; }

static size_t skip_digits(reader *r) {
    const char *start = r->at;
    while (r->at < r->end && *r->at >= '0' && *r->at <= '9') r->at++;
    return r->at - start;
}

/// Returns -1 unless the line is a count.
static long read_count(reader *r) {
    const char *start = r->at;
    size_t digits = skip_digits(r);
    return digits > 0 && digits <= count_digits_max && read_ending(r) ? atol(start) : -1;
}

static bool read_bulk(reader *r, sandbox_bytes *bulk) {
    long count = read_count(r);
    if (count < 0 || count > r->end - r->at) return false;
    *bulk = (sandbox_bytes){r->at, count};
    r->at += count;
    return read_ending(r);
}

static bool read_reply(reader *r, int version, int depth) {
    if (r->at == r->end || depth > depth_max) return false;
    char mark = *r->at++;
    if (!mark || !strchr(version == 3 ? "+-:$*_#,(=%~>" : "+-:$*", mark)) return false;
    if (version == 2 && strchr("$*", mark) && read_byte(r, '-')) return read_byte(r, '1') && read_ending(r);
    sandbox_bytes bulk;
    switch (mark) {
    case '+':
    case '-':
    case ',':
    case '(': return read_line(r);
    case '_': return read_ending(r);
    case '#': return (read_byte(r, 't') || read_byte(r, 'f')) && read_ending(r);
    case ':': read_byte(r, '-'); return skip_digits(r) > 0 && read_ending(r);
    case '$': return read_bulk(r, &bulk);
    case '=': return read_bulk(r, &bulk) && bulk.count >= 4 && ((const char *)bulk.start)[3] == ':';
    }
    long count = read_count(r);
    for (long left = mark == '%' ? 2 * count : count; left > 0; left--) {
        if (!read_reply(r, version, depth + 1)) return false;
    }
    return count >= 0;
}

bool resp_is_reply(sandbox_bytes bytes, int version) {
    reader r = {bytes.start, (const char *)bytes.start + bytes.count};
    return read_reply(&r, version, 0) && r.at == r.end;
}

size_t resp_read_command(sandbox_bytes command, sandbox_bytes *arguments, size_t capacity) {
    reader r = {command.start, (const char *)command.start + command.count};
    long count = read_byte(&r, '*') ? read_count(&r) : -1;
    for (long index = 0; index < count; index++) {
        sandbox_bytes bulk;
        if (!read_byte(&r, '$') || !read_bulk(&r, &bulk)) return 0;
        if ((size_t)index < capacity) arguments[index] = bulk;
    }
    return count > 0 && r.at == r.end ? count : 0;
}
