// Lua's own pattern matcher, to compare the sandbox's with. It has no deadline, so only ask it what the sandbox's
// matcher has already answered.
#include "harness.h"

#include <lua5.4/lauxlib.h>
#include <lua5.4/lualib.h>

static const char source[] =
    "local subject, pattern = ...\n"
    "local results = {pcall(string.find, subject, pattern)}\n"
    "if not table.remove(results, 1) then return nil end\n"
    "for index, value in ipairs(results) do\n"
    "  results[index] = math.type(value) and ':' .. value .. '\\r\\n' or '$' .. #value .. '\\r\\n' .. value .. '\\r\\n'\n"
    "end\n"
    "return '*' .. #results .. '\\r\\n' .. table.concat(results)\n";

// A state that outlived the input would look like a leak to libFuzzer, whose search for one takes 50 ms.
bool twin_agrees(sandbox_bytes subject, sandbox_bytes pattern, sandbox_bytes found) {
    lua_State *L = luaL_newstate();
    luaL_openlibs(L);
    require(luaL_loadstring(L, source) == LUA_OK, "the twin doesn't compile");
    lua_pushlstring(L, subject.start, subject.count);
    lua_pushlstring(L, pattern.start, pattern.count);
    lua_call(L, 2, 1);
    bool agrees = lua_isnil(L, -1) ? *(const char *)found.start == '-'
                                   : equals(found, (sandbox_bytes){lua_tostring(L, -1), lua_rawlen(L, -1)});
    lua_close(L);
    return agrees;
}
