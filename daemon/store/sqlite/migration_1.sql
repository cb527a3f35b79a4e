-- migration_1.sql - the first migration, which creates version 1 of the database. It has been
-- released, so its statements must not change. The later migrations are in migrate.c. To learn the
-- current tables and the meaning of their columns, read schema.sql.

CREATE TABLE meta (
    name  TEXT PRIMARY KEY,
    value ANY NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE part (
    part      INTEGER PRIMARY KEY,
    epoch     INTEGER NOT NULL,
    pos       INTEGER NOT NULL,
    n_event   INTEGER NOT NULL DEFAULT 0,
    n_reply   INTEGER NOT NULL DEFAULT 0,
    n_fate    INTEGER NOT NULL DEFAULT 0,
    n_tick    INTEGER NOT NULL DEFAULT 0,
    n_rules   INTEGER NOT NULL DEFAULT 0,
    n_history INTEGER NOT NULL DEFAULT 0
) STRICT;

CREATE TABLE event (
    seq  INTEGER PRIMARY KEY,
    now  INTEGER NOT NULL,
    kind INTEGER NOT NULL,   -- enum sw_input_kind
    body TEXT NOT NULL
) STRICT;

CREATE TABLE bundle (
    digest TEXT PRIMARY KEY,
    body   TEXT NOT NULL
) STRICT;

CREATE TABLE cases (
    number    INTEGER PRIMARY KEY,
    household TEXT NOT NULL,
    area      TEXT NOT NULL,
    place     TEXT NOT NULL,
    name      TEXT NOT NULL,
    state     TEXT NOT NULL,
    level     TEXT NOT NULL,
    outcome   TEXT NOT NULL,
    owner     TEXT NOT NULL,
    causes    TEXT NOT NULL,
    rules     TEXT NOT NULL,
    score     REAL NOT NULL,
    opened    INTEGER NOT NULL,
    updated   INTEGER NOT NULL
) STRICT;
CREATE INDEX cases_open ON cases(number) WHERE state <> 'closed';

CREATE TABLE step (
    id     INTEGER PRIMARY KEY,
    number INTEGER NOT NULL REFERENCES cases(number),
    at     INTEGER NOT NULL,
    kind   TEXT NOT NULL,
    actor  TEXT NOT NULL,
    text   TEXT NOT NULL
) STRICT;
CREATE INDEX step_case ON step(number);

CREATE TABLE message (
    id       INTEGER PRIMARY KEY,
    number   INTEGER REFERENCES cases(number),
    kind     TEXT NOT NULL,
    gateway  TEXT NOT NULL,
    receiver TEXT NOT NULL,
    body     TEXT NOT NULL,
    created  INTEGER NOT NULL,
    expires  INTEGER NOT NULL,
    state    INTEGER NOT NULL DEFAULT 0 CHECK (state IN (0, 1, 2)), -- enum sw_outbox_state
    attempts INTEGER NOT NULL DEFAULT 0,
    next_at  INTEGER NOT NULL,
    detail   TEXT NOT NULL DEFAULT '',  -- newest word of gateway or receipt
    fate     TEXT,
    fate_at  INTEGER
) STRICT;
CREATE INDEX message_case ON message(number) WHERE number IS NOT NULL;
CREATE INDEX message_fate ON message(fate) WHERE fate IS NOT NULL;
CREATE INDEX message_waiting ON message(id) WHERE state <> 2;

CREATE TABLE task (
    id        INTEGER PRIMARY KEY,
    household TEXT NOT NULL,
    rule      TEXT NOT NULL,
    text      TEXT NOT NULL,
    opened    INTEGER NOT NULL
) STRICT;

CREATE TABLE rejected (
    id     INTEGER PRIMARY KEY,
    at     INTEGER NOT NULL,
    door   TEXT NOT NULL,
    reason TEXT NOT NULL,
    text   TEXT NOT NULL,
    body   BLOB NOT NULL
) STRICT;
CREATE TABLE refusal (
    reason TEXT PRIMARY KEY,
    n      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
