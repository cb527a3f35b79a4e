/* layout_keys.c - the schema of a layout file in rules/feeds. */
#include "base/text/i18n.h"
#include "layout_internal.h"

#define HEADERS SW_LIST_TO(50, SW_FILLED_TO(100)), SW_OR(SW_FILLED_TO(100))
#define COLUMNS SW_LIST_TO(20, SW_FILLED_TO(100), SW_OR(SW_LIST_TO(50, SW_FILLED_TO(100))))

/* ---- fields ------------------------------------------------------------------------------- */

static const struct sw_keys words = {SW_EACH("words", SW_FILLED)};
/* The values of a column's `unit:` in the order of enum layout_unit, in Chinese and in English. */
static const char *const units[2 * UNITS + 1] = {
    "元",   "千元",     "万元",         "角",   "分",  "%",       "不定",
    "yuan", "thousand", "ten_thousand", "jiao", "fen", "percent", "open"};

static const struct sw_key field[] = {
    {"header", N_("the column's title, or a list of the spellings it has"), HEADERS, SW_ONE_OF},
    {"value", N_("the same for every row; the table has no such column"), SW_SCALAR, SW_ONE_OF},
    {"file", N_("patterns of the file's name, and the value each stands for"), SW_MAP(words),
     SW_ONE_OF},
    /* cppcheck-suppress unknownMacro ; it cannot expand SW_LIST_TO within SW_LIST_TO */
    {"add", N_("columns whose amounts are added"), COLUMNS},
    {"subtract", N_("columns whose amounts are subtracted"), COLUMNS},
    {"empty", N_("the value of a blank cell"), SW_SCALAR},
    {"per_head", N_("true: the amount is multiplied by the number of members"), SW_BOOL,
     SW_INTO(layout_field, per_head)},
    {"any_member", N_("true: the household's fact is true if the row of any member says so"),
     SW_BOOL, SW_INTO(layout_field, any_member)},
    {"unit", N_("the unit of the table's numbers; amounts are stored in yuan"), SW_WORD(units),
     SW_INTO(layout_field, unit)},
    {"words",
     N_("words of the table and the value each stands for; labels in schema.yaml are "
        "understood without"),
     SW_MAP(words)},
};
const struct sw_keys sw_layout_field_keys = {SW_TABLE("feed_field", field)};

static const struct sw_keys fields = {
    SW_EACH("feed_fields", SW_MAP(sw_layout_field_keys), SW_LATER,
            SW_OR(SW_LIST_TO(8, SW_MAP(sw_layout_field_keys)), SW_LATER)),
    .names = SW_NAMES_WORDS};

/* ---- conditions --------------------------------------------------------------------------- */

static const struct sw_key condition[] = {
    {"header", N_("the column's title, or a list of the spellings it has"), HEADERS, SW_MUST},
    {"is", N_("the words for which the condition holds; * stands for any text"), HEADERS,
     SW_ONE_OF},
    {"is_not", N_("the words for which the condition does not hold"), HEADERS, SW_ONE_OF},
    {"others",
     N_("the column's other known words; a row with any further word counts, with a warning"),
     HEADERS},
};
static const struct sw_keys condition_map = {SW_TABLE("feed_condition", condition)};
#define CONDITIONS SW_LIST_TO(10, SW_MAP(condition_map))

static const struct sw_key status[] = {
    {"header", N_("the column's title, or a list of the spellings it has"), HEADERS, SW_MUST},
    {"words", N_("further words: true if the benefit is received, false if it has stopped"),
     SW_MAP(words)},
};
static const struct sw_keys status_map = {SW_TABLE("feed_status", status)};

/* ---- messages ----------------------------------------------------------------------------- */

static const struct sw_key messages[] = {
    {"topic",
     N_("the beginning of the topic, or a list of them; a message without one is tried too"),
     HEADERS},
    {"where", N_("conditions that a row must all meet"), CONDITIONS, SW_OR(SW_MAP(condition_map))},
    {"each", N_("the path of an array whose elements are the rows"), SW_FILLED_TO(100)},
    {"sequence", N_("the path of the sender's sequence number, by which gaps are found"),
     SW_FILLED_TO(100)},
    {"numbered_by", N_("if the sender has several counters: topic, or the path of their names"),
     SW_FILLED_TO(100)},
    {"envelope", N_("the format of change data capture; the titles are then a table's columns"),
     SW_WORD(cdc_format_names + 1)},
    {"table", N_("the name of that table, or a list of them, in which * is any text"), HEADERS},
    {"isostring", N_("true: Debezium sends no schema, and writes local times with a Z"), SW_BOOL},
};
static const struct sw_keys messages_map = {SW_TABLE("feed_messages", messages)};

