// The globals. Scripts see them, and each library, through an empty proxy table that refuses writes. So nothing that
// one run can reach is changed for the next.
#include "sandbox.h"

static int refuse_write(lua_State *L) { return luaL_error(L, "Attempt to modify a readonly table"); }

static int refuse_unknown_global(lua_State *L) {
    return luaL_error(L, "Script attempted to access nonexistent global variable '%s'", argument_text(L, 2, NULL));
}

void environment_check_writable(lua_State *L, int index) {
    luaL_checktype(L, index, LUA_TTABLE);
    if (luaL_getmetafield(L, index, "__newindex") == LUA_TNIL) return;
    if (lua_tocfunction(L, -1) == refuse_write) refuse_write(L);
    lua_pop(L, 1);
}

void environment_wrap(lua_State *L, const char *name, lua_CFunction wrapper) {
    lua_getfield(L, -1, name);
    lua_pushcclosure(L, wrapper, 1);
    lua_setfield(L, -2, name);
}

// A direct call keeps the function's name in error messages. None of the wrapped functions has upvalues.
int environment_call_wrapped(lua_State *L) {
    int count = lua_tocfunction(L, lua_upvalueindex(1))(L);
    luaL_checkstack(L, 1, NULL);
    for (int index = -count; index < 0; index++) number_to_double(L, index);
    return count;
}

/// Makes `getmetatable` return an empty, read-only table for the value on top of the stack.
static void hide_metatable(lua_State *L) {
    lua_getmetatable(L, -1);
    lua_rawgeti(L, LUA_REGISTRYINDEX, slot_hidden_metatable);
    lua_setfield(L, -2, "__metatable");
    lua_pop(L, 1);
}

/// Replaces the table on top of the stack by its proxy.
static void protect(lua_State *L) {
    wrap_in_table(L, "__index");
    lua_pushcfunction(L, refuse_write);
    lua_setfield(L, -2, "__newindex");
    lua_newtable(L);
    lua_insert(L, -2);
    lua_setmetatable(L, -2);
    hide_metatable(L);
}

static void create_hidden_metatable(lua_State *L) {
    lua_newtable(L);
    protect(L);
    lua_pushvalue(L, -1);
    lua_rawseti(L, LUA_REGISTRYINDEX, slot_hidden_metatable);
    hide_metatable(L);
    lua_pop(L, 1);
}

static void add_library(lua_State *L, const char *name, void (*push)(lua_State *)) {
    push(L);
    protect(L);
    lua_setfield(L, -2, name);
}

void environment_open(lua_State *L) {
    create_hidden_metatable(L);
    library_base(L);
    add_library(L, "bit", library_bit);
    add_library(L, "cjson", library_cjson);
    add_library(L, "cmsgpack", library_cmsgpack);
    add_library(L, "math", library_math);
    add_library(L, "redis", library_redis);
    add_library(L, "server", library_redis);  // Valkey's name
    add_library(L, "string", library_string);
    add_library(L, "struct", library_struct);
    add_library(L, "table", library_table);
    lua_pushliteral(L, "");
    hide_metatable(L);
    lua_pop(L, 1);

    lua_pushcfunction(L, refuse_unknown_global);
    wrap_in_table(L, "__index");
    lua_setmetatable(L, -2);
    lua_pushvalue(L, -1);
    protect(L);
    lua_pushvalue(L, -1);
    lua_setfield(L, -3, "_G");
    lua_rawseti(L, LUA_REGISTRYINDEX, LUA_RIDX_GLOBALS);
    lua_rawseti(L, LUA_REGISTRYINDEX, slot_globals);
}

void environment_import(lua_State *L, lua_CFunction open, const char *const *names) {
    open(L);
    for (; *names; names++) {
        lua_getfield(L, -1, *names);
        lua_setfield(L, -3, *names);
    }
    lua_pop(L, 1);
}
