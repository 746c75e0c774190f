// The global functions of Lua 5.1, except those that load code, change environments or print.
#include "../sandbox.h"

/// Calls the function at the index with the values above it, and puts the success in front of the results.
static bool call_protected(lua_State *L, int function) {
    luaL_checkany(L, function);
    int status = lua_pcall(L, lua_gettop(L) - function, LUA_MULTRET, 0);
    if (status != LUA_OK) {
        limits_classify(L, status);
        limits_check(L);
    }
    luaL_checkstack(L, 2, NULL);
    lua_pushboolean(L, status == LUA_OK);
    lua_insert(L, function);
    return status == LUA_OK;
}

static int base_pcall(lua_State *L) {
    if (call_protected(L, 1)) return lua_gettop(L);
    // As in Redis, a command's error is caught as a string.
    if (lua_istable(L, 2) && raw_field(L, 2, "err") == LUA_TSTRING) lua_replace(L, 2);
    lua_settop(L, 2);
    return 2;
}

// The handler runs after unwinding. Lua would call it from within the hook, where no deadline applies.
static int base_xpcall(lua_State *L) {
    luaL_checkany(L, 2);
    lua_settop(L, 2);
    lua_insert(L, 1);
    if (call_protected(L, 2)) return lua_gettop(L) - 1;
    lua_pushvalue(L, 1);
    lua_insert(L, 3);
    call_protected(L, 3);
    lua_settop(L, 4);
    lua_remove(L, 3);
    return 2;
}

// Lua would follow a chain of 2,000 tables in one instruction. The look-up is late because constructors commonly set
// `__index` after they call `setmetatable`.
static int forward_index(lua_State *L) {
    limits_step(L);
    int type = raw_field(L, lua_upvalueindex(1), "__index");
    if (type == LUA_TNIL) return 1;
    lua_insert(L, 1);
    if (type == LUA_TFUNCTION) lua_call(L, 2, 1);
    else lua_gettable(L, 1);
    return 1;
}

static int forward_newindex(lua_State *L) {
    limits_step(L);
    lua_settable(L, lua_upvalueindex(1));
    return 0;
}

// Lua gets a copy that scripts can't reach. It lacks finalizers, weak references and chains of `__call`, which all
// run outside the hook.
static void push_metatable_copy(lua_State *L, int original) {
    static const char *const events[] = {
        "__newindex", "__call", "__tostring", "__concat", "__eq",  "__lt",  "__le", "__add",
        "__sub",      "__mul",  "__div",      "__mod",    "__pow", "__unm", NULL,
    };
    lua_pushvalue(L, original);
    lua_pushcclosure(L, forward_index, 1);
    wrap_in_table(L, "__index");
    for (const char *const *event = events; *event; event++) {
        raw_field(L, original, *event);
        if (lua_istable(L, -1) && !strcmp(*event, "__newindex")) lua_pushcclosure(L, forward_newindex, 1);
        if (lua_isfunction(L, -1)) lua_setfield(L, -2, *event);
        else lua_pop(L, 1);
    }
    bool is_protected = raw_field(L, original, "__metatable") != LUA_TNIL;
    lua_pushvalue(L, is_protected ? -1 : original);
    lua_setfield(L, -3, "__metatable");
    lua_setfield(L, -2, "protected");
}

static int base_setmetatable(lua_State *L) {
    environment_check_writable(L, 1);
    luaL_argcheck(L, lua_isnil(L, 2) || lua_istable(L, 2), 2, "nil or table expected");
    if (luaL_getmetafield(L, 1, "protected") != LUA_TNIL) return luaL_error(L, "cannot change a protected metatable");
    lua_settop(L, 2);
    if (lua_istable(L, 2)) push_metatable_copy(L, 2);
    lua_setmetatable(L, 1);
    lua_settop(L, 1);
    return 1;
}

static int base_rawset(lua_State *L) {
    environment_check_writable(L, 1);
    return environment_call_wrapped(L);
}

static int base_error(lua_State *L) {
    if (argument_integer_or(L, 2, 1) > 0) number_to_text(L, 1);
    return environment_call_wrapped(L);
}

static int base_assert(lua_State *L) {
    if (lua_toboolean(L, 1)) return lua_gettop(L);
    return luaL_error(L, "%s", lua_isnoneornil(L, 2) ? "assertion failed!" : argument_text(L, 2, NULL));
}

