/* effects.c - collects the rows and messages that an input produces. */
#include "base/text/utf8.h"
#include "core/engine/state/state.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

void sw_effects_reset(struct sw_effects *fx)
{
    sw_arena_reset(&fx->arena);
    fx->cases.n = fx->steps.n = fx->messages.n = fx->tasks.n = fx->statuses.n = fx->published.n =
        fx->persisted.n = fx->audit.n = fx->legends.n = 0;
}

void sw_effects_free(struct sw_effects *fx)
{
    sw_arena_free(&fx->arena);
    free(fx->cases.at);
    free(fx->steps.at);
    free(fx->legends.at);
    free(fx->messages.at);
    free(fx->tasks.at);
    free(fx->statuses.at);
    free(fx->published.at);
    free(fx->persisted.at);
    free(fx->audit.at);
    *fx = (struct sw_effects){0};
}

/* Returns the text as valid UTF-8 without NUL bytes, since a database may reject any other text. */
static struct sw_str repaired(struct sw_engine *e, struct sw_str text)
{
    char *copy;

    if (text.n == 0 || (sw_utf8_check(text) == text.n && memchr(text.p, 0, text.n) == NULL))
        return text;
    copy = memcpy(sw_arena_zalloc(&e->ctx.fx->arena, text.n + 1), text.p, text.n);
    sw_utf8_repair(copy, text.n);
    return (struct sw_str){copy, text.n};
}

void sw_fx_step(struct sw_engine *e, const struct sw_step_row *row)
{
    struct sw_step_row *step = SW_ADD(e->ctx.fx->steps);

    *step = *row;
    step->actor = repaired(e, row->actor);
    step->text = repaired(e, row->text);
}

void sw_fx_message(struct sw_engine *e, const struct sw_message_row *row)
{
    struct sw_message_row *message = SW_ADD(e->ctx.fx->messages);

    *message = *row;
    message->body = repaired(e, row->body);
    message->form = repaired(e, row->form);
}

void sw_fx_task(struct sw_engine *e, const struct sw_task_row *row)
{
    struct sw_task_row *task = SW_ADD(e->ctx.fx->tasks);

    *task = *row;
    task->text = repaired(e, row->text);
}

void sw_fx_delivery_status(struct sw_engine *e, const struct sw_delivery_status_row *row)
{
    *SW_ADD(e->ctx.fx->statuses) = *row;
}

void sw_fx_persisted(struct sw_engine *e, size_t table, bool deleted, const struct sw_cell *cell,
                     size_t n)
{
    *SW_ADD(e->ctx.fx->persisted) = (struct sw_persisted_row){
        (uint16_t)table, (uint16_t)n, deleted, sw_row_pack(&e->ctx.fx->arena, cell, n)};
}

void sw_fx_published(struct sw_engine *e, const struct sw_published_row *row)
{
    *SW_ADD(e->ctx.fx->published) = *row;
}
