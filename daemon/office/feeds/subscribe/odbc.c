/* odbc.c - runs a query and writes its result as CSV. It is the only file that uses unixODBC.
 *
 * The library is loaded at run time, so that no other command loads it or needs it installed. */
#include "base/crypto/crypt.h"
#include "base/os/clock.h"
#include "base/os/file.h"
#include "base/text/csv.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "subscribe.h"
#include <dlfcn.h>
#include <locale.h>
#include <sql.h>
#include <sqlext.h>
#include <stdlib.h>

enum { TEXT_BYTES = 4096, FLUSH_BYTES = 32 << 10 };

#define FUNCTIONS(F)                                                                               \
    F(SQLAllocHandle)                                                                              \
    F(SQLBindParameter)                                                                            \
    F(SQLDescribeCol)                                                                              \
    F(SQLDisconnect)                                                                               \
    F(SQLDriverConnect)                                                                            \
    F(SQLExecDirect)                                                                               \
    F(SQLExecute)                                                                                  \
    F(SQLFetch)                                                                                    \
    F(SQLGetData)                                                                                  \
    F(SQLGetDiagRec)                                                                               \
    F(SQLGetInfo)                                                                                  \
    F(SQLNumParams)                                                                                \
    F(SQLNumResultCols)                                                                            \
    F(SQLPrepare)                                                                                  \
    F(SQLSetEnvAttr)
#define POINTER(name) typeof(name) *(name);
#define SYMBOL(name)  {#name, (void **)&s->name},

struct session {
    FUNCTIONS(POINTER)
    SQLHANDLE environment, connection, statement;
    const struct sw_table_query *query;
    SQL_TIMESTAMP_STRUCT from;
    SQLSMALLINT n_columns;
    bool is_binary[SW_CSV_FIELDS];
    struct sw_buf password, quoted_password, text, csv;
    struct sw_err *err; /* filled by each function here that returns false */
};

/* ---- errors ------------------------------------------------------------------------------- */

/* Stores a driver's message as the error, on one line and without the password. */
static void set_error(struct session *s, const char *state, struct sw_str message)
{
    struct sw_buf line = {0};

    while (message.n > 0) {
        if (s->password.n > 0 && (sw_str_drop_front(&message, s->quoted_password.p) ||
                                  sw_str_drop_front(&message, s->password.p))) {
            sw_buf_cstr(&line, "***");
        } else {
            sw_buf_put(&line, (unsigned char)message.p[0] < ' ' ? " " : message.p, 1);
            message = sw_str_sub(message, 1, message.n);
        }
    }
    sw_fail(s->err, SW_EIO, "ODBC %s: %.*s", state, SW_STR_ARG(sw_buf_view(&line)));
    sw_buf_free(&line);
}

/* Returns whether a call on the statement, or before that exists on the connection, succeeded. */
static bool check(struct session *s, SQLRETURN result)
{
    if (!SQL_SUCCEEDED(result)) {
        SQLCHAR state[SQL_SQLSTATE_SIZE + 1] = "";
        SQLCHAR message[TEXT_BYTES] = "";

        s->SQLGetDiagRec(s->statement != NULL ? SQL_HANDLE_STMT : SQL_HANDLE_DBC,
                         s->statement != NULL ? s->statement : s->connection, 1, state,
                         &(SQLINTEGER){0}, message, sizeof(message) - 1, &(SQLSMALLINT){0});
        set_error(s, (const char *)state, sw_str((const char *)message));
    }
    return SQL_SUCCEEDED(result);
}

/* ---- connecting --------------------------------------------------------------------------- */

static bool load_library(struct session *s)
{
    const struct {
        const char *name;
        void **pointer;
    } symbols[] = {FUNCTIONS(SYMBOL)};
    void *library = dlopen("libodbc.so.2", RTLD_NOW);

    for (size_t i = 0; i < SW_COUNTOF(symbols); i++) {
        *symbols[i].pointer = library == NULL ? NULL : dlsym(library, symbols[i].name);
        if (*symbols[i].pointer == NULL) {
            sw_fail(s->err, SW_EIO, _("install unixODBC and the database's driver: %s"), dlerror());
            return false;
        }
    }
    return true;
}

