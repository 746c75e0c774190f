// Faults that the target must notice. The linker puts these wrappers between the sandbox's files, and the variable
// `LUA_FUZZ_CANARY` turns one on.
#include "../../../Sources/System/CLua/sandbox.h"

static const char *canary;

int LLVMFuzzerInitialize(int *count, char ***arguments) {
    canary = getenv("LUA_FUZZ_CANARY");
    return 0;
}

static bool is_on(const char *name) { return canary && !strcmp(canary, name); }

void __real_output_bytes(lua_State *, const void *, size_t);
void __wrap_output_bytes(lua_State *L, const void *bytes, size_t count) {
    __real_output_bytes(L, bytes, count + is_on("overread"));
}

int64_t __real_number_truncate(double);
int64_t __wrap_number_truncate(double value) {
    return is_on("undefined") ? (int64_t)value : __real_number_truncate(value);
}

void __real_limits_free_all(sandbox *);
void __wrap_limits_free_all(sandbox *box) {
    if (is_on("leak")) box->blocks = (block_header){&box->blocks, &box->blocks};
    __real_limits_free_all(box);
}

int __real_output_push(lua_State *);
int __wrap_output_push(lua_State *L) {
    if (is_on("round-trip") && sandbox_of(L)->output.count) sandbox_of(L)->output.count--;
    return __real_output_push(L);
}

void __real_lua_sethook(lua_State *, lua_Hook, int, int);
void __wrap_lua_sethook(lua_State *L, lua_Hook hook, int mask, int count) {
    if (!is_on("time")) __real_lua_sethook(L, hook, mask, count);
}

sandbox *__real_sandbox_create(size_t, size_t, uint64_t);
sandbox *__wrap_sandbox_create(size_t memory_max, size_t reply_max, uint64_t seed) {
    return __real_sandbox_create(is_on("memory") ? 4 * memory_max : memory_max, reply_max, seed);
}
