// The fuzz target for the Lua sandbox. An input has a letter for its kind, a digit for the limits, and then fields:
//
//     p0 (%d+)-x<TAB>subject<TAB>replacement
//
// Each field but the kind's last ends at a tab, and the byte after the digit is ignored.
#include "harness.h"

enum { header_bytes = 3, fields_max = 3 };
/// Tells libFuzzer to leave an input out of its corpus.
enum { discard = -1 };

#define SCRIPT(bytes) ((sandbox_bytes){bytes, sizeof bytes})

// Each property is a script that gets the fields as ARGV, and raises an error if it is broken.
static const char bit[] = {
#embed "properties/bit.lua"
};
static const char isolation[] = {
#embed "properties/isolation.lua"
};
static const char json[] = {
#embed "properties/json.lua"
};
static const char msgpack[] = {
#embed "properties/msgpack.lua"
};
static const char pattern[] = {
#embed "properties/pattern.lua"
};
static const char structure[] = {
#embed "properties/struct.lua"
};

static void check_property(host *h, sandbox_bytes property, const sandbox_bytes *fields, size_t count) {
    sandbox_outcome outcome = host_run(h, property, fields, count);
    bool has_reached_limit = outcome != sandbox_finished && outcome != sandbox_invalid;
    if (has_reached_limit) return;
    bool holds = equals(h->reply, text("+holds\r\n"));
    if (!holds) fwrite(h->reply.start, 1, h->reply.count, stderr);
    require(holds, "a library gave a wrong result");
}

static void check_bit(host *h, const sandbox_bytes *fields) { check_property(h, SCRIPT(bit), fields, 2); }
static void check_json(host *h, const sandbox_bytes *fields) { check_property(h, SCRIPT(json), fields, 1); }
static void check_msgpack(host *h, const sandbox_bytes *fields) { check_property(h, SCRIPT(msgpack), fields, 1); }
static void check_struct(host *h, const sandbox_bytes *fields) { check_property(h, SCRIPT(structure), fields, 2); }

static bool contains_any(sandbox_bytes bytes, const char *letters) {
    for (; *letters; letters++) {
        if (memchr(bytes.start, *letters, bytes.count)) return true;
    }
    return false;
}

static void check_pattern(host *h, const sandbox_bytes *fields) {
    check_property(h, SCRIPT(pattern), fields, 3);
    // Lua 5.1 has `%z` and no `%g`, and a zero byte ends its search for special characters.
    if (contains_any(fields[0], "gGzZ") || memchr(fields[0].start, 0, fields[0].count)) return;
    if (host_run(h, text("return {string.find(ARGV[2], ARGV[1])}"), fields, 2) != sandbox_finished) return;
    require(twin_agrees(fields[1], fields[0], h->reply), "Lua's own matcher finds something else");
}

/// A reply loses something on its first way through Lua, such as the elements after a null, but nothing on its second.
static void check_reply(host *h, const sandbox_bytes *fields) {
    sandbox_bytes relay = text(h->version == 3 ? "redis.setresp(3) return redis.pcall('REPLY', ARGV[1])"
                                               : "return redis.pcall('REPLY', ARGV[1])");
    if (!resp_is_reply(fields[0], h->version) || host_run(h, relay, fields, 1) != sandbox_finished) return;
    // Maps and sets have no order.
    if (contains_any(h->reply, "%~")) return;
    sandbox_bytes first = h->reply;
    h->reply = (sandbox_bytes){0};
    if (host_run(h, relay, &first, 1) == sandbox_finished) require(equals(h->reply, first), "a relayed reply changed");
    free((void *)first.start);
}

/// The second run uses the cached code, or a new state if the first was stopped.
static void check_script(host *h, const sandbox_bytes *fields) {
    sandbox_bytes arguments[] = {text("lb:week"), text("12.5"), fields[0]};
    if (host_run(h, fields[0], arguments, 3) == sandbox_invalid) return;
    host_run(h, fields[0], arguments, 1);
    check_property(h, SCRIPT(isolation), NULL, 0);
}

static const struct {
    char letter;
    size_t field_count;
    /// Patterns that backtrack are common and use up their time, so theirs is short. Compiling a property takes 5 polls.
    int polls_max;
    void (*check)(host *, const sandbox_bytes *fields);
} kinds[] = {
    {'b', 2, 16, check_bit},   {'j', 1, 32, check_json},   {'m', 1, 16, check_msgpack}, {'p', 3, 6, check_pattern},
    {'r', 1, 16, check_reply}, {'s', 1, 32, check_script}, {'t', 2, 16, check_struct},
};

static void split(const char *at, const char *end, sandbox_bytes *fields, size_t count) {
    for (size_t index = 0; index < count; index++) {
        const char *tab = index + 1 < count ? memchr(at, '\t', end - at) : NULL;
        fields[index] = (sandbox_bytes){at, (tab ?: end) - at};
        at = tab ? tab + 1 : end;
    }
}

/// The lowest bit chooses the version of RESP. From `2` upwards, memory runs out at ever later points of a run, beginning
/// with the creation of the state.
static host open_host(uint8_t limits, int polls_max) {
    uint8_t step = (uint8_t)(limits - '0') / 2;
    return host_open(step == 0 ? 2 << 20 : step * 701, 2 + limits % 2, polls_max);
}

int LLVMFuzzerTestOneInput(const char *input, size_t size) {
    for (size_t index = 0; size >= header_bytes && index < sizeof kinds / sizeof *kinds; index++) {
        if (kinds[index].letter != input[0]) continue;
        sandbox_bytes fields[fields_max];
        split(input + header_bytes, input + size, fields, kinds[index].field_count);
        host h = open_host(input[1], kinds[index].polls_max);
        kinds[index].check(&h, fields);
        host_close(&h);
        // Mutations of a slow pattern are slow too, and would crowd out all other inputs.
        return h.was_overdue && input[0] == 'p' ? discard : 0;
    }
    return discard;
}
