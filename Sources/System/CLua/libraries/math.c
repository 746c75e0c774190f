// `math` as in Lua 5.1, with Redis's generator, so that a seed gives the same numbers.
#include "../sandbox.h"

// Lua 5.4 would compare strings as text.
static int with_doubles(lua_State *L) {
    for (int index = lua_gettop(L); index > 0; index--) {
        lua_pushnumber(L, argument_number(L, index));
        lua_replace(L, index);
    }
    return environment_call_wrapped(L);
}

// Lua 5.1 ignores a base.
static int math_log(lua_State *L) {
    lua_pushnumber(L, log(argument_number(L, 1)));
    return 1;
}

static int math_random(lua_State *L) {
    double value = (double)(nrand48(sandbox_of(L)->settings.random) % INT32_MAX) / INT32_MAX;
    int count = lua_gettop(L);
    if (count > 2) return luaL_error(L, "wrong number of arguments");
    if (count > 0) {
        double low = count == 2 ? argument_integer(L, 1) : 1, high = argument_integer(L, count);
        luaL_argcheck(L, low <= high, count, "interval is empty");
        value = low + floor(value * (high - low + 1));
    }
    lua_pushnumber(L, value);
    return 1;
}

static int math_randomseed(lua_State *L) {
    int64_t seed = argument_integer(L, 1);
    unsigned short state[] = {0x330E, seed, seed >> 16};  // as `srand48` sets it
    memcpy(sandbox_of(L)->settings.random, state, sizeof state);
    return 0;
}

void library_math(lua_State *L) {
    static const char *const standard[] = {
        "abs",  "acos", "asin",  "atan", "atan2", "ceil",  "cos", "cosh",  "deg",
        "exp",  "floor", "fmod", "frexp", "ldexp", "log10", "max", "min",
        "modf", "pow",  "rad",   "sin",  "sinh",  "sqrt",  "tan", "tanh",  NULL,
    };
    static const luaL_Reg functions[] = {
        {"log", math_log}, {"random", math_random}, {"randomseed", math_randomseed}, {NULL, NULL},
    };
    luaL_newlib(L, functions);
    environment_import(L, luaopen_math, standard);
    environment_import(L, luaopen_math, (const char *[]){"huge", "pi", NULL});
    for (const char *const *name = standard; *name; name++) environment_wrap(L, *name, with_doubles);
    lua_getfield(L, -1, "fmod");
    lua_setfield(L, -2, "mod");
}
