/* postgres.c - plays scenarios on PostgreSQL. TEST_POSTGRES names the folder of a server from
 * tests/system/postgres/server.sh, in which each run gets a schema. */
#include "base/os/file.h"
#include "play.h"
#include "service/store/postgres/connection_internal.h"
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

static uint64_t waits_left; /* until the planned fault; 0 if there is none */
static bool fault_kills;

static void on_schema(struct play *p, const char *verb, const char *rest)
{
    PGconn *conn = PQconnectdb(p->database);
    char sql[80];
    PGresult *r;

    snprintf(sql, sizeof(sql), "SET client_min_messages = error; %s SCHEMA play%d %s", verb,
             getpid(), rest);
    r = PQexec(conn, sql);
    if (PQresultStatus(r) != PGRES_COMMAND_OK)
        bail(p, PQerrorMessage(conn));
    PQclear(r);
    PQfinish(conn);
}

void create_schema(struct play *p, const char *server)
{
    struct sw_buf port = {0};
    char path[PATH_SIZE];
    struct sw_err err;

    snprintf(path, sizeof(path), "%s/port", server);
    if (sw_file_read(path, 16, &port, &err) != SW_OK)
        bail(p, err.text);
    snprintf(p->database, sizeof(p->database),
             "postgresql://postgres@/shouwang?host=%s&port=%.*s&connect_timeout=0"
             "&options=-csearch_path%%3Dplay%d",
             server, SW_STR_ARG(sw_str_trim(sw_buf_view(&port))), getpid());
    sw_buf_free(&port);
    on_schema(p, "CREATE", "");
    p->is_on_postgres = true;
}

void drop_schema(struct play *p)
{
    on_schema(p, "DROP", "CASCADE");
}

void plan_connection_fault(uint64_t waits, bool kills)
{
    waits_left = waits;
    fault_kills = kills;
}

int __real_PQconsumeInput(PGconn *conn);
int __wrap_PQconsumeInput(PGconn *conn);

/* Strikes when the server has answered and the store has not read the answer yet. */
int __wrap_PQconsumeInput(PGconn *conn)
{
    if (waits_left == 0 || --waits_left > 0)
        return __real_PQconsumeInput(conn);
    if (fault_kills)
        raise(SIGKILL);
    return 0;
}
