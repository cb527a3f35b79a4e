/* proof_check.c - checks a printed proof against the hashes that it contains, without a database.
 */
#include <shouwang/base/crypt.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/utf8.h>
#include <shouwang/base/version.h>
#include <shouwang/report/proof.h>
#include <shouwang/rules/steps.h>
#include <stdlib.h>

static void report(const struct sw_proof_check *check, int64_t position, int64_t number,
                   const char *fmt, ...) SW_PRINTF(4, 5);

static void report(const struct sw_proof_check *check, int64_t position, int64_t number,
                   const char *fmt, ...)
{
    struct sw_buf text = {0};
    va_list ap;

    va_start(ap, fmt);
    sw_buf_vprintf(&text, fmt, ap);
    va_end(ap);
    check->report(check->ctx, &(struct sw_discrepancy){position, number, sw_buf_view(&text)});
    sw_buf_free(&text);
}

static bool has_digest(struct sw_str text, struct sw_str hex)
{
    unsigned char hash[SW_DIGEST_MAX];
    struct sw_seal want;

    sw_digest("sha256", text, hash);
    return sw_seal_read(hex, &want) && memcmp(hash, want.byte, SW_SEAL_SIZE) == 0;
}

/* Checks that a step comes with exactly the legends whose digests are in its data. */
static void check_legends(const struct sw_proof_check *check, const struct sw_json *step,
                          const struct sw_json *data)
{
    const struct sw_json *digest = sw_json_first(data, "legends");
    const struct sw_json *legend = sw_json_first(step, "legends");

    while (digest != NULL && legend != NULL && has_digest(legend->text, digest->text)) {
        digest = digest->next;
        legend = legend->next;
    }
    if (digest != NULL || legend != NULL)
        report(check, sw_json_int(step, "position"), 0, _("the labels of its values were changed"));
}

/* Checks one step of a case's proof. If the step records the sending of a message, the proof must
 * contain that message with the same text and recipient. If the step holds a digest of the case's
 * database row, that digest is copied to `row`. */
static void check_data(const struct sw_proof_check *check, const struct sw_json *proof,
                       const struct sw_json *step, char row[65])
{
    struct sw_arena arena = {0};
    struct sw_json *data = NULL;
    struct sw_err err;
    struct sw_str text = sw_json_text(step, "data");
    int64_t position = sw_json_int(step, "position");

    if (text.n > 0 && sw_json_parse(&arena, text, &data, &err) == SW_OK) {
        struct sw_str digest = sw_json_text(data, "row");
        const struct sw_json *m =
            sw_json_find(sw_json_first(proof, "messages"), "id", sw_json_text(data, "message"));

        if (digest.n == 64)
            memcpy(row, digest.p, 64);
        check_legends(check, step, data);
        if (sw_step_by_name(sw_json_text(step, "kind")) == STEP_MESSAGE &&
            (m == NULL || !has_digest(sw_json_text(m, "body"), sw_json_text(data, "sha256")) ||
             !sw_str_eq(sw_utf8_suffix(sw_json_text(m, "to"), 4),
                        sw_utf8_suffix(sw_json_text(data, "to"), 4))))
            report(check, position, 0, _("message %.*s is not the one that was sent"),
                   SW_STR_ARG(sw_json_text(data, "message")));
    }
    sw_arena_free(&arena);
}

static void check_link(const struct sw_proof_check *check, const struct sw_json *step,
                       const struct sw_json *previous, const struct sw_seal *hash)
{
    int64_t position = sw_json_int(step, "position");
    struct sw_seal link = {{0}};
    struct sw_seal want;

    if (position != 1 && (previous == NULL || sw_json_int(previous, "position") != position - 1 ||
                          !sw_seal_read(sw_json_text(previous, "link"), &link)))
        /* The steps of all cases form one hash chain, but a proof (the exported record of one case)
         * holds only that case's steps. This step's predecessor in the chain is not among them, so
         * its link cannot be checked. */
        return;
    want = sw_step_link(&link, position, hash);
    if (!sw_seal_read(sw_json_text(step, "link"), &link) || memcmp(&link, &want, sizeof(link)) != 0)
        report(check, position, 0, _("its link does not match the preceding step of the record"));
}

