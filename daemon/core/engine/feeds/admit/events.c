/* events.c - rewrites a row's event, and writes the further events that it may need. */
#include "core/engine/feeds/admit/admit.h"
#include "core/model/events/cloudevent.h"
#include <shouwang/base/pseudonym.h>

bool sw_row_read_event(struct row *r)
{
    struct sw_err err;

    return sw_event_read(r->arena, r->e->rules->schema, &r->e->registry, &r->env, r->now, &r->ev,
                         &err) == SW_ACCEPTED ||
           r->ev.missing.n > 0;
}

bool sw_row_replace(struct row *r, struct sw_str text)
{
    struct row changed = *r;
    struct sw_err err;

    changed.text = text;
    if (sw_envelope_read(r->arena, text, &changed.env, &err) != SW_ACCEPTED ||
        !sw_row_read_event(&changed))
        return false;
    *r = changed;
    return true;
}

void sw_row_set(struct row *r, const char *attribute, struct sw_str json)
{
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};

    if (json.n == 0 && sw_json_get(r->env.whole, attribute) == nullptr)
        return;
    sw_jw_object(&w);
    for (const struct sw_json *m = r->env.whole->first; m != nullptr; m = m->next) {
        if (sw_str_is(m->key, attribute))
            continue;
        sw_jw_key_str(&w, m->key);
        sw_jw_value(&w, m);
    }
    if (json.n > 0) {
        sw_jw_key(&w, attribute);
        sw_jw_raw(&w, json);
    }
    sw_jw_end(&w);
    (void)sw_row_replace(r, sw_buf_move(&text, r->arena));
}

void sw_row_set_text(struct row *r, const char *attribute, struct sw_str text)
{
    if (!sw_str_eq(sw_json_text(r->env.whole, attribute), text))
        sw_row_set(r, attribute,
                   text.n == 0 ? text : sw_arena_printf(r->arena, "\"%.*s\"", SW_STR_ARG(text)));
}

struct sw_str sw_row_id_of(const struct row *r, uint64_t key)
{
    struct sw_buf id = {};

    sw_event_keyed_id(&r->e->registry, r->env.source, key, &id);
    return sw_buf_move(&id, r->arena);
}

void sw_row_log(struct row *r, struct sw_str event)
{
    SW_ASSERT(r->result.n < SW_COUNTOF(r->result.event));
    if (event.n > 0)
        r->result.event[r->result.n++] = event;
}

void sw_row_remark(const struct row *r, enum sw_row_remark what)
{
    if (r->table != nullptr)
        r->table->remark = what;
}

static void copy_attributes(struct sw_jw *w, const struct sw_envelope *from,
                            const char *const *names, size_t n)
{
    for (size_t i = 0; from->whole != nullptr && i < n; i++) {
        const struct sw_json *value = sw_json_get(from->whole, names[i]);

        if (value == nullptr)
            continue;
        sw_jw_key(w, names[i]);
        sw_jw_value(w, value);
    }
}

void sw_row_put_sender(const struct sw_envelope *env, struct sw_jw *w)
{
    static const char *const names[] = {
        SW_SUBSCRIPTION, SW_IMPORT_ID,    SW_AUTHOR,      SW_TABLE_TIME,  SW_ROW_BATCH,
        SW_ROW_POSITION, SW_ROW_SEQUENCE, SW_ROW_COUNTER, SW_ROW_COUNTED, SW_ROW_ARRIVED};

    copy_attributes(w, env, names, SW_COUNTOF(names));
}

void sw_row_begin_like_pending(const struct row *r, uint64_t key, const struct sw_pending_event *p,
                               struct sw_jw *w)
{
    static const char *const names[] = {SW_NAME_KEY, "personbirth", "personarea", SW_BY_NUMBER};
    struct sw_envelope old;
    struct sw_err err;

    (void)sw_envelope_read(r->arena, (struct sw_str){p->body, p->n}, &old, &err);
    sw_cloudevent_begin(w, sw_row_id_of(r, key), r->env.source, old.type, old.subject);
    copy_attributes(w, &old, names, SW_COUNTOF(names));
}

