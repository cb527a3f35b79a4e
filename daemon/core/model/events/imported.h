/* imported.h - the markers that the importer of tables puts into its output for the daemon.
 * Layer: model. */
#ifndef MODEL_IMPORTED_H
#define MODEL_IMPORTED_H

#include <shouwang/base/str.h>

/* A boolean attribute of an event: the event refers to places, cadres and households by name
 * instead of by id (references.h). */
#define SW_BY_NAMES "bynames"
/* An attribute of such an event about a household: its members' identity numbers, separated by
 * commas. It is not logged. */
#define SW_MEMBER_IDNOS "personnumbers"
/* The field of a household's row that gives a locally numbered household its national number. */
#define SW_NATIONAL_ID "national_id"
/* A boolean attribute of a refund: its table does not have its bill. If that has not arrived
 * before, the refund is stored all the same, and is also listed with the refused rows. */
#define SW_NEEDS_ORIGINAL "needsoriginal"
/* An attribute of a register row whose `time` is only that of its import: the earliest time at
 * which the table may have been drawn up. The row does not replace what others have stated since.
 */
#define SW_NOT_BEFORE "notbefore"
/* An attribute of a register row: the names, separated by spaces, of the facts for which the table
 * has no column of their own. A name after a question mark is that of a value which only fills a
 * gap, such as a masked one. Any event about a household or person may have those. */
#define SW_INFERRED "inferred"
/* The fact that holds a stated income per head. It stands in for the total while a household's size
 * is unknown, and tells how many share the total after members have gone. */
#define SW_INCOME_PER_HEAD "income_per_head"
/* A boolean attribute of a person's row: a cell says whether the person has died. Only such a row
 * brings back somebody whom such a row has ended. */
#define SW_STATES_END "statesend"
/* A boolean attribute of a register row from this county's own export, which is recognised by the
 * column SW_EXPORTED_TITLE. What the row changes counts as edited here, and not as imported. */
#define SW_EDITED         "edited"
#define SW_EXPORTED_TITLE "守望导出时间(勿删)"

/* An attribute of the readable parts of a refused row: the id that its key gives. */
#define SW_ROW_ID "rowid"
/* A boolean attribute of those parts: the row's date is not among them. */
#define SW_ROW_UNDATED "rowundated"
/* How the subject of those parts begins for a row of the register. The entry's id follows. */
#define SW_ENTRY_SUBJECT "entry/"
/* A boolean attribute of a statement: its row is voided, moved or deleted. */
#define SW_ROW_VOID "rowvoid"
/* An attribute of a refund or a void: its amounts without their signs, in fen, as "total=900
 * self_paid=250". */
#define SW_ROW_AMOUNTS "rowamounts"
/* A boolean attribute of a row whose key may not identify it: its layout has none, so that
 * its id changes with its content, or a spreadsheet may have rounded it. */
#define SW_ROW_KEYLESS "rowkeyless"
/* An attribute of a file's row: when its table was drawn up. Midnight stands for the whole day. */
#define SW_TABLE_TIME "tabletime"
/* An attribute of the events of a database: a hash of the name of the subscription, or of the table
 * whose change was captured. */
#define SW_SUBSCRIPTION "subscription"
/* A boolean attribute of a row. It is true if this person's rows in the same table or read
 * together reach the amount that schema.yaml sets with `large:`. */
#define SW_ROW_LARGE "rowlarge"
/* The first key of an object that gives the `id` of a subscribed row which cannot be read. */
#define SW_ROW_UNREAD "unreadrow"

/* The first keys of two JSON objects that are not events. One is the record of a refused row
 * (office/tables/refused.h). The other says that the row with this key has been submitted again. */
#define SW_ROW_REFUSED_KEY "refusedrow"
#define SW_ROW_RESUBMITTED "resubmittedrow"
/* The key of a cell in such a record that holds an address or a similar personal detail. */
#define SW_ROW_DETAIL_KEY "persontext"
/* An attribute that is true if the identity number alone decides whom an event is about. Its name
 * and place only describe somebody who is not registered, so a misspelt name delays no bill. */
#define SW_BY_NUMBER "bynumber"

/* Checks whether `text` is a JSON object that begins with `key`, such as SW_ROW_REFUSED_KEY. */
static inline bool sw_is_row_notice(struct sw_str text, const char *key)
{
    return sw_str_drop_front(&text, "{\"") && sw_str_starts(text, sw_str(key));
}

#endif