/* Computes a step's hash from the proof's contents. */
static struct sw_seal hash_of(const struct sw_json *s, const struct sw_step_row *step,
                              struct sw_str salt, const struct sw_seal *previous)
{
    struct sw_seal content;

    if (!sw_step_is_blank(step) || !sw_seal_read(sw_json_text(s, "content"), &content))
        content = sw_step_content(salt, step);
    return sw_step_hash(previous, step, &content);
}

static void check_steps(const struct sw_proof_check *check, const struct sw_json *proof,
                        char row[65])
{
    const struct sw_json *previous = NULL;
    int64_t number = sw_json_int(sw_json_get(proof, "case"), "number");
    unsigned char bytes[SW_SALT_SIZE];
    struct sw_str salt = {(const char *)bytes, 0};
    struct sw_seal hash = {{0}};
    struct sw_seal stored;

    if (sw_hex_read(sw_json_text(proof, "salt"), bytes, sizeof(bytes)))
        salt.n = sizeof(bytes);
    for (const struct sw_json *s = sw_json_first(proof, "steps"); s != NULL; s = s->next) {
        struct sw_step_row step = {.number = sw_json_int(s, "case"),
                                   .at = sw_json_int(s, "at_us"),
                                   .seq = sw_json_int(s, "seq"),
                                   .kind = sw_json_text(s, "kind"),
                                   .actor = sw_json_text(s, "actor"),
                                   .text = sw_json_text(s, "text"),
                                   .data = sw_json_text(s, "data")};

        hash = hash_of(s, &step, salt, &hash);
        if (step.number != number || !sw_seal_read(sw_json_text(s, "hash"), &stored) ||
            memcmp(&hash, &stored, sizeof(hash)) != 0)
            report(check, sw_json_int(s, "position"), number,
                   _("it is not as it was written, or the case's step before it is another"));
        check_link(check, s, previous, &hash);
        if (sw_step_is_blank(&step))
            /* A step can carry a hash of the case's database row, which is collected in `row` for
             * checking. This step's contents were erased, so the expected hash is no longer
             * known. */
            row[0] = '\0';
        else
            check_data(check, proof, s, row);
        previous = s;
        hash = sw_seal_read(sw_json_text(s, "hash"), &stored) ? stored : hash;
    }
    if (previous == NULL)
        report(check, 0, number, _("the proof has no step of this case"));
}

static void check_row(const struct sw_proof_check *check, const struct sw_json *proof,
                      const char *row)
{
    const struct sw_json *c = sw_json_get(proof, "case");
    const struct sw_json *score = sw_json_get(c, "score");
    struct sw_case_row r = {.number = sw_json_int(c, "number"),
                            .opened = sw_json_int(c, "opened_us"),
                            .updated = sw_json_int(c, "updated_us"),
                            .due = sw_json_int(c, "due_us")};
    struct sw_str *const text[] = {&r.household, &r.area,    &r.place, &r.name,   &r.state,
                                   &r.level,     &r.outcome, &r.owner, &r.causes, &r.rules};
    static const char *const keys[] = {"household", "area",    "place", "name",   "state",
                                       "level",     "outcome", "owner", "causes", "rules"};
    char digest[65];
    char number[64];

    for (size_t i = 0; i < SW_COUNTOF(text); i++)
        *text[i] = sw_json_text(c, keys[i]);
    snprintf(number, sizeof(number), "%.*s", SW_STR_ARG(score == NULL ? SW_STR("0") : score->text));
    r.score = strtod(number, NULL);
    sw_case_row_digest(&r, digest);
    if (row[0] != '\0' && memcmp(row, digest, 64) != 0)
        report(check, 0, r.number, _("the case is not as its last step left it"));
}

