// What the parts of the sandbox share. Any function that takes a `lua_State` may raise an error, so all memory belongs
// to Lua.
#pragma once
#define _GNU_SOURCE
#include "CLua.h"

#include <ctype.h>
#include <lua5.4/lauxlib.h>
#include <lua5.4/lualib.h>
#include <math.h>
#include <setjmp.h>
#include <stdlib.h>
#include <string.h>

/// The global function that translated code calls on the operands of `..`.
#define OPERAND_FUNCTION "__operand"

enum { number_bytes_max = 32, data_depth_max = 1000 };

/// Indices in Lua's registry.
enum { slot_globals = LUA_RIDX_LAST + 1, slot_compiled, slot_output, slot_hidden_metatable };

/// What a script can configure. Reset for every run.
typedef struct {
    int version;
    unsigned short random[3];
    int encode_depth, decode_depth, precision, encodes_invalid, decodes_invalid, keeps_buffer;
    int sparse_converts, sparse_ratio, sparse_safe;
} script_settings;

/// Precedes each of Lua's allocations, and links them in a ring.
typedef struct block_header {
    struct block_header *previous, *next;
} block_header;

struct sandbox {
    /// Null until the next run needs it.
    lua_State *state;
    block_header blocks;
    sigjmp_buf interruption;
    const sandbox_request *request;
    size_t memory_used, memory_max, reply_max;
    uint64_t seed;
    /// The limit that this run has reached, or zero.
    sandbox_outcome limit;
    /// Instructions between two checks of the deadline, and the work done in C since the last one.
    int interval;
    size_t work;
    int error_line;
    script_settings settings;
    struct {
        char *bytes;
        size_t count, capacity;
    } output;
};

static inline sandbox *sandbox_of(lua_State *L) { return *(sandbox **)lua_getextraspace(L); }

// limits.c

enum { work_between_checks = 1 << 16 };

void *limits_allocate(void *context, void *block, size_t old_size, size_t size);
void limits_free_all(sandbox *box);
void limits_start(sandbox *box);
_Noreturn void limits_stop(lua_State *L, sandbox_outcome limit);
/// Records a deadline that has passed.
void limits_poll(sandbox *box);
/// Polls, and raises an error if any limit is reached.
void limits_check(lua_State *L);
/// Records the limit that made a protected call fail, if any.
void limits_classify(lua_State *L, int status);

/// Accounts for work in C, where Lua's hook doesn't run. One unit is about one byte processed.
static inline void limits_spend(lua_State *L, size_t work) {
    if ((sandbox_of(L)->work += work) >= work_between_checks) limits_check(L);
}

/// Accounts for a step that may take as long as any instruction.
static inline void limits_step(lua_State *L) { limits_spend(L, work_between_checks / sandbox_of(L)->interval); }

// interrupt.c

/// Lets a timer jump to `interruption` after the deadline. Returns false if the kernel has no timer left.
bool interrupt_enable(sandbox *box);
void interrupt_disable(void);

// output.c: one buffer for all encoders. No Lua code may run while it is being filled.

static inline void output_clear(lua_State *L) { sandbox_of(L)->output.count = 0; }
/// Appends `count` bytes for the caller to fill.
char *output_extend(lua_State *L, size_t count);
void output_bytes(lua_State *L, const void *bytes, size_t count);
static inline void output_byte(lua_State *L, int byte) { *output_extend(L, 1) = (char)byte; }
static inline void output_text(lua_State *L, const char *text) { output_bytes(L, text, strlen(text)); }
/// Pushes the contents as a string, and returns 1.
int output_push(lua_State *L);

// numbers.c: the conversions of Lua 5.1, in which every number is a double.

size_t number_format_integer(int64_t value, char *text);
/// Writes `%.{precision}g`, without a terminator.
size_t number_format(double value, int precision, char *text);
/// Unlike Lua 5.4, this accepts `inf`, which is a valid score.
bool number_parse(const char *text, int base, double *value);
int64_t number_truncate(double value);
/// Replaces a number on the stack by its text. Leaves other values alone.
void number_to_text(lua_State *L, int index);
/// Scripts must never get an integer, which would wrap around.
void number_to_double(lua_State *L, int index);
const char *argument_text(lua_State *L, int index, size_t *count);
double argument_number(lua_State *L, int index);
int64_t argument_integer(lua_State *L, int index);
int64_t argument_integer_or(lua_State *L, int index, int64_t fallback);

// environment.c

void environment_open(lua_State *L);
/// Raises an error unless the argument is a table that scripts may change.
void environment_check_writable(lua_State *L, int index);
/// Copies the named members of a standard library to the table on top of the stack. The list ends with null.
void environment_import(lua_State *L, lua_CFunction open, const char *const *names);
/// Replaces a function in the table on top of the stack. The wrapper can end with `environment_call_wrapped`.
void environment_wrap(lua_State *L, const char *name, lua_CFunction wrapper);
/// Turns integer results into doubles.
int environment_call_wrapped(lua_State *L);

/// Pushes a table's field without calling metamethods, and returns its type.
static inline int raw_field(lua_State *L, int index, const char *name) {
    index = lua_absindex(L, index);
    lua_pushstring(L, name);
    return lua_rawget(L, index);
}

/// Replaces the value on top of the stack by the table `{name = value}`.
static inline void wrap_in_table(lua_State *L, const char *name) {
    lua_createtable(L, 0, 1);
    lua_insert(L, -2);
    lua_setfield(L, -2, name);
}

// dialect.c

/// Fills the output with Lua 5.4 that behaves like the given Lua 5.1.
void dialect_translate(lua_State *L, sandbox_bytes source);

// keys.c: for the table on top of the stack.

/// Counts the keys. Returns the largest, or -1 unless all are positive integers.
int64_t keys_extent(lua_State *L, int64_t *count);
/// Pushes each value and then its key, in the order of the keys. `visit` pops both.
void keys_visit_sorted(lua_State *L, int64_t count, void (*visit)(lua_State *, int depth), int depth);

// replies.c

/// Pushes the value of a well-formed reply, and returns the reply's end.
const char *reply_push(lua_State *L, const char *reply);
/// Pops a value and appends it to the output.
void reply_write(lua_State *L, int depth);
void reply_write_header(lua_State *L, char mark, int64_t value);
void reply_write_bulk(lua_State *L, const char *bytes, size_t count);

// Each of these pushes a library's table.

void library_base(lua_State *L);
void library_bit(lua_State *L);
void library_cjson(lua_State *L);
void library_cmsgpack(lua_State *L);
void library_math(lua_State *L);
void library_redis(lua_State *L);
void library_string(lua_State *L);
void library_struct(lua_State *L);
void library_table(lua_State *L);

extern const luaL_Reg library_string_searches[];
int library_cjson_decode(lua_State *L);
