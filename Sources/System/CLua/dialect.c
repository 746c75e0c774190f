// Translates Lua 5.1 to 5.4, token by token, where no library function can hide the difference. Lines keep their
// numbers, and syntax errors are left to Lua's parser.
//
//     7          7.0                     integers would wrap around, and raise an error for `% 0`
//     #t         (0.0+#t)                so would a length
//     "k" .. n   "k" .. __operand(n)     `..` would write 5 as "5.0"
//     "\-"       "-"                     an unknown escape would be an error
//     _ENV       _ENV_                   an assignment to it would outlive the run
#include "sandbox.h"

enum { brackets_max = 200 };

typedef enum {
    token_space,
    token_value,
    token_string,
    token_open,
    token_close,
    token_concat,
    /// An operator that binds more tightly than `..`.
    token_tight,
    /// Any other operator, punctuation or keyword.
    token_separator,
} token_kind;

/// The expression being read at one level of brackets, which may turn out to be an operand of `..`.
typedef struct {
    /// Positions in the output.
    size_t start, end;
    bool has_begun, is_complete, is_literal, is_concatenated;
    /// How many `#` wait for the end of their operand.
    size_t open_lengths;
} operand;

typedef struct {
    lua_State *L;
    const char *start, *at, *end;
} scanner;

static int peek(const scanner *s, size_t offset) {
    return offset < (size_t)(s->end - s->at) ? (uint8_t)s->at[offset] : 0;
}

static bool is_among(int byte, const char *bytes) { return byte && strchr(bytes, byte); }

static token_kind copy(scanner *s, size_t count, token_kind kind) {
    if (count > (size_t)(s->end - s->at)) count = s->end - s->at;
    output_bytes(s->L, s->at, count);
    s->at += count;
    return kind;
}

static size_t line_length(const scanner *s) {
    size_t count = 0;
    while (s->at + count < s->end && !is_among(s->at[count], "\r\n")) count++;
    return count;
}

/// The length of a bracket such as `[==[` at the offset, or 0.
static size_t long_bracket(const scanner *s, size_t offset, char bracket) {
    if (peek(s, offset) != bracket) return 0;
    size_t count = 1;
    while (peek(s, offset + count) == '=') count++;
    return peek(s, offset + count) == bracket ? count + 1 : 0;
}

static token_kind copy_long(scanner *s, token_kind kind) {
    size_t width = long_bracket(s, 0, '['), count = width;
    while (s->at + count < s->end && long_bracket(s, count, ']') != width) count++;
    return copy(s, count + width, kind);
}

static token_kind copy_comment(scanner *s) {
    copy(s, 2, token_space);
    return long_bracket(s, 0, '[') ? copy_long(s, token_space) : copy(s, line_length(s), token_space);
}

static token_kind copy_quoted(scanner *s) {
    char quote = *s->at;
    copy(s, 1, token_string);
    while (s->at < s->end && *s->at != quote) {
        if (*s->at != '\\') copy(s, 1, token_string);
        else if (is_among(peek(s, 1), "abfnrtv\\\"'\r\n0123456789")) copy(s, 2, token_string);
        else s->at++;
    }
    return copy(s, 1, token_string);
}

static token_kind copy_number(scanner *s) {
    const char *exponent = tolower(peek(s, 1)) == 'x' ? "pP" : "eE";
    bool is_float = false;
    for (int byte; isalnum(byte = peek(s, 0)) || byte == '.';) {
        is_float |= byte == '.' || is_among(byte, exponent);
        copy(s, is_among(byte, exponent) && is_among(peek(s, 1), "+-") ? 2 : 1, token_value);
    }
    if (!is_float) output_text(s->L, ".0");
    return token_value;
}

static token_kind copy_word(scanner *s) {
    static const char *const separators[] = {
        "and", "break", "do", "else",   "elseif", "end",  "for",   "function", "if",
        "in",  "local", "or", "repeat", "return", "then", "until", "while",    NULL,
    };
    const char *word = s->at;
    size_t count = 0;
    while (isalnum(peek(s, count)) || peek(s, count) == '_') count++;
    copy(s, count, token_value);
    if (count == 4 && !memcmp(word, "_ENV", 4)) output_byte(s->L, '_');
    for (const char *const *each = separators; *each; each++) {
        if (strlen(*each) == count && !memcmp(word, *each, count)) return token_separator;
    }
    return count == 3 && !memcmp(word, "not", 3) ? token_tight : token_value;
}