/* Reads the password, and quotes it if necessary. Not every driver understands the braces. */
static bool read_password(struct session *s)
{
    if (s->query->password_file.n == 0)
        return true;
    if (sw_file_secret(s->query->password_file.p, &s->password, s->err) != SW_OK)
        return false;
    s->password.p[s->password.n] = '\0';
    if (strpbrk(s->password.p, ";={}%+ ") == NULL) {
        sw_buf_cstr(&s->quoted_password, s->password.p);
        return true;
    }
    sw_buf_char(&s->quoted_password, '{');
    for (const char *c = s->password.p; *c != '\0'; c++) {
        if (*c == '}')
            sw_buf_char(&s->quoted_password, '}');
        sw_buf_char(&s->quoted_password, *c);
    }
    sw_buf_char(&s->quoted_password, '}');
    return true;
}

static bool open_connection(struct session *s)
{
    struct sw_str settings = sw_str_trim(s->query->odbc);

    /* Ask for UTF-8. Most drivers follow the locale, but Oracle's follows only NLS_LANG, and
     * FreeTDS prefers its own setting. By the ODBC standard, other drivers ignore that keyword. */
    setenv("NLS_LANG", "AMERICAN_AMERICA.AL32UTF8", 1);
    setenv("LC_ALL", "C.UTF-8", 1);
    setlocale(LC_CTYPE, "C.UTF-8");
    sw_str_drop_end(&settings, ";");
    sw_buf_str(&s->text, settings);
    if (strcasestr(s->text.p, "ClientCharset") == NULL)
        sw_buf_cstr(&s->text, ";ClientCharset=UTF-8");
    if (s->password.n > 0)
        sw_buf_printf(&s->text, ";PWD=%s", s->quoted_password.p);
    return check(s, s->SQLAllocHandle(SQL_HANDLE_ENV, NULL, &s->environment)) &&
           check(s, s->SQLSetEnvAttr(s->environment, SQL_ATTR_ODBC_VERSION,
                                     (SQLPOINTER)SQL_OV_ODBC3, 0)) &&
           check(s, s->SQLAllocHandle(SQL_HANDLE_DBC, s->environment, &s->connection)) &&
           check(s, s->SQLDriverConnect(s->connection, NULL, (SQLCHAR *)s->text.p, SQL_NTS, NULL, 0,
                                        NULL, SQL_DRIVER_NOPROMPT)) &&
           check(s, s->SQLAllocHandle(SQL_HANDLE_STMT, s->connection, &s->statement));
}

enum { DAY_SECONDS = 86400 };

/* Makes the databases that we know give times in the county's zone. Drivers drop the offset.
 * PostgreSQL also gets the deadline, since it keeps waiting for a lock after its client is gone.
 * That is a second later than the reader's own, whose error says what to change. */
static bool set_up_session(struct session *s)
{
    const int minutes = sw_zone_offset(s->query->zone, sw_realtime()) / 60;
    const long long seconds = s->query->timeout / SW_SECOND + 1;
    char product[64] = "";
    char offset[32];

    snprintf(offset, sizeof(offset), "%c%02d:%02d", minutes < 0 ? '-' : '+', abs(minutes) / 60,
             abs(minutes) % 60);
    s->SQLGetInfo(s->connection, SQL_DBMS_NAME, product, sizeof(product), NULL);
    sw_buf_clear(&s->text);
    if (strcmp(product, "PostgreSQL") == 0)
        sw_buf_printf(&s->text,
                      "SET TIME ZONE INTERVAL '%s' HOUR TO MINUTE; SET statement_timeout = '%llds'",
                      offset, seconds < DAY_SECONDS ? seconds : DAY_SECONDS);
    else if (strcmp(product, "MariaDB") == 0 || strcmp(product, "MySQL") == 0)
        sw_buf_printf(&s->text, "SET time_zone = '%s'", offset);
    return s->text.n == 0 ||
           check(s, s->SQLExecDirect(s->statement, (SQLCHAR *)s->text.p, SQL_NTS));
}

/* ---- the query ---------------------------------------------------------------------------- */

static bool execute(struct session *s)
{
    SQLSMALLINT n_parameters = 0;

    sw_buf_clear(&s->text);
    sw_buf_str(&s->text, sw_str_trim(s->query->sql));
    if (!check(s, s->SQLPrepare(s->statement, (SQLCHAR *)s->text.p, SQL_NTS)) ||
        !check(s, s->SQLNumParams(s->statement, &n_parameters)))
        return false;
    if ((n_parameters > 0) != (s->query->window > 0)) {
        sw_fail(s->err, SW_EINVALID, _("give both window: and a ? in the query, or neither"));
        return false;
    }
    for (int i = 1; i <= n_parameters; i++) {
        if (!check(s, s->SQLBindParameter(s->statement, (SQLUSMALLINT)i, SQL_PARAM_INPUT,
                                          SQL_C_TYPE_TIMESTAMP, SQL_TYPE_TIMESTAMP,
                                          SQL_TIMESTAMP_LEN, 0, &s->from, sizeof(s->from), NULL)))
            return false;
    }
    return check(s, s->SQLExecute(s->statement)) &&
           check(s, s->SQLNumResultCols(s->statement, &s->n_columns));
}

