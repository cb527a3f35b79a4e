/* rows.h - the columns and JSON form of stored cases and messages. They are shared by lists and by
 * the proof of a case, a document with its history that can be verified without the database.
 * Layer: report. */
#ifndef SHOUWANG_REPORT_ROWS_H
#define SHOUWANG_REPORT_ROWS_H

#include <shouwang/engine/lists.h>
#include <shouwang/store/query.h>

enum { SW_CASE_COLUMNS = 17, SW_MESSAGE_COLUMNS = 13 };
extern const struct sw_column sw_case_columns[SW_CASE_COLUMNS];
extern const struct sw_column sw_message_columns[SW_MESSAGE_COLUMNS];

/* Writes the columns of a case as members of the open JSON object. `for_proof` leaves out the
 * case's number and causes, because its proof (the verifiable document of proof.h) writes them in a
 * form of its own. */
void sw_case_put_members(struct sw_jw *w, const struct sw_case_row *r, bool for_proof);
/* Writes a message and its delivery status as one object. */
void sw_message_put_row(struct sw_jw *w, const struct sw_queue_row *m);
/* Writes an 11-digit phone number as "138****8001", and any other recipient as an empty string. */
void sw_mask_phone(struct sw_str to, char out[16]);

#endif
