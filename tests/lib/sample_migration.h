/* sample_migration.h - the migration of a pretend next release. The Makefile adds it to a copy of
 * migrate.c. It changes a table, fills a new one and builds an index, and fails if it runs twice.
 */
#ifndef TESTS_SAMPLE_MIGRATION_H
#define TESTS_SAMPLE_MIGRATION_H

#include <stddef.h>

static const char *const sample_migration[] = {
    "ALTER TABLE cases ADD COLUMN sample INTEGER;",
    "UPDATE cases SET sample = number;",
    "CREATE TABLE sample (seq INTEGER PRIMARY KEY, filler BLOB) STRICT;",
    "INSERT INTO sample SELECT seq, zeroblob(2000) FROM event;",
    "CREATE INDEX cases_sample ON cases(sample);",
    NULL};

#endif
