/* resource.c - an upload as the API shows it, and the list of uploads and imports. */
#include "core/engine/feeds/feeds.h"
#include "office/feeds/feeds_internal.h"
#include "office/feeds/uploads/preview/findings.h"
#include "office/messages/messages.h"
#include "uploads.h"
#include <stdlib.h>

const struct sw_result_type sw_upload_state_type = {
    "UploadState", SW_CHOICES(SW_CHOICE("receiving", "上传中"), SW_CHOICE("queued", "排队中"),
                              SW_CHOICE("reading", "读取中"), SW_CHOICE("ready", "待确认"),
                              SW_CHOICE("applying", "导入中"), SW_CHOICE("done", "已导入"),
                              SW_CHOICE("failed", "未导入"), SW_CHOICE("cancelled", "已取消"))};

#define COUNT(outcome) job->count[SW_OUTCOME_##outcome]

#define PROGRESS(FIELD, FIELD_IF)                                                                  \
    FIELD("at", INSTANT, job->created, "时间", "TIME")                                             \
    FIELD("name", TEXT, job->name, "文件", "FILE")                                                 \
    FIELD_IF(job->sender.n > 0, "by", ACCOUNT, job->sender, "报送方", "BY")                        \
    FIELD_IF(sw_json_text(summary, "layout").n > 0, "layout", TEXT,                                \
             sw_json_text(summary, "layout"), "表格格式", "LAYOUT", .is_wide = true)               \
    FIELD("state", CHOICE(sw_upload_state_type), (size_t)job->state, "状态", "STATE")              \
    FIELD("is_confirmed", BOOLEAN, job->is_confirmed != 0, NULL)                                   \
    FIELD("row_count", INTEGER, job->rows, "行数", "ROWS")                                         \
    FIELD("stored_count", INTEGER, COUNT(STORED) + COUNT(PENDING), "存入", "STORED")               \
    FIELD("repeated_count", INTEGER, COUNT(REPEATED), "重复", "REPEATED")                          \
    FIELD("refused_count", INTEGER, COUNT(REFUSED), "拒收", "REFUSED")                             \
    FIELD_IF(import[0] != '\0', "import", TEXT, sw_str(import), "导入编号", "IMPORT")              \
    FIELD_IF(job->error.n > 0, "error", TEXT, job->error, "原因", "ERROR", .is_rare = true)

/* ---- one upload --------------------------------------------------------------------------- */

#define REFUSAL(FIELD, FIELD_IF)                                                                   \
    FIELD_IF(sw_json_get(r, "sheet") != NULL, "sheet", TEXT, sw_json_text(r, "sheet"), "工作表",   \
             "SHEET", .is_rare = true)                                                             \
    FIELD("line", INTEGER, sw_json_int(r, "line"), "行", "LINE")                                   \
    FIELD_IF(has_reasons, "reason", TEXT, sw_json_text(r, "reason"), "原因", "REASON")

static const struct sw_result_type refusal_type = {"RefusedRow", SW_FIELDS(REFUSAL)};

static void put_refusals(const struct sw_result *out, const struct sw_json *rows, bool has_reasons)
{
    for (const struct sw_json *r = rows == NULL ? NULL : rows->first; r != NULL; r = r->next)
        SW_PUT_OBJECT(out, REFUSAL);
}

/* Writes each line of a text as an element of the open JSON array. */
static void put_lines(struct sw_jw *w, struct sw_str text)
{
    struct sw_str line;

    while (text.n > 0 && sw_str_split(&text, '\n', &line))
        sw_jw_str(w, line);
}

static void put_remarks(struct sw_jw *w, const struct sw_json *summary,
                        const struct sw_json *changes)
{
    put_lines(w, sw_json_text(summary, "remarks"));
    put_lines(w, sw_json_text(changes, "remarks"));
}

/* Copies the members from `m` on. Those about families are left out unless `has_examples`. */
static void put_members(struct sw_jw *w, const struct sw_json *m, bool has_examples)
{
    for (; m != NULL; m = m->next) {
        if (!has_examples &&
            (sw_str_is(m->key, "example_rows") || sw_str_is(m->key, "consequence_counts") ||
             sw_str_is(m->key, "first_events")))
            continue;
        sw_jw_key_str(w, m->key);
        sw_jw_value(w, m);
    }
}

