/* record.c - computes the hashes that chain steps together. The format is described in
 * store/record.h and must never change, because every proof that was ever printed depends on it. */
#include "service/store/record.h"
#include "base/crypt.h"
#include <shouwang/base/buf.h>

static void put_field(struct sw_buf *out, struct sw_str text)
{
    sw_buf_int(out, (int64_t)text.n);
    sw_buf_char(out, ':');
    sw_buf_str(out, text);
    sw_buf_char(out, '\n');
}

static void put_number(struct sw_buf *out, int64_t number)
{
    sw_buf_int(out, number);
    sw_buf_char(out, '\n');
}

static void put_seal(struct sw_buf *out, const struct sw_seal *seal)
{
    sw_hex_put(out, (struct sw_str){(const char *)seal->byte, SW_SEAL_SIZE});
    sw_buf_char(out, '\n');
}

static struct sw_seal seal_of(struct sw_buf *bytes)
{
    unsigned char digest[SW_DIGEST_MAX];
    struct sw_seal seal;

    sw_digest("sha256", sw_buf_view(bytes), digest);
    memcpy(seal.byte, digest, SW_SEAL_SIZE);
    sw_buf_free(bytes);
    return seal;
}

/* Appends the fields of a step that may later be deleted: actor, text and data. */
static void put_content(struct sw_buf *out, const struct sw_step_row *step)
{
    put_field(out, step->actor);
    put_field(out, step->text);
    put_field(out, step->data);
}

/* Appends the previous hash and the permanent fields of a step: case, time, log position and
 * kind. */
static void put_frame(struct sw_buf *out, const struct sw_seal *before,
                      const struct sw_step_row *step)
{
    put_seal(out, before);
    put_number(out, step->number);
    put_number(out, step->at);
    put_number(out, step->seq);
    put_field(out, step->kind);
}

struct sw_seal sw_step_content(struct sw_str salt, const struct sw_step_row *step)
{
    struct sw_buf bytes = {0};

    sw_buf_cstr(&bytes, "shouwang content 1\n");
    sw_hex_put(&bytes, salt);
    sw_buf_char(&bytes, '\n');
    put_content(&bytes, step);
    return seal_of(&bytes);
}

struct sw_seal sw_step_hash(const struct sw_seal *before, const struct sw_step_row *step,
                            const struct sw_seal *content)
{
    struct sw_buf bytes = {0};

    sw_buf_cstr(&bytes, "shouwang step 2\n");
    put_frame(&bytes, before, step);
    put_seal(&bytes, content);
    return seal_of(&bytes);
}

bool sw_step_is_blank(const struct sw_step_row *step)
{
    return step->text.n == 0 && ((step->actor.n == 0 && step->data.n == 0) ||
                                 sw_str_starts(step->data, SW_STR("{\"erased\":")));
}

struct sw_seal sw_step_link(const struct sw_seal *before, int64_t position,
                            const struct sw_seal *hash)
{
    struct sw_buf bytes = {0};

    sw_buf_cstr(&bytes, "shouwang link 1\n");
    put_seal(&bytes, before);
    put_number(&bytes, position);
    put_seal(&bytes, hash);
    return seal_of(&bytes);
}

void sw_seal_hex(const struct sw_seal *seal, char out[2 * SW_SEAL_SIZE + 1])
{
    for (size_t i = 0; i < SW_SEAL_SIZE; i++)
        snprintf(out + 2 * i, 3, "%02x", seal->byte[i]);
}

bool sw_seal_read(struct sw_str hex, struct sw_seal *out)
{
    return sw_hex_read(hex, out->byte, SW_SEAL_SIZE);
}

bool sw_record_head_read(struct sw_str text, struct sw_record_head *out)
{
    struct sw_str steps;

    return sw_str_split(&text, ':', &steps) && sw_str_int(steps, &out->steps) && out->steps > 0 &&
           sw_seal_read(text, &out->link);
}