static void refuse_newer_operator(const scanner *s) {
    int byte = peek(s, 0), next = peek(s, 1), line = 1;
    if (!is_among(byte, "&|") && !(byte == '~' && next != '=') && !(is_among(byte, "<>/:") && next == byte)) return;
    for (const char *each = s->start; each < s->at; each++) line += *each == '\n';
    luaL_error(s->L, "user_script:%d: unexpected symbol near '%c'", line, byte);
}

static token_kind copy_token(scanner *s) {
    int byte = peek(s, 0), next = peek(s, 1);
    if (isspace(byte)) return copy(s, 1, token_space);
    if (isalpha(byte) || byte == '_') return copy_word(s);
    if (isdigit(byte) || (byte == '.' && isdigit(next))) return copy_number(s);
    if (byte == '-' && next == '-') return copy_comment(s);
    if (byte == '.' && next == '.') return peek(s, 2) == '.' ? copy(s, 3, token_value) : copy(s, 2, token_concat);
    if (is_among(byte, "\"'")) return copy_quoted(s);
    if (long_bracket(s, 0, '[')) return copy_long(s, token_string);
    if (is_among(byte, "([{")) return copy(s, 1, token_open);
    if (is_among(byte, ")]}")) return copy(s, 1, token_close);
    refuse_newer_operator(s);
    if (byte == '#') output_text(s->L, "(0.0+");
    return copy(s, 1, is_among(byte, "+-*/%^#.:") ? token_tight : token_separator);
}

static void insert(lua_State *L, size_t position, const char *text) {
    size_t count = strlen(text), moved = sandbox_of(L)->output.count - position;
    char *place = output_extend(L, count) - moved;
    memmove(place + count, place, moved);
    memcpy(place, text, count);
    limits_spend(L, moved);
}

static void close_lengths(lua_State *L, operand *current) {
    for (; current->open_lengths > 0; current->open_lengths--) insert(L, current->end++, ")");
}

static void finish(lua_State *L, operand *current) {
    close_lengths(L, current);
    if (current->is_concatenated && current->is_complete && !current->is_literal) {
        insert(L, current->end, ")");
        insert(L, current->start, " " OPERAND_FUNCTION "(");
    }
    *current = (operand){0};
}

/// Adds the token that ends the output.
static void extend(lua_State *L, operand *current, token_kind kind, size_t length) {
    current->end = sandbox_of(L)->output.count;
    if (!current->has_begun) current->start = current->end - length;
    current->is_literal = kind == token_string && !current->has_begun;
    current->is_complete = kind != token_tight;
    current->has_begun = true;
}

void dialect_translate(lua_State *L, sandbox_bytes source) {
    scanner s = {L, source.start, source.start, (const char *)source.start + source.count};
    operand levels[brackets_max] = {0}, *current = levels;
    output_clear(L);
    output_byte(L, ' ');  // Bytecode is recognised by its first byte.
    if (peek(&s, 0) == '#' && peek(&s, 1) == '!') s.at += line_length(&s);
    while (s.at < s.end) {
        size_t start = sandbox_of(L)->output.count;
        int byte = peek(&s, 0);
        token_kind kind = copy_token(&s);
        size_t length = sandbox_of(L)->output.count - start;
        switch (kind) {
        case token_space: break;
        case token_separator: finish(L, current); break;
        case token_string: extend(L, current, kind, length); break;
        case token_tight:
            if (current->is_complete && is_among(byte, "+-*/%")) close_lengths(L, current);
            // `f #t` has to stay a syntax error, and not become a call.
            if (byte == '#' && current->is_complete) insert(L, start, "#");
            if (byte == '#') current->open_lengths++;
            extend(L, current, kind, length);
            break;
        case token_value:
            // After a complete expression, a name begins the next statement.
            if (current->is_complete) finish(L, current);
            extend(L, current, kind, length);
            break;
        case token_concat:
            current->is_concatenated = true;
            finish(L, current);
            current->is_concatenated = true;
            break;
        case token_open:
            extend(L, current, kind, length);
            if (++current == levels + brackets_max) limits_stop(L, sandbox_nesting_limit);
            break;
        case token_close:
            finish(L, current);
            if (current > levels) extend(L, --current, kind, length);
            break;
        }
    }
    finish(L, current);
}