/* Checks whether the upload has stored rows that can cause alerts, and parses its import id. */
static bool is_imported(const struct sw_upload_job *job, const char *import, uint64_t *id)
{
    return job->state == SW_UPLOAD_DONE && !job->is_retracted && !job->is_backfill &&
           !sw_upload_is_read(job) && COUNT(STORED) + COUNT(PENDING) > 0 &&
           sw_match_id_parse(sw_str(import), id);
}

#define UPLOAD(FIELD, FIELD_IF)                                                                    \
    FIELD("upload", INTEGER, job->id, "编号", "UPLOAD")                                            \
    PROGRESS(FIELD, FIELD_IF)                                                                      \
    FIELD("pending_count", INTEGER, COUNT(PENDING), "等候登记", "PENDING")                         \
    FIELD_IF(sw_upload_is_read(job), "unregistered_count", INTEGER, COUNT(UNREGISTERED),           \
             "不在名册", "UNREGISTERED", .is_rare = true)                                          \
    FIELD_IF(sw_upload_is_read(job), "retracted_count", INTEGER, job->retracted, "已撤回的行",     \
             "RETRACTED", .is_rare = true)                                                         \
    FIELD_IF(sw_upload_is_read(job), "missing_count", INTEGER, job->missing, "没读到的行",         \
             "MISSING", .is_rare = true)                                                           \
    FIELD_IF(job->outdated > 0, "outdated_count", INTEGER, job->outdated, "过时的行", "OUTDATED",  \
             "Rows that are left out, because a newer version is stored.")                         \
    FIELD_IF(job->similar > 0, "similar_count", INTEGER, job->similar, "可能重复的行", "SIMILAR",  \
             "Rows that count, but would replace a stored row with `corrects`.")                   \
    FIELD_IF(job->misnamed > 0, "misnamed_count", INTEGER, job->misnamed, "姓名和号码不是一个人",  \
             "MISNAMED",                                                                           \
             "Rows that wait in `match list`, because name and number are two people's.")          \
    FIELD_IF(job->corrects != 0, "is_correction", BOOLEAN, true, NULL)                             \
    FIELD("skipped_count", INTEGER, sw_json_int(summary, "skipped"), NULL)                         \
    FIELD("size_bytes", INTEGER, job->size, NULL)                                                  \
    FIELD("received_bytes", INTEGER, job->received, NULL)                                          \
    FIELD_IF(job->waiting.n > 0 && job->state < SW_UPLOAD_DONE, "waits_for", TEXT, job->waiting,   \
             "等待", "WAITS FOR")                                                                  \
    FIELD("is_register", BOOLEAN, sw_json_is_true(summary, "is_register"), NULL)                   \
    FIELD_IF(sw_json_is_true(summary, "is_bad_news"), "is_bad_news", BOOLEAN, true,                \
             .description = "The rows report trouble, so a refused one may be a lost alert.")      \
    FIELD_IF(doubts > 0, "doubt_count", INTEGER, doubts, "没读全", "DOUBTS",                       \
             "The tables that are not read, and the rows that count although a part is not. "      \
             "They are among `refusals`.")                                                         \
    FIELD_IF(doubts > 0, "doubts", LIST(TEXT), put_lines(out->w, sw_json_text(summary, "doubts")), \
             "没读的内容", "NOT READ")                                                             \
    FIELD_IF(doubts > 0, "can_be_matched", BOOLEAN, job->sample.n > 0,                             \
             .description = "`upload columns` shows the tables that are not read in full.")        \
    FIELD("is_unknown_table", BOOLEAN,                                                             \
          job->state == SW_UPLOAD_FAILED && doubts == 0 && job->sample.n > strlen("[]"), NULL)     \
    FIELD_IF(job->draft.n > 0 && detail >= SW_UPLOAD_REASONS, "draft", TEXT, job->draft,           \
             .description = "In a trial, a layout in YAML for what no layout takes.")              \
    FIELD("has_saved_layout", BOOLEAN, saved != NULL, NULL)                                        \
    FIELD("remarks", LIST(TEXT), put_remarks(out->w, summary, changes), "说明", "REMARKS")         \
    FIELD_IF(changes != NULL || preview != NULL, "register_version", INTEGER,                      \
             sw_upload_version(job), "预览版本", "VERSION", "The `version` for `upload confirm`.") \
    FIELD_IF(changes != NULL, "register_diff", OBJECT(sw_register_diff_type),                      \
             put_members(out->w, sw_json_first(changes, "register"), has_examples), NULL)          \
    FIELD_IF(preview != NULL, "preview", OBJECT(sw_upload_preview_type),                           \
             put_members(out->w, sw_json_first(preview, "counts"), has_examples),                  \
             .description = "What the import will do. A file that is confirmed in advance has "    \
                            "none, unless it changes the register.")                               \
    FIELD_IF(has_examples &&is_imported(job, import, &id), "notified",                             \
             OBJECT(sw_import_notifications_type),                                                 \
             sw_import_notifications_put(out, id, job->created, job->changed), "通知", "NOTIFIED") \
    FIELD_IF(has_examples, "example_lines", LIST(TEXT),                                            \
             put_lines(out->w, sw_json_text(changes, "examples")), NULL)                           \
    FIELD("refusals", LIST(OBJECT(refusal_type)),                                                  \
          put_refusals(out, refusals, detail >= SW_UPLOAD_REASONS), "拒收的行", "REFUSED ROWS")

