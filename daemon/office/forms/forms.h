/* forms.h - the paper forms of a case; README.md describes their templates. */
#ifndef FORMS_FORMS_H
#define FORMS_FORMS_H

#include "api/call.h"
#include "base/text/i18n.h"
#include "core/engine/viewer/viewer.h"
#include "core/result/result.h"

/* The `file` of the settings that hold a county's own templates, by the names of the forms. */
#define SW_FORM_SETTINGS "forms"

/* The step whose facts a form shows once it has been taken. */
enum sw_form_step {
    SW_FORM_NO_STEP, /* always today's facts */
    SW_FORM_CONSENT,
    SW_FORM_CHECK, /* the asset check or, without one, the newest finding */
    SW_FORM_REVIEW,
    SW_FORM_APPROVAL, /* the newest decision from the village's review on */
    SW_FORM_CLOSING   /* the last finding or decision, once the case is closed */
};

struct sw_form {
    const char *name, *label;
    enum sw_form_step step;
    int pages;      /* the most A4 pages that it may take */
    bool is_exit;   /* it records the exit from monitoring, not the entry */
    bool is_public; /* it is a notice for the village's wall */
};

struct sw_placeholder {
    const char *label; /* the word between {{ and }} */
    const char *key;   /* its member in the values, or in each item of `list` */
    const char *list;  /* the member of the values over which its line repeats, or NULL */
    bool is_public;
    bool is_per_family; /* its line repeats for each family of a joint notice */
};

/* Both tables end with an entry whose `label` is NULL. */
extern const struct sw_form sw_forms[];
extern const struct sw_placeholder sw_placeholders[];

/* Returns the form's built-in template, in the arena. */
struct sw_str sw_form_default(struct sw_arena *arena, const struct sw_form *form);
/* Checks a template for the form. Returns SW_EINVALID, with the line's number in *err. */
enum sw_code sw_form_check(const struct sw_form *form, struct sw_str text, struct sw_err *err);
extern const struct sw_result_type sw_form_line_type;
/* Writes the lines of the filled form to the array that is open in `out`. */
void sw_form_fill(const struct sw_result *out, struct sw_arena *arena, const struct sw_form *form,
                  const struct sw_json *values);

/* Adds to the timeline of `page` what the case's steps have stored for paper. `page` has the
 * members of sw_case_page_put(). Sets call->has_store_failed if the store does not answer. */
void sw_form_add_records(struct sw_call *call, struct sw_json *page);
/* Checks whether a case has come far enough for the form. `page` has been through
 * sw_form_add_records(). */
bool sw_form_is_ready(const struct sw_form *form, const struct sw_json *page);
/* Returns the day of the step whose facts the form shows, as "2026-03-09". Returns an empty string
 * if the form is not ready, or if its own step has not been taken. */
struct sw_str sw_form_day(const struct sw_form *form, const struct sw_json *page);
/* Returns a copy of `page`, in the arena, as the last step up to `day` ("2026-03-09") left it. */
const struct sw_json *sw_form_page_on(struct sw_arena *arena, const struct sw_json *page,
                                      struct sw_str day);
/* Returns the values of the placeholders for that case, with pseudonyms, in the arena. Reads the
 * engine and the viewer of `out`, and writes nothing to it. */
struct sw_json *sw_form_values(const struct sw_result *out, struct sw_arena *arena,
                               const struct sw_form *form, const struct sw_json *page);
/* Adds another family's values to those of a public notice, by linking them through `next`. Returns
 * false, and changes nothing, unless both were posted in the same village for the same days. */
bool sw_form_join(struct sw_json *notice, struct sw_json *values);

/* Writes the paper form `name`, filled in for a case, as `form fill` does. Unless `day` is empty,
 * later steps are ignored. Fails as sw_case_page_put() does, with SW_STATUS_NOT_FOUND for an
 * unknown form, and with SW_STATUS_CONFLICT if the case has not reached the form's step. */
enum sw_status sw_case_form_put(struct sw_call *call, int64_t number, struct sw_str name,
                                struct sw_str day);

#endif