static bool put_column_names(struct session *s)
{
    if (s->n_columns < 1 || s->n_columns > SW_CSV_FIELDS) {
        sw_fail(s->err, SW_EINVALID, _("the query must return 1 to %d columns"), SW_CSV_FIELDS);
        return false;
    }
    for (int i = 0; i < s->n_columns; i++) {
        SQLCHAR name[TEXT_BYTES] = "";
        SQLSMALLINT type = 0;

        if (!check(s, s->SQLDescribeCol(s->statement, (SQLUSMALLINT)(i + 1), name, sizeof(name),
                                        NULL, &type, NULL, NULL, NULL)))
            return false;
        s->is_binary[i] = type == SQL_BINARY || type == SQL_VARBINARY || type == SQL_LONGVARBINARY;
        sw_csv_put(&s->csv, sw_str((const char *)name), i == 0);
    }
    sw_buf_char(&s->csv, '\n');
    return true;
}

/* Reads a cell of any length into s->text. It is fetched as text, so that no amount is rounded. */
static bool read_cell(struct session *s, int column)
{
    char part[TEXT_BYTES];
    bool has_more = true;

    sw_buf_clear(&s->text);
    while (has_more) {
        SQLLEN length = 0;
        const SQLRETURN result = s->SQLGetData(s->statement, (SQLUSMALLINT)(column + 1), SQL_C_CHAR,
                                               part, sizeof(part), &length);

        if (result == SQL_NO_DATA)
            break;
        if (!check(s, result))
            return false;
        has_more = length == SQL_NO_TOTAL || length >= TEXT_BYTES;
        if (has_more || length > 0)
            sw_buf_put(&s->text, part, has_more ? strnlen(part, sizeof(part)) : (size_t)length);
    }
    return true;
}

/* Appends s->text as a field. Bytes that are no text become hexadecimal, or the parser would refuse
 * the row even if its layout ignores the column. MariaDB's BIT(1) is one byte, and becomes a digit.
 */
static void put_cell(struct session *s, int column)
{
    const struct sw_str cell = sw_buf_view(&s->text);

    if (column > 0)
        sw_buf_char(&s->csv, ',');
    if (cell.n == 1 && (unsigned char)cell.p[0] <= 1)
        sw_buf_char(&s->csv, cell.p[0] == 0 ? '0' : '1');
    else if (cell.n > 0 && (memchr(cell.p, '\0', cell.n) != NULL ||
                            (s->is_binary[column] && sw_utf8_check(cell) < cell.n)))
        sw_hex_put(&s->csv, cell);
    else
        sw_csv_put(&s->csv, cell, true);
}

static bool flush(struct session *s, int fd)
{
    const enum sw_code rc = sw_file_write_all(fd, s->csv.p, s->csv.n, s->err);

    sw_buf_clear(&s->csv);
    return rc == SW_OK;
}

static bool write_rows(struct session *s, int fd)
{
    SQLRETURN result;

    while ((result = s->SQLFetch(s->statement)) != SQL_NO_DATA) {
        if (!check(s, result))
            return false;
        for (int i = 0; i < s->n_columns; i++) {
            if (!read_cell(s, i))
                return false;
            put_cell(s, i);
        }
        sw_buf_char(&s->csv, '\n');
        if (s->csv.n >= FLUSH_BYTES && !flush(s, fd))
            return false;
    }
    return flush(s, fd);
}

enum sw_code sw_odbc_write_csv(const struct sw_table_query *query, sw_day from, int fd,
                               struct sw_err *err)
{
    const struct sw_civil date = sw_civil_of(from);
    struct session s = {.query = query,
                        .from = {.year = (SQLSMALLINT)date.year,
                                 .month = (SQLUSMALLINT)date.month,
                                 .day = (SQLUSMALLINT)date.day},
                        .err = err};
    const bool good = load_library(&s) && read_password(&s) && open_connection(&s) &&
                      set_up_session(&s) && execute(&s) && put_column_names(&s) &&
                      write_rows(&s, fd);

    /* This keeps a warning out of the department's log. The handles end with the process. */
    if (s.statement != NULL)
        s.SQLDisconnect(s.connection);
    sw_buf_free(&s.password);
    sw_buf_free(&s.quoted_password);
    sw_buf_free(&s.text);
    sw_buf_free(&s.csv);
    return good ? SW_OK : err->code;
}
