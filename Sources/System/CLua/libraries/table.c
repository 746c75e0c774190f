// `table` as in Lua 5.1. The length of a small, sparse table can be huge, so every loop checks the deadline.
#include "../sandbox.h"

static int64_t length(lua_State *L) {
    luaL_checktype(L, 1, LUA_TTABLE);
    lua_Unsigned count = lua_rawlen(L, 1);
    luaL_argcheck(L, count < INT_MAX, 1, "array too big");
    return count;
}

static void move(lua_State *L, int64_t from, int64_t to) {
    limits_spend(L, 16);
    lua_rawgeti(L, 1, from);
    lua_rawseti(L, 1, to);
}

static int table_insert(lua_State *L) {
    environment_check_writable(L, 1);
    if (lua_gettop(L) != 2 && lua_gettop(L) != 3) return luaL_error(L, "wrong number of arguments to 'insert'");
    int64_t end = length(L) + 1, position = lua_gettop(L) == 3 ? argument_integer(L, 2) : end;
    for (; end > position; end--) move(L, end - 1, end);
    lua_rawseti(L, 1, position);
    return 0;
}

static int table_remove(lua_State *L) {
    int64_t last = length(L), position = argument_integer_or(L, 2, last);
    if (position < 1 || position > last) return 0;
    lua_rawgeti(L, 1, position);
    for (; position <= last; position++) move(L, position + 1, position);
    return 1;
}

static int table_concat(lua_State *L) {
    size_t separator_count = 0, count;
    const char *separator = lua_isnoneornil(L, 2) ? "" : argument_text(L, 2, &separator_count);
    int64_t last = argument_integer_or(L, 4, length(L));
    output_clear(L);
    for (lua_Integer index = argument_integer_or(L, 3, 1); index <= last; index++) {
        lua_rawgeti(L, 1, index);
        if (!lua_isstring(L, -1)) {
            return luaL_error(L, "invalid value (%s) at index %I in table for 'concat'", luaL_typename(L, -1), index);
        }
        const char *text = argument_text(L, -1, &count);
        output_bytes(L, text, count);
        if (index < last) output_bytes(L, separator, separator_count);
        lua_pop(L, 1);
    }
    return output_push(L);
}

static int compare(lua_State *L) {
    limits_step(L);
    if (lua_isnil(L, lua_upvalueindex(1))) {
        lua_pushboolean(L, lua_compare(L, 1, 2, LUA_OPLT));
    } else {
        lua_pushvalue(L, lua_upvalueindex(1));
        lua_insert(L, 1);
        lua_call(L, 2, 1);
    }
    return 1;
}

static int table_sort(lua_State *L) {
    lua_settop(L, 2);
    // A comparator in Lua is already subject to the hook.
    if (lua_isnil(L, 2) || lua_iscfunction(L, 2)) lua_pushcclosure(L, compare, 1);
    return environment_call_wrapped(L);
}

static int table_getn(lua_State *L) {
    lua_pushnumber(L, length(L));
    return 1;
}

static int table_maxn(lua_State *L) {
    luaL_checktype(L, 1, LUA_TTABLE);
    double largest = 0;
    for (lua_pushnil(L); lua_next(L, 1); lua_pop(L, 1)) {
        limits_spend(L, 16);
        if (lua_type(L, -2) == LUA_TNUMBER) largest = fmax(largest, lua_tonumber(L, -2));
    }
    lua_pushnumber(L, largest);
    return 1;
}

/// Calls the second argument with the key and value on top of the stack. Returns whether it pushed more than nil.
static bool visit(lua_State *L) {
    limits_step(L);
    lua_pushvalue(L, 2);
    lua_pushvalue(L, -3);
    number_to_double(L, -1);
    lua_pushvalue(L, -3);
    lua_call(L, 2, 1);
    return !lua_isnil(L, -1);
}

static int table_foreach(lua_State *L) {
    luaL_checktype(L, 1, LUA_TTABLE);
    luaL_checktype(L, 2, LUA_TFUNCTION);
    for (lua_pushnil(L); lua_next(L, 1); lua_pop(L, 2)) {
        if (visit(L)) return 1;
    }
    return 0;
}

static int table_foreachi(lua_State *L) {
    luaL_checktype(L, 2, LUA_TFUNCTION);
    for (int64_t index = 1, last = length(L); index <= last; index++, lua_pop(L, 3)) {
        lua_pushinteger(L, index);
        lua_rawgeti(L, 1, index);
        if (visit(L)) return 1;
    }
    return 0;
}

void library_table(lua_State *L) {
    static const luaL_Reg functions[] = {
        {"concat", table_concat}, {"foreach", table_foreach}, {"foreachi", table_foreachi}, {"getn", table_getn},
        {"insert", table_insert}, {"maxn", table_maxn},       {"remove", table_remove},     {NULL, NULL},
    };
    luaL_newlib(L, functions);
    environment_import(L, luaopen_table, (const char *[]){"sort", NULL});
    environment_wrap(L, "sort", table_sort);
}