// Tables store the key 1.0 as an integer, and `next` finds it only as one.
static int base_next(lua_State *L) {
    int is_integer = false;
    lua_Integer key = lua_type(L, 2) == LUA_TNUMBER ? lua_tointegerx(L, 2, &is_integer) : 0;
    if (is_integer) {
        lua_pushinteger(L, key);
        lua_replace(L, 2);
    }
    return environment_call_wrapped(L);
}

/// Its upvalue is `next`.
static int base_pairs(lua_State *L) {
    luaL_checktype(L, 1, LUA_TTABLE);
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_pushvalue(L, 1);
    lua_pushnil(L);
    return 3;
}

static int next_element(lua_State *L) {
    luaL_checktype(L, 1, LUA_TTABLE);
    int64_t index = argument_integer(L, 2) + 1;
    lua_pushnumber(L, index);
    return lua_rawgeti(L, 1, index) == LUA_TNIL ? 0 : 2;
}

static int base_ipairs(lua_State *L) {
    luaL_checktype(L, 1, LUA_TTABLE);
    lua_pushcfunction(L, next_element);
    lua_pushvalue(L, 1);
    lua_pushnumber(L, 0);
    return 3;
}

static int base_unpack(lua_State *L) {
    luaL_checktype(L, 1, LUA_TTABLE);
    int64_t first = argument_integer_or(L, 2, 1), last = argument_integer_or(L, 3, lua_rawlen(L, 1));
    if (first > last) return 0;
    uint64_t span = (uint64_t)last - first;
    if (span >= LUAI_MAXSTACK || !lua_checkstack(L, (int)span + 1)) return luaL_error(L, "too many results to unpack");
    limits_spend(L, span);
    for (uint64_t offset = 0; offset <= span; offset++) lua_rawgeti(L, 1, first + offset);
    return (int)span + 1;
}

static int base_tonumber(lua_State *L) {
    int64_t base = argument_integer_or(L, 2, 10);
    luaL_argcheck(L, base >= 2 && base <= 36, 2, "base out of range");
    luaL_checkany(L, 1);
    lua_settop(L, 1);
    if (base == 10 && lua_type(L, 1) != LUA_TSTRING) {
        if (!lua_isnumber(L, 1)) lua_pushnil(L);
        return 1;
    }
    double value;
    if (number_parse(argument_text(L, 1, NULL), (int)base, &value)) lua_pushnumber(L, value);
    else lua_pushnil(L);
    return 1;
}

static int base_operand(lua_State *L) {
    lua_settop(L, 1);
    number_to_text(L, 1);
    return 1;
}

static int base_tostring(lua_State *L) {
    luaL_checkany(L, 1);
    if (lua_isstring(L, 1)) return base_operand(L);
    if (luaL_callmeta(L, 1, "__tostring")) return 1;
    // The low half of an address tells values apart without giving away the whole address.
    uintptr_t address = (uintptr_t)lua_topointer(L, 1);
    if (address) lua_pushfstring(L, "%s: %p", luaL_typename(L, 1), (void *)(address & UINT32_MAX));
    else luaL_tolstring(L, 1, NULL);
    return 1;
}

// Scripts don't control the collector.
static int base_collectgarbage(lua_State *L) {
    bool counts = !strcmp(luaL_optstring(L, 1, ""), "count");
    lua_pushnumber(L, counts ? sandbox_of(L)->memory_used / 1024.0 : 0);
    return 1;
}

void library_base(lua_State *L) {
    static const char *const standard[] = {
        "error", "getmetatable", "next", "rawequal", "rawget", "rawset", "select", "type", NULL,
    };
    static const luaL_Reg functions[] = {
        {"assert", base_assert},
        {"collectgarbage", base_collectgarbage},
        {"ipairs", base_ipairs},
        {"pcall", base_pcall},
        {"setmetatable", base_setmetatable},
        {"tonumber", base_tonumber},
        {"tostring", base_tostring},
        {"unpack", base_unpack},
        {"xpcall", base_xpcall},
        {OPERAND_FUNCTION, base_operand},
        {NULL, NULL},
    };
    luaL_newlib(L, functions);
    environment_import(L, luaopen_base, standard);
    environment_wrap(L, "error", base_error);
    environment_wrap(L, "next", base_next);
    environment_wrap(L, "rawset", base_rawset);
    environment_wrap(L, "select", environment_call_wrapped);
    lua_getfield(L, -1, "next");
    lua_pushcclosure(L, base_pairs, 1);
    lua_setfield(L, -2, "pairs");
    lua_pushliteral(L, "Lua 5.1");
    lua_setfield(L, -2, "_VERSION");
}
