/* forms.c - what all posted forms have in common: their ids, the rules of their fields, and the
 * way back for what was typed. See "Forms" in README.md. */
#include "api/faults.h"
#include "request_internal.h"

/* A longer form is not carried through a login, which has to read it without one. */
enum { CARRIED_BYTES = 4000 };

/* ---- ids ---------------------------------------------------------------------------------- */

/* Returns the id of a submission: phone.js's own, or else that of the form's page. The form of a
 * case adds what its page showed, because 4.0 pages, whose forms may still be stored, had no more
 * than the date as their id. */
static struct sw_str submission_id(struct sw_request *r)
{
    const struct sw_str entry = sw_field(r, "entry"), once = sw_field(r, "once"),
                        seen = sw_field(r, "seen");

    if (entry.n > 0)
        return entry;
    if (once.n == 0 && sw_str_starts(r->path, SW_STR("/c/")))
        return sw_arena_printf(&r->call->arena, "seen %s", seen.p);
    if (seen.n == 0)
        return once;
    return sw_arena_printf(&r->call->arena, "%s %s %s", once.p, seen.p, sw_field(r, "revision").p);
}

void sw_form_open(struct sw_request *r)
{
    r->call->idempotency_key = submission_id(r);
    r->unsent = r->form;
    if (sw_field(r, "entry").n == 0)
        r->pages->form_epoch++;
}

/* ---- rules -------------------------------------------------------------------------------- */

/* It admits all that sw_phone_read() does, and leaves full-width digits to the server. */
#define MOBILE_PATTERN "\\D*((00)?86)?\\D*1(\\D*\\d){10}\\D*|.*[^ -~].*"

static void put_link(struct sw_jw *w, struct sw_arena *arena, const char *attribute,
                     const struct sw_arg_link *link)
{
    if (link == NULL)
        return;
    sw_jw_member(w, attribute, sw_str(link->other));
    sw_jw_member(w, sw_arena_printf(arena, "%s-fault", attribute).p, sw_str(_(link->fault)));
}

/* Writes a field's declaration as the attributes of its input. */
static void put_attributes(struct sw_jw *w, struct sw_arena *arena, const struct sw_arg *field)
{
    const bool is_number = field->type == SW_ARG_NUMBER || field->type == SW_ARG_AMOUNT;

    if (field->most > 0) {
        sw_jw_member_int(w, is_number ? "min" : "minlength", field->least);
        sw_jw_member_int(w, is_number ? "max" : "maxlength", field->most);
    }
    if (field->type == SW_ARG_AMOUNT)
        sw_jw_member(w, "step", SW_STR("0.01"));
    if (field->type == SW_ARG_MOBILE)
        sw_jw_member(w, "pattern",
                     sw_str(field->may_be_zero ? "0|" MOBILE_PATTERN : MOBILE_PATTERN));
    if (field->is_required)
        sw_jw_member(w, "required", SW_STR("required"));
    if (field->label != NULL)
        sw_jw_member(w, "title", sw_field_advice(arena, field));
    put_link(w, arena, "data-needs", field->needs);
    put_link(w, arena, "data-part-of", field->part_of);
    put_link(w, arena, "data-excluded-by", field->excluded_by);
}

static void put_form_rules(struct sw_jw *w, struct sw_arena *arena, const char *name,
                           const struct sw_arg *fields)
{
    sw_jw_map(w, name);
    for (; fields->name != NULL; fields++) {
        struct sw_str key = sw_str(fields->name);

        sw_str_drop_front(&key, "fact.");
        sw_jw_map(w, key.p);
        put_attributes(w, arena, fields);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

const struct sw_json *sw_form_rules(struct sw_arena *arena)
{
    const enum sw_language before = sw_language_use(SW_LANGUAGE_CHINESE);
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_json *rules = NULL;

    sw_jw_object(&w);
    sw_jw_map(&w, "rules");
    put_form_rules(&w, arena, "visit", sw_visit_fields);
    put_form_rules(&w, arena, "report", sw_report_fields);
    put_form_rules(&w, arena, "apply", sw_application_fields);
    sw_jw_end(&w);
    sw_jw_end(&w);
    sw_language_use(before);
    return sw_json_parse(arena, sw_buf_move(&text, arena), &rules, NULL) == SW_OK ? rules : NULL;
}

/* ---- what was typed ----------------------------------------------------------------------- */

/* Writes each field of r->unsent. One that is typed, and has a value or a fault, gets its label.
 * Returns whether there is such a field. */
static bool put_inputs(struct sw_request *r, struct sw_jw *w, const struct sw_arg *fields)
{
    struct sw_str rest = r->unsent;
    struct sw_str name, value;
    bool has_typed = false;

    sw_jw_list(w, "inputs");
    while (sw_field_any(r, &rest, &name, &value)) {
        const struct sw_arg *field = sw_field_find(fields, name);
        const struct sw_json *fault = sw_json_find(r->call->faults.first, "field", name);
        struct sw_str label = sw_json_text(fault, "label");

        if (field != NULL && field->label != NULL && value.n > 0)
            label = sw_str(field->label);
        has_typed |= label.n > 0;
        sw_jw_object(w);
        sw_jw_member(w, "name", name);
        sw_jw_member(w, "value", value);
        sw_jw_member(w, "label", label);
        sw_jw_member(w, "fault", sw_json_text(fault, "detail"));
        sw_jw_end(w);
    }
    sw_jw_end(w);
    return has_typed;
}

const struct sw_json *sw_form_unsent(struct sw_request *r)
{
    const struct sw_str action = r->unsent_to.n > 0 ? r->unsent_to : r->path;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    bool has_typed;

    if (r->unsent.n == 0)
        return NULL;
    sw_jw_object(&w);
    sw_jw_map(&w, "unsent");
    sw_jw_member(&w, "action", r->unsent_to);
    sw_jw_member(&w, "body", r->unsent.n <= CARRIED_BYTES ? r->unsent : SW_STR(""));
    has_typed =
        put_inputs(r, &w, sw_str_is(action, "/report") ? sw_report_fields : sw_visit_fields);
    sw_jw_flag(&w, "is_offered",
               r->unsent_to.n > 0 || r->status >= SW_STATUS_TOO_MANY_REQUESTS ||
                   (has_typed && r->status != SW_STATUS_OK));
    sw_jw_end(&w);
    sw_jw_end(&w);
    return sw_call_parse(r->call, sw_buf_move(&text, &r->call->arena));
}
