// A sandbox for Redis scripts, on Debian's Lua 5.4. Commands and replies cross this interface as RESP.
//
// Lua raises errors with `longjmp`, which must not cross a Swift frame. So every error is caught before these
// functions return, and the callbacks have no access to Lua.
#pragma once
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

typedef struct sandbox sandbox;

typedef struct {
    const void *start;
    size_t count;
} sandbox_bytes;

typedef enum __attribute__((enum_extensibility(closed))) {
    sandbox_finished,
    sandbox_invalid,
    sandbox_time_limit,
    sandbox_memory_limit,
    sandbox_nesting_limit,
    sandbox_reply_limit,
    sandbox_host_limit,
} sandbox_outcome;

typedef struct {
    sandbox_bytes source;
    /// The SHA-1 of the source, under which its compiled code is cached.
    const char *digest;
    bool compiles_only;
    /// KEYS, followed by ARGV.
    const sandbox_bytes *arguments;
    size_t argument_count, key_count;
    /// The client's version of RESP.
    int version;
    void *context;
    bool (*is_overdue)(void *context);
    /// Runs a command. The reply must stay valid until the next call. An empty reply stops the script.
    sandbox_bytes (*call)(void *context, sandbox_bytes command, int version);
} sandbox_request;

sandbox *sandbox_create(size_t memory_max, size_t reply_max, uint64_t seed);
void sandbox_destroy(sandbox *box);

/// Sets `reply` unless a limit was reached. Call `sandbox_reset` after copying it.
sandbox_outcome sandbox_run(sandbox *box, const sandbox_request *request, sandbox_bytes *reply);
/// Prepares for the next run, and frees the memory of a large or stopped one.
void sandbox_reset(sandbox *box);

/// Writes a SHA-1 as 40 hexadecimal digits, without a terminator.
void sandbox_digest(const void *bytes, size_t count, uint8_t *digits);
