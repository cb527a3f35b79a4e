/* faults.c - checks a form's fields by their declarations, and collects their faults. */
#include "api/faults.h"
#include "base/text/number.h"
#include "base/text/utf8.h"
#include <shouwang/model/registry.h>

const struct sw_arg *sw_field_find(const struct sw_arg *fields, struct sw_str name)
{
    for (; fields != NULL && fields->name != NULL; fields++) {
        if (sw_str_is(name, fields->name))
            return fields;
    }
    return NULL;
}

/* ---- one value ---------------------------------------------------------------------------- */

struct sw_str sw_field_advice(struct sw_arena *arena, const struct sw_arg *field)
{
    if (field->type == SW_ARG_MOBILE)
        return sw_str(field->may_be_zero
                          ? _("write the mobile number in 11 digits, or 0 if there is none")
                          : _("write the mobile number in 11 digits, or leave it out"));
    if (field->type == SW_ARG_DATE)
        return sw_str(_("write a date such as 2027-01-31"));
    if (field->most == 0)
        return SW_STR("");
    if (field->type == SW_ARG_NUMBER)
        return sw_arena_printf(arena, _("write a whole number from %d to %d"), field->least,
                               field->most);
    if (field->type == SW_ARG_AMOUNT)
        return sw_arena_printf(arena, _("write an amount from %d to %d yuan"), field->least,
                               field->most);
    if (field->least > 0)
        return sw_arena_printf(arena, _("write %d to %d characters"), field->least, field->most);
    return sw_arena_printf(arena, _("write at most %d characters"), field->most);
}

/* Checks whether `n`, of which `unit` make one, is within the field's limits. */
static bool is_within(const struct sw_arg *field, int64_t n, int64_t unit)
{
    return field->most == 0 || (n >= field->least * unit && n <= field->most * unit);
}

static bool read_value(struct sw_arena *arena, const struct sw_arg *field, struct sw_str *value)
{
    char scratch[SW_NUMBER_SIZE], digits[SW_PHONE_SIZE] = "0";
    struct sw_str typed;
    sw_day day;
    int64_t n;

    switch (field->type) {
    case SW_ARG_NUMBER:
        if (!sw_str_int(sw_number_normalise(*value, scratch), &n) || !is_within(field, n, 1))
            return false;
        *value = sw_arena_printf(arena, "%lld", (long long)n);
        return true;
    case SW_ARG_AMOUNT:
        *value = sw_arena_str(arena, sw_number_normalise(*value, scratch));
        return sw_fen_parse(*value, &n) && is_within(field, n, 100);
    case SW_ARG_MOBILE:
        typed = sw_digits_normalise(*value, scratch);
        if (!(field->may_be_zero && sw_str_is(typed, "0")) && !sw_phone_read(typed, digits))
            return false;
        *value = sw_arena_str(arena, sw_str(digits));
        return true;
    case SW_ARG_DATE: return sw_date_parse(*value, &day);
    case SW_ARG_TEXT: return is_within(field, (int64_t)sw_utf8_length(*value), 1);
    case SW_ARG_FLAG:
    case SW_ARG_MONTH: break;
    }
    return true;
}

/* ---- a value beside the others ------------------------------------------------------------ */

static bool is_chosen(const struct sw_typed_form *form, const char *choice)
{
    for (const struct sw_arg *f = form->fields; f->name != NULL; f++) {
        if (f->choices != NULL && sw_str_is(form->get(form->from, f->name), choice))
            return true;
    }
    return false;
}

static bool exceeds(struct sw_str value, struct sw_str whole)
{
    char scratch[SW_NUMBER_SIZE];
    int64_t part, all;

    return sw_fen_parse(value, &part) && sw_fen_parse(sw_number_normalise(whole, scratch), &all) &&
           part > all;
}

struct sw_str sw_field_check(struct sw_arena *arena, const struct sw_typed_form *form,
                             const struct sw_arg *field, struct sw_str *value)
{
    const struct sw_arg_link *broken = NULL;

    if (!read_value(arena, field, value))
        return sw_field_advice(arena, field);
    if (field->excluded_by != NULL && is_chosen(form, field->excluded_by->other))
        broken = field->excluded_by;
    else if (field->needs != NULL && form->get(form->from, field->needs->other).n == 0)
        broken = field->needs;
    else if (field->part_of != NULL &&
             exceeds(*value, form->get(form->from, field->part_of->other)))
        broken = field->part_of;
    return sw_str(broken == NULL ? "" : _(broken->fault));
}

/* ---- a call's faults ---------------------------------------------------------------------- */

void sw_call_add_fault(struct sw_call *call, const struct sw_arg *field, struct sw_str detail)
{
    struct sw_json **end = &call->faults.first;

    while (*end != NULL)
        end = &(*end)->next;
    *end =
        SW_OBJECT(call, {"field", sw_str(field->name)},
                  {"label", sw_str(field->label != NULL ? field->label : "")}, {"detail", detail});
    call->faults.kind = SW_JARRAY;
    call->faults.count++;
}

enum sw_status sw_call_fault_in(struct sw_call *call, const struct sw_arg *field, const char *fmt,
                                ...)
{
    struct sw_buf text = {0};
    struct sw_str detail;
    va_list ap;

    va_start(ap, fmt);
    sw_buf_vprintf(&text, fmt, ap);
    va_end(ap);
    detail = sw_buf_move(&text, &call->arena);
    sw_call_add_fault(call, field, detail);
    return sw_call_fail(call, SW_STATUS_INVALID, "%s", detail.p);
}

struct sw_str sw_fields_check(struct sw_call *call, const struct sw_arg *fields,
                              struct sw_str *const *values)
{
    struct sw_str first = SW_STR("");

    for (const struct sw_arg *f = fields; f->name != NULL; f++, values++) {
        struct sw_str fault = SW_STR("");

        if ((*values)->n == 0 && f->is_required)
            fault = sw_str(_("this must be filled in"));
        else if ((*values)->n > 0 && !read_value(&call->arena, f, *values))
            fault = sw_field_advice(&call->arena, f);
        if (fault.n == 0)
            continue;
        sw_call_add_fault(call, f, fault);
        if (first.n == 0)
            first = sw_arena_printf(&call->arena, _("%s: %s"), f->label, fault.p);
    }
    return first;
}
