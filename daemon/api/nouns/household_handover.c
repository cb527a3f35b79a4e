/* household_handover.c - `household hand-over`, and the file that it exports. */
#include "engine/notify/notify.h"
#include "engine/state/payers.h"
#include "event.h"
#include "view/facts.h"
#include "workbench.h"
#include <shouwang/model/cloudevent.h>
#include <shouwang/model/handover.h>
#include <shouwang/model/members.h>
#include <stdlib.h>

struct file {
    struct sw_engine *e;
    uint32_t household;
    struct sw_jw w;
};

/* ---- values ------------------------------------------------------------------------------- */

static void put_key(struct file *f, const char *name, uint64_t key)
{
    char letters[SW_MATCH_SIZE];

    sw_match_id_format(key, letters);
    sw_jw_member(&f->w, name, sw_str(letters));
}

static void put_person_key(struct file *f, const char *name, uint32_t person)
{
    char letters[SW_MATCH_SIZE];

    sw_jw_member(&f->w, name, sw_member_key(&f->e->registry, person, letters));
}

static void put_time(struct file *f, const char *name, sw_time at)
{
    char text[SW_RFC3339_SIZE];

    sw_rfc3339_format(at, sw_zone_offset(f->e->rules->schema->zone, at), text);
    sw_jw_member(&f->w, name, sw_str(text));
}

/* Checks whether a field stays behind. Those are references into the register, the old address, and
 * the remarks in events. */
static bool is_local(const struct sw_stream *st, const struct sw_field *field)
{
    return field->type == SW_FPERSON || field->type == SW_FAREA ||
           (field->type == SW_FSTRING &&
            (st->facts ? field->personal == SW_PERSONAL_TEXT || sw_str_is(field->name, "village") ||
                             sw_str_is(field->name, "township")
                       : field->optional));
}

static void put_values(struct file *f, const struct sw_stream *st, const struct sw_value *values)
{
    for (uint32_t i = 0; st != NULL && i < st->n_fields; i++) {
        const struct sw_field *field = &st->fields[i];
        const struct sw_value v = values[i];

        /* A measure that cases.yaml does not list was recorded without its kind. */
        if (v.kind == SW_KUNKNOWN && field->type == SW_FENUM && !st->facts && !field->optional)
            sw_jw_member(&f->w, field->name.p, SW_STR("other"));
        if (v.kind != SW_KUNKNOWN && !is_local(st, field))
            sw_cloudevent_field(&f->w, &f->e->registry, field, &v);
    }
}

/* ---- members ------------------------------------------------------------------------------ */

/* Checks whether a record reports this very move, which must not end the person in the other
 * county. */
static bool reports_move(const struct file *f, const struct sw_record *record)
{
    const uint32_t ended = f->e->registry.household[f->household].standing.ended_at;
    const sw_day day = ended != 0 ? sw_stamp_day(ended) : f->e->today;
    uint32_t i = 0;
    const struct sw_field *why = sw_stream_field(record->stream, SW_STR("why"), &i);

    return record->stream->leaves && why != NULL && record->value[i].kind == SW_KENUM &&
           sw_str_is(why->of->items[record->value[i].i].name, "moved") &&
           sw_local_day(f->e, record->at) >= day - f->e->rules->schema->move_days;
}

static bool is_moving(const struct file *f, uint32_t person)
{
    const struct sw_person *p = &f->e->registry.person[person];
    const struct sw_history *h = &f->e->registry.household[f->household].history;
    struct sw_record record;

    for (uint32_t at = 0;
         p->left_at != 0 && sw_record_next(h, f->e->rules->schema, &at, &record);) {
        if (record.person == person && !record.is_reversed && reports_move(f, &record))
            return true;
    }
    return sw_person_is_member(p);
}

static void put_person(struct file *f, uint32_t person)
{
    const struct sw_registry *r = &f->e->registry;
    const struct sw_person *p = &r->person[person];
    const bool is_former = !is_moving(f, person);
    struct sw_facts facts;

    sw_facts_of_person(f->e, person, &facts);
    sw_jw_object(&f->w);
    put_person_key(f, "id", person);
    sw_jw_flag(&f->w, "former", is_former);
    sw_jw_map(&f->w, "data");
    if (p->shown != SW_NONE && sw_fact_named(&facts, "name").field == NULL)
        sw_jw_member(&f->w, "name", sw_registry_text(r, p->shown));
    if (p->idno != SW_NONE)
        sw_jw_member(&f->w, "idno", sw_intern_text(&r->idno, p->idno));
    sw_jw_flag(&f->w, "ended", is_former && p->standing.ended != SW_END_NONE);
    put_values(f, facts.stream, facts.value);
    sw_jw_end(&f->w);
    sw_jw_end(&f->w);
}

/* Writes the head, the other members, and then the former ones whose events still count. */
static void put_members(struct file *f)
{
    enum { HEAD, MEMBER, FORMER };
    const struct sw_registry *r = &f->e->registry;
    const struct sw_household *h = &r->household[f->household];
    const struct sw_str head = sw_head_pseudonym(f->e, f->household);

    for (int rank = HEAD; rank <= FORMER; rank++) {
        for (uint32_t p = h->first_person; p != SW_NONE; p = r->person[p].next_in_household) {
            const bool is_head = sw_str_eq(sw_registry_text(r, r->person[p].shown), head);

            if (is_moving(f, p)
                    ? rank == (is_head ? HEAD : MEMBER)
                    : rank == FORMER && sw_history_count(&h->history, f->e->rules->schema, p) > 0)
                put_person(f, p);
        }
    }
}

