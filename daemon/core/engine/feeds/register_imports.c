/* register_imports.c - remembers what the rows of a register or staff table did, and undoes it when
 * the table is retracted. imports.c keeps the list of files.
 *
 * A row states only what differs from earlier tables, so a later table relies on the earlier rows
 * about its entries. Those rows pass to it when their own table is retracted, and are undone when
 * the last table that lists the entry is. */
#include "core/engine/cases/changes/changes.h"
#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/model/register/retraction.h"
#include "core/model/register/staff.h"

/* ---- recording ---------------------------------------------------------------------------- */

void sw_register_import_record(struct sw_engine *e, const struct sw_envelope *env,
                               const struct sw_row_undo *undo)
{
    struct sw_imports *m = &e->feeds->imports;
    uint32_t file = sw_import_count(e, env);

    if (file == SW_NONE)
        return;
    m->file.at[file].type = sw_intern_add(&e->registry.texts, SW_STR("registry"));
    if (undo == NULL) {
        m->file.at[file].permanent++;
        return;
    }
    m->file.at[file].entities |= (uint8_t)(1U << undo->entity);
    *SW_ADD(m->entry) = (struct sw_import_entry){.key = undo->key,
                                                 .entry = undo->entry,
                                                 .file = (uint16_t)file,
                                                 .entity = (uint8_t)undo->entity,
                                                 .what = undo->is_added    ? ENTRY_ADDED
                                                         : undo->has_state ? ENTRY_CHANGED
                                                                           : ENTRY_GOT_FACTS};
    if (!undo->is_added)
        sw_hold_add(m, file, sw_entry_hold_key(e, undo->entity, undo->entry), undo->repeated);
    if (undo->has_state)
        *SW_ADD(m->change) = (struct sw_entry_change){undo->before, undo->after};
}

bool sw_import_is_staff_list(const struct sw_engine *e, const struct sw_import *f)
{
    const struct sw_imports *m = &e->feeds->imports;
    const unsigned int staff = f->entities & SW_STAFF_ENTITIES;

    if (staff != (1U << SW_ESHIFT | 1U << SW_ECADRE))
        return (staff & ~(1U << SW_ESHIFT)) != 0;
    for (uint32_t i = 0; i < m->entry.n; i++) {
        const struct sw_import_entry *entry = &m->entry.at[i];

        if (&m->file.at[entry->file] == f && entry->entity == SW_ECADRE &&
            entry->what != ENTRY_ADDED)
            return true;
    }
    return false;
}

void sw_register_imports_delete(struct sw_imports *m, uint32_t from, uint32_t to, uint32_t shift)
{
    uint32_t entries = 0;
    uint32_t changes = 0;

    for (uint32_t i = 0, change = 0; i < m->entry.n; i++) {
        struct sw_import_entry entry = m->entry.at[i];
        bool has_change = entry.what == ENTRY_CHANGED;

        change += has_change;
        if (entry.file >= from && entry.file < to)
            continue;
        entry.file -= (uint16_t)shift;
        m->entry.at[entries++] = entry;
        if (has_change)
            m->change.at[changes++] = m->change.at[change - 1];
    }
    m->entry.n = entries;
    m->change.n = changes;
}

/* ---- retracting --------------------------------------------------------------------------- */

static void follow_household(struct sw_engine *e, uint32_t household, sw_time imported)
{
    if (household == SW_NONE)
        return;
    sw_retraction_reach(e, household);
    sw_follow_undone_members(e, household, imported);
    sw_check_missed(e, household, true);
    sw_due_today(e, household, REMOVAL_RETRACTED);
}

/* Follows what the running retraction has changed in the register. */
static void follow(struct sw_engine *e, const struct sw_changed *changed,
                   const struct sw_old_values *old)
{
    const struct sw_imports *m = &e->feeds->imports;

    sw_retraction_audit(e, changed->household, old);
    sw_follow_moves(e, changed);
    follow_household(e, changed->left, m->file.at[m->retraction.file].at);
    follow_household(e, changed->household, m->file.at[m->retraction.file].at);
}

