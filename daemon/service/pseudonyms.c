/* pseudonyms.c - replaces identity numbers, households' phone numbers and persons' names in inputs.
 *
 * Every text from outside passes through here before any other code reads it. The engine, the log
 * and all data derived from them (snapshot, cases, outbox, rejected inputs, acknowledgements, log
 * lines) therefore contain only pseudonyms (base/pseudonym.h), and replaying the log does not have
 * to pseudonymise again. */
#include "service_internal.h"
#include <shouwang/base/crypt.h>

struct exceptions {
    const struct sw_service *service;
    enum sw_text_kind what;
    struct sw_str text;
};

/* Returns true if an apparent phone number is really a household id. An id of 11 digits begins with
 * the county's code, so it looks like a mobile number where that code begins with 13 to 19, as in
 * Hebei or Shanxi. It counts as an id only in the fields where a household id is expected. */
static bool is_household_id(const struct exceptions *s, const struct sw_phone_candidate *f)
{
    static const char *const keys[] = {"household", "from", "into"};
    bool is_id_field = s->what == SW_TEXT_HOUSEHOLD_ID && f->before.p == NULL && f->key.n == 0;

    if (f->before.p != NULL && sw_str_is(f->key, "subject"))
        is_id_field = sw_str_is(f->before, "household/");
    for (size_t i = 0; i < SW_COUNTOF(keys) && f->before.p != NULL && f->before.n == 0; i++)
        is_id_field |= sw_str_is(f->key, keys[i]);
    return is_id_field && f->is_bare && f->is_last &&
           sw_engine_is_own_code(s->service->engine, sw_str_sub(f->phone, 0, 6));
}

static bool may_stay(void *ctx, const struct sw_phone_candidate *f)
{
    const struct exceptions *s = ctx;

    switch (s->what) {
    case SW_TEXT_EVENT:
        return (sw_str_is(f->key, "phone") && sw_str_has(s->text, "\"registry.cadre\"")) ||
               is_household_id(s, f);
    case SW_TEXT_HOUSEHOLD_ID: return is_household_id(s, f);
    case SW_TEXT_REPLY:
        return sw_str_is(f->key, "from") && sw_engine_is_cadre(s->service->engine, f->phone);
    case SW_TEXT_PLAIN: break;
    }
    return false;
}

static bool is_of_person(void *ctx)
{
    const struct exceptions *s = ctx;

    return s->what == SW_TEXT_EVENT && sw_str_has(s->text, "\"registry.person\"");
}

struct sw_str sw_service_pseudonymise_as(struct sw_service *p, enum sw_text_kind what,
                                         struct sw_str text, struct sw_arena *arena)
{
    struct exceptions exceptions = {p, what, text};
    sw_time now = p->conf.hooks.now(p->conf.hooks.ctx);
    struct sw_pseudonymiser options = {
        .key = p->lease.key, .spare = may_stay, .of_person = is_of_person, .ctx = &exceptions};
    struct sw_buf out = {0};

    /* Identity numbers are recognised by a birth date that is not after `today`. Add one day,
     * because the local date may be ahead of UTC and clocks can be wrong. */
    options.today = (sw_day)sw_floor_div(now, 86400 * SW_SECOND) + 1;
    if (sw_pseudonymise(&options, text, &out))
        text = sw_arena_str(arena, sw_buf_view(&out));
    sw_buf_free(&out);
    return text;
}

struct sw_str sw_service_pseudonymise(struct sw_service *p, struct sw_str text,
                                      struct sw_arena *arena)
{
    return sw_service_pseudonymise_as(p, SW_TEXT_PLAIN, text, arena);
}

struct sw_str sw_service_pseudonymise_household(struct sw_service *p, struct sw_str id,
                                                struct sw_arena *arena)
{
    return sw_service_pseudonymise_as(p, SW_TEXT_HOUSEHOLD_ID, id, arena);
}

void sw_service_secret(const struct sw_service *p, const char *purpose, char out[65])
{
    unsigned char mac[SW_DIGEST_MAX];
    struct sw_str key = {(const char *)&p->lease.key, sizeof(p->lease.key)};
    size_t n = sw_hmac("sha256", key, sw_str(purpose), mac);
    struct sw_buf hex = {0};

    sw_hex_put(&hex, (struct sw_str){(const char *)mac, n});
    memcpy(out, hex.p, 65);
    sw_buf_free(&hex);
}