const struct sw_result_type sw_upload_type = {"Upload", SW_FIELDS(UPLOAD)};

/* Parses a JSON text in the arena. Returns NULL if it is empty or malformed. */
static const struct sw_json *parse(struct sw_arena *arena, struct sw_str text)
{
    struct sw_json *root;

    return sw_json_parse(arena, sw_arena_str(arena, text), &root, NULL) == SW_OK ? root : NULL;
}

void sw_upload_put(const struct sw_result *out, const struct sw_uploads *all,
                   const struct sw_upload_job *job, enum sw_upload_detail detail,
                   struct sw_arena *arena)
{
    const struct sw_json *changes = parse(arena, job->changes);
    const struct sw_json *summary = parse(arena, job->summary);
    const struct sw_json *preview = parse(arena, job->preview);
    const struct sw_json *refusals = parse(arena, job->refusals);
    const struct sw_yaml *saved = sw_saved_layouts(all->service);
    const int64_t doubts = sw_json_int(summary, "doubt_count");
    const bool has_examples = detail == SW_UPLOAD_EXAMPLES;
    char import[SW_MATCH_SIZE];
    uint64_t id;

    sw_upload_import_id(all, job, import);
    while (saved != NULL && !sw_str_eq(saved->key, sw_json_text(summary, "layout")))
        saved = saved->next;
    SW_PUT_FIELDS(out, UPLOAD);
}

/* ---- the list ----------------------------------------------------------------------------- */

/* An import without an upload is older than the uploads that are kept, or was published as events.
 * It gets a made-up job with the id 0. */
struct entry {
    const struct sw_upload_job *job;
    const struct sw_import *imported; /* NULL if there is none, or another upload has it */
};

#define ENTRY(FIELD, FIELD_IF)                                                                     \
    FIELD_IF(job->id > 0, "upload", INTEGER, job->id, "编号", "UPLOAD")                            \
    PROGRESS(FIELD, FIELD_IF)                                                                      \
    FIELD_IF(sw_upload_waits(job), "is_waiting", BOOLEAN, true,                                    \
             .description = "A person has to confirm it, or to look into its failure.")            \
    FIELD_IF(job->state == SW_UPLOAD_DONE && job->has_file && !job->is_retracted, "is_list_part",  \
             BOOLEAN, sw_json_is_true(summary, "is_list"), NULL)                                   \
    FIELD_IF(t->imported != NULL, "imported", OBJECT(sw_import_type),                              \
             sw_import_put(&l->out, t->imported), "内容", "CONTENT")