/* Writes the household's facts, with a size that includes everybody who moves. */
static void put_household(struct file *f)
{
    const struct sw_registry *r = &f->e->registry;
    struct sw_facts facts;
    int64_t moving = 0;
    uint32_t i;

    for (uint32_t p = r->household[f->household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household)
        moving += is_moving(f, p);
    sw_facts_of_household(f->e, f->household, &facts);
    if (sw_stream_field(facts.stream, SW_STR("members_n"), &i) != NULL &&
        facts.value[i].kind == SW_KINT && facts.value[i].i < moving)
        facts.value[i].i = moving;
    put_values(f, facts.stream, facts.value);
}

/* ---- events ------------------------------------------------------------------------------- */

static void put_event(struct file *f, const struct sw_record *record)
{
    sw_jw_object(&f->w);
    put_key(f, "id", record->key);
    sw_jw_member(&f->w, "type", record->stream->name);
    put_time(f, "time", record->at);
    if (record->stated != 0)
        put_time(f, "recordedtime", record->stated);
    if (record->person != SW_NONE)
        put_person_key(f, "member", record->person);
    sw_jw_flag(&f->w, "reversed", record->is_reversed);
    if (!record->is_reversed) {
        sw_jw_map(&f->w, "data");
        put_values(f, record->stream, record->value);
        sw_jw_end(&f->w);
    }
    sw_jw_end(&f->w);
}

struct position {
    sw_day day;
    uint32_t offset;
};

static int newest_first(const void *a, const void *b)
{
    const struct position *x = a, *y = b;

    return x->day != y->day ? y->day - x->day : (int)y->offset - (int)x->offset;
}

/* Writes the newest event first, so that the other county has a refund or a repair before the event
 * that it settles. */
static void put_events(struct file *f)
{
    const struct sw_history *h = &f->e->registry.household[f->household].history;
    const struct sw_schema *schema = f->e->rules->schema;
    SW_ROWS(struct position) all = {0};
    struct sw_record record;

    for (uint32_t from = 0, at = 0; sw_record_next(h, schema, &at, &record); from = at) {
        const sw_day day = sw_zone_day(schema->zone, record.at);
        const int32_t retention = record.stream->retention;

        /* Referrals and payers' lists belong to this county's offices. The other county must not
         * wait for their answer, nor count on their payments. */
        if (!record.stream->facts && !reports_move(f, &record) &&
            record.stream->id != f->e->rules->referral &&
            !sw_is_payers_list(f->e->rules, record.stream) &&
            (retention == 0 || day > f->e->today - retention))
            *SW_ADD(all) = (struct position){day, from};
    }
    if (all.n > 0)
        qsort(all.at, all.n, sizeof(*all.at), newest_first);
    for (uint32_t i = 0; i < all.n && sw_record_next(h, schema, &all.at[i].offset, &record); i++)
        put_event(f, &record);
    free(all.at);
}

/* ---- the command -------------------------------------------------------------------------- */

static enum sw_status put_file(struct sw_call *call)
{
    const struct sw_registry *r = sw_call_registry(call);
    struct sw_buf text = {0};
    struct file f = {sw_call_result(call)->engine,
                     sw_registry_household(r, sw_arg(call, "household")),
                     {.out = &text}};

    if (f.household == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("%s: no such household"),
                            sw_arg(call, "household").p);
    sw_jw_object(&f.w);
    sw_jw_member_int(&f.w, SW_HANDOVER_FILE, 1);
    sw_jw_member(&f.w, "from", sw_area_name(r, sw_area_county(r, r->household[f.household].area)));
    put_time(&f, "time", f.e->now);
    put_key(&f, "id", sw_family_key(r, f.household));
    sw_jw_map(&f.w, "data");
    put_household(&f);
    sw_jw_end(&f.w);
    sw_jw_list(&f.w, "members");
    put_members(&f);
    sw_jw_end(&f.w);
    sw_jw_list(&f.w, "events");
    put_events(&f);
    sw_jw_end(&f.w);
    sw_jw_end(&f.w);
    fprintf(call->text, "%s\n", text.p);
    sw_buf_free(&text);
    return SW_STATUS_OK;
}

enum sw_status sw_household_hand_over(struct sw_call *call)
{
    const struct sw_registry *r = sw_call_registry(call);
    const uint32_t h = sw_registry_household(r, sw_arg(call, "household"));
    /* Use the household's own id, because a retraction can release its national number. */
    const struct sw_str id =
        h == SW_NONE ? sw_arg(call, "household") : sw_intern_text(&r->household_id, h);

    if (!sw_call_may(call, SW_PERMISSION_DETAILS, "household", id))
        return sw_fail_without_details(call);
    sw_call_submit(call, SW_HANDOVER, sw_call_subject(call, "household", id),
                   SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", sw_arg(call, "to")}));
    sw_call_then(call, put_file);
    return SW_STATUS_OK;
}
