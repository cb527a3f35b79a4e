/* A spool returns what was put into it, and its file holds nothing in clear. */
#include "api/output/spool.h"
#include "../lib/tap.h"
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LINES = 60000 /* about four blocks */ };

static struct sw_spool *fill(struct sw_buf *text)
{
    struct sw_spool *s = sw_spool_new();

    sw_buf_clear(text);
    for (int i = 0; i < LINES; i++)
        sw_buf_printf(text, "%d,张三,大溪镇\n", i);
    for (size_t at = 0, n = 1; at < text->n; at += n, n *= 3)
        sw_spool_put(s, sw_str_sub(sw_buf_view(text), at, n));
    return s;
}

static bool holds(struct sw_spool *s, struct sw_str text)
{
    char *copy = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&copy, &size);
    bool good = sw_spool_copy(s, out);

    fclose(out);
    good = good && sw_str_eq((struct sw_str){copy, size}, text);
    free(copy);
    return good;
}

int main(void)
{
    const int fd = open("/dev/null", O_RDONLY); /* the spool's file will get this number */
    struct sw_buf text = {0};
    struct sw_spool *s;
    struct stat file;
    char start[4096];

    close(fd);
    s = fill(&text);
    ok_named(holds(s, sw_buf_view(&text)) && holds(s, sw_buf_view(&text)), "it can be read twice");
    ok_named(fstat(fd, &file) == 0 && (size_t)file.st_size > text.n / 2 && file.st_nlink == 0,
             "most of it is in a file without a name");
    ok_named(pread(fd, start, sizeof(start), 0) == (ssize_t)sizeof(start) &&
                 !sw_str_has((struct sw_str){start, sizeof(start)}, "张三,大溪镇"),
             "which is encrypted");
    ok_named(pwrite(fd, "damaged!", 8, 100) == 8 && sw_spool_read(s, 0).n == 0 &&
                 !holds(s, sw_buf_view(&text)),
             "damage is noticed");
    sw_spool_free(s);

    setenv("TMPDIR", "/nonexistent", 1);
    s = fill(&text);
    ok_named(holds(s, sw_buf_view(&text)), "without a file, it stays in memory");
    sw_spool_free(s);
    sw_buf_free(&text);
    return done_testing();
}