struct sw_str sw_row_subject_of(const struct row *r, uint32_t owner)
{
    const struct sw_registry *reg = &r->e->registry;
    const uint32_t i = sw_owner_now(r->e, owner) & SW_OWNER_INDEX;

    switch (owner >> OWNER_SHIFT) {
    case OWNER_PERSON:
        return sw_arena_printf(r->arena, "person/%.*s",
                               SW_STR_ARG(sw_intern_text(&reg->person_id, i)));
    case OWNER_AREA:
        return sw_arena_printf(r->arena, "area/%.*s", SW_STR_ARG(sw_area_code(reg, i)));
    default:
        return sw_arena_printf(r->arena, "household/%.*s", SW_STR_ARG(sw_household_id(r->e, i)));
    }
}

bool sw_row_begin_about(const struct row *r, uint64_t key, uint32_t version, struct sw_jw *w)
{
    const struct sw_engine *e = r->e;
    const struct sw_row_version *v = sw_version_at(e, version);
    const struct sw_stream *st = sw_version_stream(e, version);
    const struct sw_pending_event *p =
        sw_is_stranger(v->owner) ? sw_pending_with_key(e, sw_version_key(e, version)) : nullptr;
    const sw_time at = sw_local_midnight(e, v->day) + 2 * SW_SECOND * v->moment;

    if (st == nullptr || (sw_is_stranger(v->owner) && p == nullptr))
        return false;
    if (p != nullptr)
        sw_row_begin_like_pending(r, key, p, w);
    else
        sw_cloudevent_begin(w, sw_row_id_of(r, key), r->env.source, st->name,
                            sw_row_subject_of(r, v->owner));
    sw_cloudevent_time(w, "time", at, sw_zone_offset(e->rules->schema->zone, at));
    return true;
}

struct sw_str sw_row_void_of(const struct row *r, uint32_t version, bool is_linked)
{
    const struct sw_engine *e = r->e;
    const bool is_refund = sw_version_at(e, version)->is_refund;
    const struct sw_version_extra refund = sw_version_extra(e, version);
    const uint64_t key = sw_version_key(e, sw_version_first(e, version));
    const uint64_t named = refund.other == SW_NONE ? refund.id : sw_version_key(e, refund.other);
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};

    if (!sw_row_begin_about(r, is_refund ? refund.id : ~key & SW_KEY_MASK, version, &w))
        return SW_STR("");
    sw_jw_member(&w, SW_ROW_STATES, sw_str(is_refund ? SW_STATES_REFUND : SW_STATES_RECORD));
    sw_jw_flag(&w, SW_ROW_VOID, true);
    sw_jw_flag(&w, SW_ROW_LINKED, is_linked);
    sw_jw_member(&w, "reverses", sw_row_id_of(r, is_refund ? named : key));
    if (is_refund)
        sw_jw_member(&w, SW_ROW_KEY, sw_row_id_of(r, key));
    sw_row_put_sender(&r->env, &w);
    sw_cloudevent_end(&w);
    return sw_buf_move(&text, r->arena);
}

struct sw_str sw_batch_end(enum sw_batch_kind which, struct sw_str import, struct sw_arena *arena)
{
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};

    sw_cloudevent_begin(&w, SW_STR("end"), SW_STR("shouwang"), SW_STR(SW_ROW_CHANGED),
                        SW_STR("feed/any"));
    sw_jw_member(&w, SW_ROW_STATES, sw_str(SW_STATES_BATCH_END));
    if (which == SW_MESSAGE_BATCH)
        sw_jw_member(&w, SW_ROW_BATCH, sw_str(SW_BATCH_MESSAGE));
    if (import.n > 0)
        sw_jw_member(&w, SW_IMPORT_ID, import);
    sw_cloudevent_end(&w);
    return sw_buf_move(&text, arena);
}
