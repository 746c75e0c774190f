// Lua 5.1 writes 10/2 as "5" and truncates 2.5 where it needs an integer. Lua 5.4 writes "5.0" and raises an error.
#include "sandbox.h"

size_t number_format_integer(int64_t value, char *text) {
    char digits[number_bytes_max], *end = digits + sizeof digits, *start = end;
    uint64_t rest = value < 0 ? -(uint64_t)value : (uint64_t)value;
    do *--start = (char)('0' + rest % 10);
    while (rest /= 10);
    if (value < 0) *--start = '-';
    memcpy(text, start, end - start);
    return end - start;
}

size_t number_format(double value, int precision, char *text) {
    bool is_short_integer = fabs(value) < 1e14 && value == (int64_t)value && (value != 0 || !signbit(value));
    if (is_short_integer && precision >= 14) return number_format_integer((int64_t)value, text);
    return snprintf(text, number_bytes_max, "%.*g", precision, value);
}

bool number_parse(const char *text, int base, double *value) {
    char *end;
    *value = base == 10 ? strtod(text, &end) : strtoull(text, &end, base);
    if (end == text) return false;
    while (isspace((uint8_t)*end)) end++;
    return !*end;
}

// Out of range, the result is that of Redis on x86-64.
int64_t number_truncate(double value) { return fabs(value) < 0x1p63 ? (int64_t)value : INT64_MIN; }

void number_to_text(lua_State *L, int index) {
    if (lua_type(L, index) != LUA_TNUMBER) return;
    char text[number_bytes_max];
    index = lua_absindex(L, index);
    lua_pushlstring(L, text, number_format(lua_tonumber(L, index), 14, text));
    lua_replace(L, index);
}

void number_to_double(lua_State *L, int index) {
    if (!lua_isinteger(L, index)) return;
    index = lua_absindex(L, index);
    lua_pushnumber(L, lua_tonumber(L, index));
    lua_replace(L, index);
}

const char *argument_text(lua_State *L, int index, size_t *count) {
    number_to_text(L, index);
    return luaL_checklstring(L, index, count);
}

double argument_number(lua_State *L, int index) {
    if (lua_type(L, index) != LUA_TSTRING) return luaL_checknumber(L, index);
    double value;
    limits_spend(L, lua_rawlen(L, index));
    luaL_argexpected(L, number_parse(lua_tostring(L, index), 10, &value), index, "number");
    return value;
}

int64_t argument_integer(lua_State *L, int index) { return number_truncate(argument_number(L, index)); }

int64_t argument_integer_or(lua_State *L, int index, int64_t fallback) {
    return luaL_opt(L, argument_integer, index, fallback);
}