/* ---- places and staff --------------------------------------------------------------------- */

const char *const layout_levels[] = {"county", "township", "village", "household", NULL};
const char *const layout_staff_keys[] = {"name",      "phone",       "role",      "job",
                                         "from",      "until",       "household", "head",
                                         "head_idno", "head_number", NULL};

static const struct sw_key place[] = {
    {"county", N_("the column with the county's name"), HEADERS},
    {"township", N_("the column with the township's name"), HEADERS},
    {"village", N_("the column with the village's name"), HEADERS},
};
static const struct sw_keys place_map = {SW_TABLE("feed_place", place)};

static const struct sw_key staff[] = {
    {"name", N_("the column with the cadre's name"), HEADERS, SW_MUST},
    {"phone", N_("the column with the cadre's mobile number"), HEADERS, SW_MUST},
    {"role", N_("the column with the cadre's roles"), HEADERS},
    {"job", N_("the column with the cadre's job title"), HEADERS},
    {"from", N_("the column with the first day of the duty"), HEADERS},
    {"until", N_("the column with the last day of the duty"), HEADERS},
    {"household", N_("the column with the numbers of the assigned households"), HEADERS},
    {"head", N_("the column with the heads of the assigned households"), HEADERS},
    {"head_idno", N_("the column with the head's identity number"), HEADERS},
    {"head_number", N_("the column with the head's number in the register"), HEADERS},
};
static const struct sw_keys staff_map = {SW_TABLE("feed_staff", staff)};

static const struct sw_key role[] = {
    {"header", N_("the column's title, or a list of the spellings it has"), HEADERS},
    {"is", N_("the words for which the condition holds; * stands for any text"), HEADERS, SW_MUST},
    {"role", N_("the role in people.yaml"), SW_FILLED_TO(60), SW_MUST},
    {"of", N_("the level at which the role is held"), SW_WORD(layout_levels), SW_MUST},
};
static const struct sw_keys role_map = {SW_TABLE("feed_role", role)};

/* ---- duty rosters ------------------------------------------------------------------------- */

const char *const layout_duty_keys[SW_DUTY_COLUMNS] = {"cadres", "leaders", "date", "last_date",
                                                       "from",   "until",   "hours"};

static const struct sw_key shift[] = {
    {"is", N_("the shift's name; * stands for any text"), SW_FILLED_TO(60), SW_MUST},
    {"hours", N_("its hours, such as 18:00-08:00"), SW_FILLED_TO(60), SW_MUST},
};
static const struct sw_keys shift_map = {SW_TABLE("feed_shift", shift)};

