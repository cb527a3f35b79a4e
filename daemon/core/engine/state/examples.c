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

struct sw_str sw_note_examples(struct sw_engine *e, const struct sw_prog *prog, struct sw_str text)
{
    const uint32_t *param = NULL;
    const size_t n = prog == NULL ? 0 : sw_prog_vars(prog, BANK_PARAMS, &param);
    struct sw_buf out = {0};

    sw_buf_str(&out, text);
    for (size_t i = 0; i < n; i++) {
        const struct sw_param *p = &e->rules->param[param[i]];

        if (!is_example(e, param[i]))
            continue;
        sw_buf_cstr(&out, out.n == text.n ? "（暂按示例，不是本县的数：" : "、");
        sw_buf_str(&out, SW_LABEL_OR_NAME(p));
    }
    if (out.n > text.n)
        sw_buf_cstr(&out, "）");
    return sw_buf_move(&out, &e->arena);
}
