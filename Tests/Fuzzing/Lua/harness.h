// What the parts of the fuzz target share.
#pragma once
#define _GNU_SOURCE
#include "CLua.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static inline void require(bool condition, const char *failure) {
    if (condition) return;
    fprintf(stderr, "property broken: %s\n", failure);
    abort();
}

static inline bool equals(sandbox_bytes one, sandbox_bytes other) {
    return one.count == other.count && !memcmp(one.start, other.start, one.count);
}

static inline sandbox_bytes text(const char *string) { return (sandbox_bytes){string, strlen(string)}; }

// host.c: stands in for the server, and measures the sandbox from outside.

enum { reply_bytes_max = 64 << 10 };

typedef struct {
    sandbox *box;
    size_t memory_max;
    int version;
    /// The process's allocated bytes before the sandbox was created.
    size_t allocated_before;
    /// The deadline. A poll follows about 1,000 instructions, or 64 KiB of work in C.
    int polls, polls_max;
    /// For the current run, and for any so far.
    bool is_overdue, was_overdue;
    /// The last command's reply, and the last run's. Each has a block of its exact size, so that overreads are reported.
    sandbox_bytes answer, reply;
} host;

host host_open(size_t memory_max, int version, int polls_max);
/// Runs a script, and fails unless it kept within its limits and gave one well-formed reply.
sandbox_outcome host_run(host *h, sandbox_bytes source, const sandbox_bytes *arguments, size_t count);
void host_close(host *h);

// resp.c

/// Whether the bytes are exactly one reply in this version of RESP.
bool resp_is_reply(sandbox_bytes bytes, int version);
/// Returns the number of a command's arguments and stores the first `capacity`. Zero if the command is malformed.
size_t resp_read_command(sandbox_bytes command, sandbox_bytes *arguments, size_t capacity);

// twin.c

/// Whether Lua's own `string.find` gives the results in the reply `found`, or refuses the pattern too.
bool twin_agrees(sandbox_bytes subject, sandbox_bytes pattern, sandbox_bytes found);