static void put_entry(struct sw_listing *l, const void *item)
{
    const struct entry *t = item;
    const struct sw_upload_job *job = t->job;
    char import[SW_MATCH_SIZE];
    struct sw_json *summary;

    if (job->summary.n == 0 ||
        sw_json_parse(&l->out.engine->arena, job->summary, &summary, NULL) != SW_OK)
        summary = NULL;
    if (t->imported != NULL)
        sw_match_id_format(t->imported->id, import);
    else
        sw_upload_import_id(l->context, job, import);
    SW_PUT_FIELDS(&l->out, ENTRY);
}

/* Returns the index of the import that got an upload's rows, or SW_NONE. A file may have several
 * imports; this is the last that began before the upload ended. */
static uint32_t import_of(const struct sw_listing *l, const struct sw_upload_job *job)
{
    uint32_t found = SW_NONE;
    uint64_t id = job->import;
    char letters[SW_MATCH_SIZE];

    if (id == 0) {
        sw_upload_import_id(l->context, job, letters);
        if (!sw_match_id_parse(sw_str(letters), &id))
            return SW_NONE;
    }
    for (uint32_t i = 0; i < sw_n_imports(l->out.engine); i++) {
        const struct sw_import *f = sw_import_get(l->out.engine, i);

        if (f->id == id &&
            (found == SW_NONE || job->state < SW_UPLOAD_DONE || f->at <= job->changed))
            found = i;
    }
    return found;
}

/* Gives an upload its import, unless another upload has taken that. */
static void take_import(const struct sw_listing *l, struct entry *t, bool *is_taken)
{
    const uint32_t i = import_of(l, t->job);

    if (i == SW_NONE || is_taken[i])
        return;
    t->imported = sw_import_get(l->out.engine, i);
    is_taken[i] = true;
}

static bool has_stored(const struct sw_upload_job *job)
{
    return COUNT(STORED) + COUNT(PENDING) > 0 || (job->whole.n > 0 && job->state == SW_UPLOAD_DONE);
}

static void offer_import(struct sw_listing *l, const struct sw_import *f)
{
    struct sw_upload_job *job = SW_ARENA_NEW(&l->out.engine->arena, struct sw_upload_job);

    job->created = f->at;
    job->state = SW_UPLOAD_DONE;
    job->is_confirmed = true;
    job->rows = COUNT(STORED) = f->events;
    sw_listing_offer(l, &(struct entry){job, f});
}

static void each_entry(struct sw_listing *l)
{
    struct sw_engine *e = l->out.engine;
    const struct sw_uploads *all = l->context;
    bool *is_taken = SW_ARENA_ARRAY(&e->arena, bool, sw_n_imports(e) + 1);
    SW_ROWS(struct entry) entries = {0};

    for (const struct sw_upload_job *job = all == NULL ? NULL : all->first; job != NULL;
         job = job->next) {
        if (!job->is_trial) /* a trial concerns only the person who ran it */
            *SW_ADD(entries) = (struct entry){.job = job};
    }
    /* An import goes to the newest upload that stored some of its rows. If there is none, the file
     * only holds the rows of others, and its import goes to the upload that repeated them. */
    for (uint32_t i = entries.n; i-- > 0;) {
        if (has_stored(entries.at[i].job))
            take_import(l, &entries.at[i], is_taken);
    }
    for (uint32_t i = entries.n; i-- > 0;) {
        struct entry *t = &entries.at[i];

        if (!has_stored(t->job) && t->job->state == SW_UPLOAD_DONE)
            take_import(l, t, is_taken);
        sw_listing_offer(l, t);
    }
    free(entries.at);
    for (uint32_t i = 0; i < sw_n_imports(e); i++) {
        if (!is_taken[i])
            offer_import(l, sw_import_get(e, i));
    }
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    const struct entry *t = item;

    (void)l;
    return SW_SORT_KEY(-t->job->created, t->job->id > 0 ? -t->job->id : (int64_t)t->imported->id);
}

const struct sw_resource sw_upload_resource = {
    .type = &(const struct sw_result_type){"ListedUpload", SW_FIELDS(ENTRY)},
    .put = put_entry,
    .each = each_entry,
    .item_size = sizeof(struct entry),
    SW_ORDERS({"new", .key = newest_first}),
};
