/* proof.h - the proof of a case: one document with its steps, messages and rules, whose hashes
 * allow it to be checked without the database.
 * Layer: report.
 *
 * The document is JSON. The printed page is derived from that JSON alone, so that `shouwang db
 * verify FILE` can render it again and compare. Old proofs must keep passing that check, so the
 * page's wording must not change. A step's `data` and the case's `causes` are JSON texts inside
 * strings, because the hashes cover their exact bytes. */
#ifndef SHOUWANG_REPORT_PROOF_H
#define SHOUWANG_REPORT_PROOF_H

#include <shouwang/result/result.h>
#include <shouwang/store/record.h>
#include <stdio.h>

#define PROOF_FORMAT "shouwang proof 3"
/* The title with which a proof, the printed and verifiable record of a case, begins. It means "case
 * ledger of early warnings against a return to poverty". */
#define PROOF_TITLE "防返贫预警个案台账"
/* The line that separates the readable page from the JSON in a proof, the printed and verifiable
 * record of a case. It means "machine-readable record below, do not alter". */
#define PROOF_MARK "-----以下为机读记录，请勿改动-----"

extern const struct sw_result_type sw_proof_type;

/* Writes the proof of the case `number`, a verifiable record of its steps, messages and rules, as
 * members of the JSON object that is open in `w`. Returns SW_ENOTFOUND if there is no such case,
 * and SW_EBAD if stored rule files do not match their digest. */
enum sw_code sw_proof_make(struct sw_query *q, int64_t number, struct sw_jw *w, struct sw_err *err);
/* Writes one step of a case, with its hashes, as a JSON object. This is the form that it has in the
 * array "steps" of a proof, the verifiable record of a case. Its member "legends" has the texts of
 * the legends that the step's data cites by digest. Returns SW_EBAD if one of them is damaged; the
 * object is then well-formed but lacks it. */
enum sw_code sw_proof_step_json(struct sw_query *q, const struct sw_sealed_step *s, struct sw_jw *w,
                                struct sw_err *err);
/* Renders a proof, the verifiable JSON record of a case, as a readable Chinese page, and appends
 * that to `out`. */
void sw_proof_page(const struct sw_json *proof, struct sw_buf *out);
/* Prints a proof, the verifiable record of a case, in full: the readable page, the separator line
 * PROOF_MARK and the JSON. */
void sw_proof_print(const struct sw_json *proof, FILE *out);
/* Appends one step of a case as readable Chinese text, worded as on the case's printed proof.
 * `step` is the JSON from sw_proof_step_json(). `in_brief` leaves out the parameters and facts that
 * its rules read. `offset` is the time zone in seconds east of UTC, and `arena` is used for
 * parsing. */
void sw_proof_step(const struct sw_json *step, int32_t offset, bool in_brief,
                   struct sw_arena *arena, struct sw_buf *out);

struct sw_proof_check {
    void (*report)(void *ctx,
                   /* callback for each part of the proof that does not match its hash */
                   const struct sw_discrepancy *discrepancy);
    void *ctx;
    /* Set by sw_proof_check(): the parsed JSON of the proof. */
    const struct sw_json *proof;
    /* true if another version of the program printed the case's proof, so that only its JSON was
     * checked, and not the readable page above it */
    bool is_page_skipped;
};

/* Checks a printed proof, or its JSON alone, against the hashes in it. check->proof is allocated in
 * `arena` and points into `text`. Returns SW_EINVALID if the text cannot be read as a proof, and
 * otherwise SW_OK, even if mismatches were reported. */
enum sw_code sw_proof_check(struct sw_proof_check *check, struct sw_str text,
                            struct sw_arena *arena, struct sw_err *err);

#endif
