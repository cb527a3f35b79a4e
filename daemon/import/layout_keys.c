/* layout_keys.c - the schema of a layout file in rules/feeds. */
#include "layout_internal.h"
#include <shouwang/base/i18n.h>

#define HEADERS SW_LIST_TO(50, SW_FILLED_TO(100)), SW_OR(SW_FILLED_TO(100))

/* ---- fields ------------------------------------------------------------------------------- */

static const struct sw_keys words = {SW_EACH("words", SW_FILLED)};
/* The values of a column's `unit:` (yuan, 1000 yuan, 10 000 yuan, per cent), in the order of enum
 * layout_unit. */
static const char *const units[] = {"元", "千元", "万元", "%", NULL};

static const struct sw_key field[] = {
    {"header", N_("the column's title, or a list of the spellings it has"), HEADERS, SW_ONE_OF},
    {"value", N_("the same for every row; the table has no such column"), SW_SCALAR, SW_ONE_OF},
    {"unit", N_("the unit of the table's numbers; amounts are stored in yuan"), SW_WORD(units),
     SW_INTO(layout_field, unit)},
    {"words",
     N_("words of the table and the value each stands for; labels in schema.yaml are "
        "understood without"),
     SW_MAP(words)},
};
const struct sw_keys sw_layout_field_keys = {SW_TABLE("feed_field", field)};

static const struct sw_keys fields = {
    SW_EACH("feed_fields", SW_MAP(sw_layout_field_keys), SW_LATER), .names = SW_NAMES_WORDS};

/* ---- subject ------------------------------------------------------------------------------ */

static const struct sw_key subject[] = {
    {"idno", N_("the column with the person's identity number"), HEADERS, SW_ONE_OF},
    {"person", N_("the column with the person's number"), HEADERS, SW_ONE_OF},
    {"household", N_("the column with the household's number"), HEADERS, SW_ONE_OF},
    {"area", N_("the column with the area's code"), HEADERS, SW_ONE_OF},
};
static const struct sw_keys subject_map = {SW_TABLE("feed_subject", subject)};

/* ---- identifying a person ----------------------------------------------------------------- */

static const struct sw_key who[] = {
    {"name", N_("the column with the person's name; it is compared with the registered one"),
     HEADERS, SW_MUST},
    {"birth", N_("the column with the person's day of birth"), HEADERS},
    {"area", N_("the column with the person's village, by code or name"), HEADERS},
};
static const struct sw_keys who_map = {SW_TABLE("feed_who", who)};

/* ---- top-level keys ----------------------------------------------------------------------- */

static const struct sw_key file[] = {
    {"feed", N_("the department, as schema.yaml calls it"), SW_FILLED_TO(60),
     SW_INTO(layout_file, feed), SW_MUST},
    {"event", N_("the type of event a row makes"), SW_TEXT, SW_INTO(layout_file, event), SW_MUST},
    {"files", N_("names of files it is for, with * and ? as the shell has them"),
     SW_LIST_TO(50, SW_FILLED)},
    {"header_rows", N_("2: two header lines, with cells merged; titles are 医疗费用/总额 then"),
     SW_INT(1, 2), SW_INTO(layout_file, header_rows)},
    {"subject", N_("the column that identifies a row's subject"), SW_MAP(subject_map), SW_MUST},
    {"who",
     N_("columns that identify the person; a row whose number is missing or damaged goes to the "
        "county's list of mismatches with its name and date of birth or village"),
     SW_MAP(who_map)},
    {"time", N_("the column with the date of the event"), HEADERS, SW_MUST},
    {"stated",
     N_("for an event with replaces: in schema.yaml, the column with the date of the list; the "
        "newest list counts. The default is the time column"),
     HEADERS},
    {"key",
     N_("columns that together identify a row, such as the bill's number; the default is all "
        "columns that are read"),
     SW_LIST_TO(20, SW_FILLED_TO(100), SW_OR(SW_LIST_TO(50, SW_FILLED_TO(100))))},
    {"takes_back",
     N_("the column with the key of the row that this one retracts; empty in ordinary rows"),
     HEADERS},
    {"batch", N_("true: a file is a whole batch, and feed.batch.closed is sent after its rows"),
     SW_BOOL, SW_INTO(layout_file, batch)},
    {"fields", N_("the event's fields and the columns they come from"), SW_MAP(fields)},
    {"ignore", N_("titles of columns that are known and not read"),
     SW_LIST_TO(200, SW_FILLED_TO(100))},
    {"footer", N_("words that rows below the data begin with, beside 合计, 制表人 and the like"),
     SW_LIST_TO(50, SW_FILLED_TO(100))},
    {"blank", N_("words that mean nothing is known, beside -, /, 无 and the like"),
     SW_LIST_TO(50, SW_FILLED_TO(100))},
};
const struct sw_keys sw_layout_keys = {SW_TABLE("feed", file)};