static void hand_over(struct sw_engine *e, struct sw_import_entry *entry, struct sw_holders later)
{
    struct sw_imports *m = &e->feeds->imports;
    const struct sw_row_undo row = {.entity = entry->entity,
                                    .entry = entry->entry,
                                    .key = entry->key,
                                    .is_added = entry->what == ENTRY_ADDED};
    const struct sw_old_values old = sw_old_values_of(e, row.entity, row.entry);
    struct sw_buf repeated = {0};
    struct sw_changed changed;

    for (uint32_t i = later.from; i < later.to; i++)
        sw_buf_str(&repeated, sw_intern_text(&m->held_facts, m->hold.at[i].facts));
    if (sw_row_keep(&e->registry, e->rules->schema, &row, sw_buf_view(&repeated),
                    m->file.at[entry->file].retracted, &changed))
        follow(e, &changed, &old);
    sw_buf_free(&repeated);
    entry->file = m->hold.at[later.from].file;
    m->file.at[entry->file].entities |= (uint8_t)(1U << entry->entity);
    sw_retraction_keep(e, entry->file,
                       row.entity == SW_EHOUSEHOLD ? row.entry
                       : row.entity == SW_EPERSON  ? e->registry.person[row.entry].household
                                                   : SW_NONE);
}

void sw_register_import_hand_over(struct sw_engine *e)
{
    struct sw_imports *m = &e->feeds->imports;

    for (uint32_t i = 0; i < m->entry.n; i++) {
        struct sw_import_entry *entry = &m->entry.at[i];
        struct sw_holders later;

        if (entry->file != m->retraction.file)
            continue;
        later =
            sw_holders_of(m, sw_entry_hold_key(e, entry->entity, entry->entry), entry->file + 1U);
        if (later.from < later.to)
            hand_over(e, entry, later);
    }
}

/* Undoes a row that added an area or gave the county a code. The area waits for sw_places_prune().
 */
static void give_up_place(struct sw_engine *e, uint32_t entry)
{
    if (e->registry.area[entry].is == entry)
        *SW_ADD(e->feeds->imports.place) = entry;
    else
        sw_area_remove(&e->registry, entry);
}

void sw_places_prune(struct sw_engine *e)
{
    struct sw_imports *m = &e->feeds->imports;
    uint32_t before;

    /* Removing an area may leave the one around it unused. */
    do {
        before = m->place.n;
        m->place.n = 0;
        for (uint32_t i = 0; i < before; i++) {
            const uint32_t area = m->place.at[i];

            if (sw_area_is_used(&e->registry, e->rules->schema, area) ||
                sw_heir_of(m, sw_entry_hold_key(e, SW_EAREA, area)) != SW_NONE)
                m->place.at[m->place.n++] = area;
            else
                sw_area_remove(&e->registry, area);
        }
    } while (m->place.n < before);
}

static void undo(struct sw_engine *e, const struct sw_import_entry *entry,
                 const struct sw_entry_change *change)
{
    struct sw_row_undo row = {.entity = entry->entity,
                              .entry = entry->entry,
                              .key = entry->key,
                              .is_added = entry->what == ENTRY_ADDED,
                              .has_state = change != NULL};
    const struct sw_imports *m = &e->feeds->imports;
    const uint32_t phone = row.entity == SW_ECADRE ? e->registry.cadre[row.entry].phone : SW_NONE;
    const struct sw_old_values old = sw_old_values_of(e, row.entity, row.entry);
    struct sw_changed changed;

    if (change != NULL) {
        row.before = change->before;
        row.after = change->after;
    }
    sw_row_undo(&e->registry, e->rules->schema, &row, m->file.at[entry->file].retracted, &changed);
    if (phone != SW_NONE)
        sw_notify_new_phone(e, row.entry, phone);
    if (row.entity == SW_EAREA && row.is_added && m->retraction.has_places != 0)
        give_up_place(e, row.entry);
    follow(e, &changed, &old);
}

bool sw_register_import_undo(struct sw_engine *e, uint32_t most)
{
    struct sw_imports *m = &e->feeds->imports;
    struct sw_retraction *r = &m->retraction;

    if (m->file.at[r->file].entities == 0)
        return true;
    for (; r->entries > 0; r->entries--) {
        const struct sw_import_entry *entry = &m->entry.at[r->entries - 1];
        bool has_change = entry->what == ENTRY_CHANGED;

        if (entry->file == r->file && most-- == 0)
            return false;
        r->changes -= has_change;
        if (entry->file == r->file)
            undo(e, entry, has_change ? &m->change.at[r->changes] : NULL);
    }
    sw_rows_undone(&e->registry);
    for (uint32_t area = 0; area < sw_area_count(e); area++)
        sw_around_due(e, area, NULL, REMOVAL_NONE);
    sw_people_follow(e, &(struct sw_changed){.people = true});
    sw_owners_mark_changed(e);
    sw_phones_prune(e);
    return true;
}

uint32_t sw_household_after_merges(const struct sw_registry *r, uint32_t household)
{
    return r->household[household].merged_into == SW_NONE
               ? household
               : sw_registry_household(r, sw_intern_text(&r->household_id, household));
}
