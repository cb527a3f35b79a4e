/* message_form.h - the two shapes of a text message. Layer: base.
 *
 * Most gateways take the *sentence*. A provider that sends only approved templates takes the
 * *form*: the template's name, and then "field=value" for each field in order, each after
 * SW_FIELD_MARK. While a message waits in a notice or in the database, both are *packed* into one
 * string, with SW_FORM_MARK between them. Whatever fills in or erases names thus reaches both.
 *
 * Further forms may follow, each after SW_FORM_MARK. A gateway sends the first one for whose
 * template it has an id. */
#ifndef BASE_FORM_H
#define BASE_FORM_H

#include <shouwang/base/buf.h>

/* ASCII's record separator and unit separator */
enum { SW_FORM_MARK = 0x1e, SW_FIELD_MARK = 0x1f };

/* Returns the sentence of a packed text, and stores its form in *form unless that is NULL. Any
 * other string, such as the body of a webhook, is returned whole and has an empty form. Both borrow
 * from `packed`. */
static inline struct sw_str sw_text_unpack(struct sw_str packed, struct sw_str *form)
{
    const char *mark = packed.n == 0 ? NULL : memchr(packed.p, SW_FORM_MARK, packed.n);
    const size_t n = mark == NULL ? packed.n : (size_t)(mark - packed.p);

    if (form != NULL)
        *form = mark == NULL ? SW_STR("") : sw_str_sub(packed, n + 1, packed.n);
    return (struct sw_str){packed.p, n};
}

/* Appends the packed text of a sentence and its form, which may be empty. */
static inline void sw_text_pack(struct sw_str sentence, struct sw_str form, struct sw_buf *out)
{
    sw_buf_str(out, sentence);
    if (form.n > 0)
        sw_buf_printf(out, "%c%.*s", SW_FORM_MARK, SW_STR_ARG(form));
}

#endif
