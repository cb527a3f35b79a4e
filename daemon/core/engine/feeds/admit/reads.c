/* reads.c - what only a subscription's read can show, since it has the whole table: that a row is
 * gone, or has got another key. */
#include "core/engine/feeds/admit/admit.h"
#include "core/model/register/references.h"
#include <shouwang/model/replace.h>
#include <stdlib.h>

static bool has(const struct sw_intern *set, uint64_t number)
{
    return sw_intern_find(set, BYTES_OF(number)) != SW_NONE;
}

void sw_table_match_free(struct sw_table_match *table)
{
    sw_intern_free(&table->listed);
    sw_intern_free(&table->repeated);
    sw_intern_free(&table->renumbered);
    sw_intern_free(&table->names);
}

void sw_table_note_row(const struct row *r, const struct sw_row_draft *d)
{
    const uint64_t id = d->version.is_refund ? d->id : d->key;
    const uint32_t source = d->equal == SW_NONE ? 0 : sw_version_sender(r->e, d->equal).source;

    if (r->table != nullptr && d->batch.by.route == SW_BY_READ)
        sw_intern_add(&r->table->listed, BYTES_OF(id));
    if (r->table != nullptr && source != 0)
        sw_intern_add(&r->table->repeated, BYTES_OF(source));
}

/* ---- absent rows -------------------------------------------------------------------------- */

uint32_t sw_version_count(const struct sw_engine *e)
{
    return e->feeds->rows.versions.n;
}

/* Checks whether a version stands, and this subscription is the last database to have stated it. */
static bool is_subscribed(const struct sw_engine *e, uint32_t subscription, uint32_t version)
{
    const struct sw_row_version *v = sw_version_at(e, version);

    if (!v->is_chosen || v->is_void || !v->is_of_database)
        return false;
    EACH_STATEMENT(s, e, version) {
        const struct sw_row_sender by = sw_statement_batch(e, s).by;

        if (sw_is_of_database(&by))
            return by.source == subscription;
    }
    return false;
}

static uint64_t id_in_read(const struct sw_engine *e, uint32_t version)
{
    return sw_version_at(e, version)->is_refund ? sw_version_extra(e, version).id
                                                : sw_version_key(e, sw_version_first(e, version));
}

bool sw_subscribed_row_at(const struct sw_engine *e, uint32_t subscription, uint32_t i,
                          struct sw_subscribed_row *out)
{
    if (!is_subscribed(e, subscription, i) || sw_is_stranger(sw_version_at(e, i)->owner))
        return false;
    *out = (struct sw_subscribed_row){id_in_read(e, i), sw_version_key(e, i),
                                      sw_version_at(e, i)->day};
    return true;
}

struct sw_str sw_row_absence(const struct sw_engine *e, struct sw_str source, struct sw_str id,
                             uint64_t version, struct sw_arena *arena)
{
    const uint32_t i = sw_version_index(e, version);
    const struct row r = {.e = e, .arena = arena, .env.source = source};
    struct sw_str event =
        i == SW_NONE || !sw_version_at(e, i)->is_chosen ? SW_STR("") : sw_row_void_of(&r, i, true);

    return sw_str_drop_end(&event, "}")
               ? sw_arena_printf(arena, "%.*s,\"" SW_SUBSCRIPTION "\":\"%.*s\"}", SW_STR_ARG(event),
                                 SW_STR_ARG(id))
               : event;
}

/* ---- new keys ----------------------------------------------------------------------------- */

/* Checks whether a statement about a version's key waits for the end of its table. */
static bool is_ending(const struct sw_engine *e, uint32_t version)
{
    EACH_IN_RING(i, e, version) {
        if (sw_version_at(e, i)->is_deferred)
            return true;
    }
    return false;
}

uint32_t sw_read_find_renumbered(const struct row *r, const struct sw_row_draft *d)
{
    const struct sw_engine *e = r->e;
    const struct sw_row_statement own = sw_statement_of_draft(e, d);
    enum sw_likeness closest = SW_UNLIKE;
    uint32_t found = SW_NONE;
    int64_t distance = 0;

    if (r->table == nullptr || own.by.route != SW_BY_READ || own.is_void || d->equal != SW_NONE)
        return SW_NONE;
    EACH_OF_OWNER(i, e, d->version.owner) {
        const struct sw_row_version *v = sw_version_at(e, i);
        struct sw_row_statement old;
        enum sw_likeness likeness;

        if (v->day < own.day)
            break;
        if (v->day != own.day || v->type != d->version.type || is_ending(e, i) ||
            has(&r->table->listed, id_in_read(e, i)) || !is_subscribed(e, own.by.source, i) ||
            sw_version_first(e, i) == own.key)
            continue;
        old = sw_statement_get(e, i, v->newest);
        likeness = sw_likeness_of(&own, &old);
        if ((likeness != SW_SAME_AMOUNT && !own.is_keyless) || likeness > closest ||
            (likeness == closest && llabs(own.fen - old.fen) >= distance))
            continue;
        closest = likeness;
        distance = llabs(own.fen - old.fen);
        found = i;
    }
    if (found != SW_NONE && closest > r->table->round)
        sw_row_remark(r, SW_REMARK_POSTPONED);
    return found;
}

/* ---- changes ------------------------------------------------------------------------------ */

enum sw_row_impact sw_row_impact_of(const struct sw_engine *e, struct sw_table_match *table,
                                    struct sw_str event, sw_time now, struct sw_arena *arena)
{
    struct row r = {.e = e, .arena = arena, .now = now, .table = table};
    struct sw_row_draft d;

    if (!sw_registry_resolve_text(&e->registry, arena, e->rules->schema, &event) ||
        !sw_str_has(event, "\"" SW_TABLE_SOURCE) || !sw_row_replace(&r, event) ||
        sw_json_is_true(r.env.whole, SW_ENDS_ENTRY))
        return SW_IMPACT_NONE;
    if (!sw_is_statement(&r.env))
        return sw_list_is_changed_by(&r) ? SW_IMPACT_CHANGE : SW_IMPACT_NONE;
    d = sw_draft_read(e, &r.env, &r.ev, now);
    sw_table_note_row(&r, &d);
    if (d.version.is_refund || (d.equal != SW_NONE && sw_version_at(e, d.equal)->is_chosen))
        return SW_IMPACT_NONE;
    EACH_IN_RING(i, e, d.ring) {
        if (sw_version_at(e, i)->counts)
            return d.version.is_void ? SW_IMPACT_REVERSAL : SW_IMPACT_CHANGE;
    }
    return sw_list_is_changed_by(&r) ? SW_IMPACT_CHANGE : SW_IMPACT_NONE;
}
