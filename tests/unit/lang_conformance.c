/* Runs the conformance suite of the Common Expression Language, if it is beside the checkout or in
 * $SW_CEL_DATA. Every case must pass or use an extension that is explicitly excluded. The test uses
 * the same code as `shouwang eval --cases FILE`. */
#include "../../daemon/cli/eval.c"
#include "../tap.h"
#include "lang_data.h"
#include <unistd.h>

int main(void)
{
    struct sw_buf path = {0};
    char *argv[] = {(char[]){"eval"}, (char[]){"--cases"}, NULL};

    data_path("conformance-dev.jsonl", &path);
    if (access(path.p, R_OK) != 0) {
        printf("1..0 # SKIP no conformance suite here\n");
    } else {
        argv[2] = path.p;
        is_int_named(cli_eval(NULL, 3, argv), 0, "no case fails");
    }
    sw_buf_free(&path);
    return tap_count == 0 ? 0 : done_testing();
}
