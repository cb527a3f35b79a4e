/* examples.c - finds the example standards that an expression reads. */
#include "core/engine/state/state_internal.h"
#include "core/rules/describe_parts.h"

static bool is_example(const struct sw_engine *e, uint32_t param)
{
    return sw_param_is_example(sw_param_on(&e->rules->param[param], e->today));
}

bool sw_reads_example(const struct sw_engine *e, const struct sw_prog *prog)
{
    const uint32_t *param = NULL;

    for (size_t n = prog == NULL ? 0 : sw_prog_vars(prog, BANK_PARAMS, &param); n > 0; n--) {
        if (is_example(e, param[n - 1]))
            return true;
    }
    return false;
}

struct sw_str sw_examples_read(struct sw_engine *e, const struct sw_prog *prog)
{
    const uint32_t *param = NULL;
    const size_t n = prog == NULL ? 0 : sw_prog_vars(prog, BANK_PARAMS, &param);
    struct sw_buf out = {0};

    for (size_t i = 0; i < n; i++) {
        const struct sw_param *p = &e->rules->param[param[i]];

        if (is_example(e, param[i]))
            sw_buf_printf(&out, "%s%.*s", out.n > 0 ? "、" : "", SW_STR_ARG(SW_LABEL_OR_NAME(p)));
    }
    return sw_buf_move(&out, &e->arena);
}

struct sw_str sw_note_examples(struct sw_engine *e, const struct sw_prog *prog, struct sw_str text)
{
    const struct sw_str labels = sw_examples_read(e, prog);

    if (labels.n == 0)
        return sw_arena_str(&e->arena, text);
    return sw_arena_printf(&e->arena, "%.*s（暂按示例，不是本县的数：%.*s）", SW_STR_ARG(text),
                           SW_STR_ARG(labels));
}