static void check_rules(const struct sw_proof_check *check, const struct sw_json *proof)
{
    for (const struct sw_json *r = sw_json_first(proof, "rules"); r != NULL; r = r->next) {
        if (!has_digest(sw_json_text(r, "text"), sw_json_text(r, "sha256")))
            report(check, 0, 0, _("the text of the rule %.*s was changed"),
                   SW_STR_ARG(sw_json_text(r, "rule")));
    }
}

/* Checks a proof's printed page by rendering it again from the proof's JSON, and reports the first
 * line that differs. */
static void check_page(const struct sw_proof_check *check, const struct sw_json *proof,
                       struct sw_str page)
{
    struct sw_buf made = {0};
    struct sw_str want;
    struct sw_str a = page;
    struct sw_str b;
    struct sw_str have;
    int line = 0;

    sw_proof_page(proof, &made);
    b = sw_buf_view(&made);
    while (a.p != NULL && b.p != NULL) {
        line++;
        sw_str_split(&a, '\n', &have);
        sw_str_split(&b, '\n', &want);
        if (have.n > 0 && have.p[have.n - 1] == '\r')
            have.n--;
        if (!sw_str_eq(have, want)) {
            report(check, 0, 0, _("line %d of the page is not what the record below it says"),
                   line);
            break;
        }
    }
    sw_buf_free(&made);
}

/* Returns the JSON of a proof, and sets *page to the text before PROOF_MARK, or to {NULL, 0} if
 * there is no mark. A byte order mark and white space around the JSON are ignored. */
static struct sw_str json_of(struct sw_str text, struct sw_str *page)
{
    const char *mark = text.n == 0 ? NULL : memmem(text.p, text.n, PROOF_MARK, strlen(PROOF_MARK));
    size_t at;

    *page = (struct sw_str){NULL, 0};
    sw_str_drop_front(&text, "\xef\xbb\xbf");
    if (mark == NULL)
        return sw_str_trim(text);
    *page = (struct sw_str){text.p, (size_t)(mark - text.p)};
    at = (size_t)(mark - text.p) + strlen(PROOF_MARK);
    return sw_str_trim(sw_str_sub(text, at, text.n));
}

/* Explains why the JSON cannot be parsed: the text is not a proof, is truncated, or was
 * altered. */
static enum sw_code fail_unreadable(struct sw_str text, struct sw_str json, bool has_mark,
                                    const char *syntax_error, struct sw_err *err)
{
    bool is_proof = has_mark || sw_str_starts(json, SW_STR("{")) || sw_str_has(text, PROOF_TITLE);

    if (!is_proof)
        return sw_fail(err, SW_EINVALID, _("this is neither a database nor a proof"));
    if (json.n == 0 || json.p[json.n - 1] != '}' || !sw_str_starts(json, SW_STR("{")))
        return sw_fail(err, SW_EINVALID,
                       _("the proof is not complete: its end is missing, so nothing of it can be "
                         "checked; print it once more"));
    return sw_fail(err, SW_EINVALID,
                   _("the record in the proof was changed and cannot be read any more (%s)"),
                   syntax_error);
}

enum sw_code sw_proof_check(struct sw_proof_check *check, struct sw_str text,
                            struct sw_arena *arena, struct sw_err *err)
{
    struct sw_json *proof;
    struct sw_str page;
    struct sw_str json = json_of(text, &page);
    char row[65] = "";
    struct sw_err syntax;

    if (sw_json_parse(arena, json, &proof, &syntax) != SW_OK)
        return fail_unreadable(text, json, page.p != NULL, syntax.text, err);
    if (!sw_str_is(sw_json_text(proof, "format"), PROOF_FORMAT))
        return sw_fail(err, SW_EINVALID,
                       _("this is not a proof, or its format is that of another version"));
    check->proof = proof;
    check->is_page_skipped = page.n > 0 && !sw_str_is(sw_json_text(proof, "version"), sw_version);
    check_steps(check, proof, row);
    check_row(check, proof, row);
    check_rules(check, proof);
    if (page.n > 0 && !check->is_page_skipped)
        check_page(check, proof, page);
    return SW_OK;
}
