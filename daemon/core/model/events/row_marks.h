/* row_marks.h - the attributes by which a table's row is related to other records: refunds to their
 * bills, and rows to those with the same number. Layer: model. */
#ifndef MODEL_ROW_MARKS_H
#define MODEL_ROW_MARKS_H

/* ---- written by the importer of tables ---------------------------------------------------- */

/* Of a refund or a void: its amounts without their signs, in fen, as "total=900 self_paid=250". */
#define SW_ROW_AMOUNTS "rowamounts"
/* Of a refund whose table has its bill: the day of that bill, as a number. */
#define SW_ROW_BILL_DAY "rowbillday"
/* Of a refund: the name of its enum sw_refund_kind. */
#define SW_ROW_REFUND "refund"
/* Of a refund: an id that, unlike the event's, does not depend on the other rows of its table. */
#define SW_ROW_REFUND_ID "refundid"
/* Of a refund that names its bill and has another number: such an id, but for any date. */
#define SW_ROW_REFUND_NUMBER "refundnumber"
/* A boolean: the table has valid rows of several people under this row's number. */
#define SW_ROW_SHARED "rowshared"

/* What a table shows about the bill of a refund. */
enum sw_refund_kind {
    SW_REFUND_NONE,
    SW_REFUND_NAMED,       /* the refund names it */
    SW_REFUND_PART,        /* the refund has or names the number of a larger bill of the table */
    SW_REFUND_PAIRED,      /* the table has a bill with the opposite amounts */
    SW_REFUND_UNNAMED,     /* nothing */
    SW_REFUND_UNNAMED_PART /* the table has a larger bill of the person, which follows */
};
#define SW_REFUND_KIND_NAMES                                                                       \
    {                                                                                              \
        "", "named", "part", "paired", "unnamed", "unnamedpart"                                    \
    }

/* A boolean of the readable parts of a refused row: its date is not among them. Their SW_ROW_ID is
 * the id that its key gives, if that is readable. */
#define SW_ROW_UNDATED "rowundated"
/* How the subject of those parts begins for a row of the register. The entry's id follows. */
#define SW_ENTRY_SUBJECT "entry/"

/* ---- written by sw_row_plan() ------------------------------------------------------------- */

/* The id that the table gave a row whose number is another person's too. */
#define SW_ROW_NUMBER "rownumber"
/* The id of a stored record that may be the same as this row, which a person is then asked. */
#define SW_ROW_MAY_BE "rowmaybe"
/* Of a deducted refund, and of the version that it brings about: the id of the bill's row. */
#define SW_ROW_REFUND_OF "refundof"
/* Of a refund that is logged under the subject of its bill: its own subject. */
#define SW_ROW_REFUND_SUBJECT "refundsubject"
/* Of a bill: the event keys, separated by spaces, of the unnamed refunds that are deducted. */
#define SW_ROW_TAKES "rowtakes"

#endif