static const struct sw_key roster[] = {
    {"cadres", N_("the column with the people on duty"), HEADERS, SW_MUST},
    {"leaders", N_("the column with the leaders on call"), HEADERS},
    {"date", N_("the column with the first day of the duty"), HEADERS},
    {"last_date", N_("the column with the last day of the duty"), HEADERS},
    {"from", N_("the column with the start of the shift"), HEADERS},
    {"until", N_("the column with the end of the shift"), HEADERS},
    {"hours", N_("the column with the shift's hours or name"), HEADERS},
    {"phone", N_("titles of the columns with mobile numbers; * stands for any text"), HEADERS},
    {"county", N_("words for the county in the column of townships"), HEADERS},
    {"shifts", N_("named shifts; the first is that of a row without hours"),
     SW_LIST_TO(50, SW_MAP(shift_map))},
};
static const struct sw_keys roster_map = {SW_TABLE("feed_roster", roster)};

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
    {"layout", N_("another layout of this folder, which supplies the keys that this file lacks"),
     SW_FILLED_TO(100)},
    {"messages",
     N_("the feed's own JSON messages that this layout reads; their paths are its titles"),
     SW_MAP(messages_map)},
    {"owner", N_("written by the service: the only sender whose files this layout recognises"),
     SW_TEXT, SW_INTO(layout_file, owner)},
    {"files", N_("names of files for which this layout is preferred, with * and ?"),
     SW_LIST_TO(50, SW_FILLED)},
    {"needs", N_("further columns without which a table is not read"), COLUMNS},
    {"recognised_by", N_("titles that set this kind of table apart; one of them is enough"),
     HEADERS},
    {"header_rows", N_("2: two header lines, with cells merged; titles are 医疗费用/总额 then"),
     SW_INT(1, 2), SW_INTO(layout_file, header_rows)},
    {"charset", N_("the encoding of text files that have these titles and declare none themselves"),
     SW_WORD(SW_CHARSET_WORDS)},
    {"subject", N_("the column that identifies a row's subject"), SW_MAP(subject_map),
     SW_MUST_UNLESS("event", LAYOUT_STAFF, LAYOUT_ROSTER)},
    {"place", N_("the columns that name a row's place"), SW_MAP(place_map)},
    {"who",
     N_("columns that identify the person; a row whose number is missing or damaged goes to the "
        "county's list of mismatches with its name and date of birth or village"),
     SW_MAP(who_map)},
    {"time", N_("the column with the date of the event"), HEADERS},
    {"undated", N_("true: a table without the time column counts from the day of the import"),
     SW_BOOL, SW_INTO(layout_file, undated)},
    {"months", N_("true: a month, such as 202306, stands for its first day"), SW_BOOL,
     SW_INTO(layout_file, months)},
    {"stated",
     N_("for an event with replaces: in schema.yaml, the column with the date of the list; the "
        "newest list counts. The default is the time column"),
     HEADERS},
    {"key",
     N_("columns that together identify a row, such as the bill's number; the default is all "
        "columns that are read"),
     COLUMNS},
    {"reverses",
     N_("the column with the key of the row that this one retracts; empty in ordinary rows"),
     HEADERS},
    {"refunds", N_("true: a row with negative amounts retracts the row with the opposite amounts"),
     SW_BOOL, SW_INTO(layout_file, refunds)},
    {"skip", N_("conditions under which a row is not imported"), CONDITIONS},
    {"cancelled",
     N_("like skip, but an earlier table's row with the same key is retracted; in a list, it ends"),
     CONDITIONS},
    {"status", N_("in a list of benefits, the column that says whether one has stopped"),
     SW_MAP(status_map)},
    {"ended", N_("words by which a caption or title says that a benefit has ended"),
     SW_LIST_TO(50, SW_FILLED_TO(100))},
    {"batch", N_("true: a file is a whole batch, and feed.batch.closed is sent after its rows"),
     SW_BOOL, SW_INTO(layout_file, batch)},
    {"fields", N_("the event's fields and the columns they come from"), SW_MAP(fields)},
    {"member", N_("the column with the person's number"), HEADERS},
    {"members", N_("a person's fields and the columns they come from"), SW_MAP(fields)},
    {"head", N_("conditions that mark the row of a household's head"), CONDITIONS},
    {"staff", N_("the columns of a staff list"), SW_MAP(staff_map)},
    {"roster", N_("the columns of a duty roster"), SW_MAP(roster_map)},
    {"roles", N_("job titles and the role each stands for"), SW_LIST_TO(50, SW_MAP(role_map))},
    {"ignore", N_("titles of columns that are known and not read"),
     SW_LIST_TO(200, SW_FILLED_TO(100))},
    {"watch", N_("words of trouble; a row that has one in an unread column is listed for a person"),
     SW_LIST_TO(50, SW_FILLED_TO(100))},
    {"watch_unless", N_("cells in which a word of watch means no trouble, with *"),
     SW_LIST_TO(50, SW_FILLED_TO(100))},
    {"footer", N_("words that rows below the data begin with, beside 合计, 制表人 and the like"),
     SW_LIST_TO(50, SW_FILLED_TO(100))},
    {"blank", N_("words that mean nothing is known, beside -, /, 无 and the like"),
     SW_LIST_TO(50, SW_FILLED_TO(100))},
};
const struct sw_keys sw_layout_keys = {SW_TABLE("feed", file)};
