#include <sqlite3.h>

// What SQLite has as macros that Swift can't read or call.
static const int sqlite_is_duplicate = SQLITE_CONSTRAINT_UNIQUE;
static const int sqlite_is_duplicate_key = SQLITE_CONSTRAINT_PRIMARYKEY;
static const int sqlite_lacks_owner = SQLITE_CONSTRAINT_FOREIGNKEY;

// Swift can't call a variadic function. It has an effect only before the first database is opened.
static inline void sqlite_disable_memory_statistics(void) { sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0); }

static inline int sqlite_bind_copied_text(sqlite3_stmt *statement, int place, const char *text, int byte_count) {
    return sqlite3_bind_text(statement, place, text, byte_count, SQLITE_TRANSIENT);
}

// SQLite would store an empty buffer without an address as NULL.
static inline int sqlite_bind_copied_blob(sqlite3_stmt *statement, int place, const void *bytes, int byte_count) {
    return sqlite3_bind_blob(statement, place, bytes ? bytes : "", byte_count, SQLITE_TRANSIENT);
}
