/* import.c - lists the recently imported files of events, newest first. */
#include "view/cells.h"
#include <shouwang/engine/imports.h>
#include <shouwang/model/staff.h>

static struct sw_cell id_of(struct sw_engine *e, const struct sw_import *f)
{
    char letters[SW_MATCH_SIZE];

    sw_match_id_format(f->id, letters);
    return sw_cell_text(sw_arena_str(&e->arena, sw_str(letters)));
}

/* Returns the Chinese names of the kinds of entry that a register table changed. */
static struct sw_str entities_of(struct sw_engine *e, const struct sw_import *f)
{
    static const char *const names[SW_ENTITIES] = {
        [SW_EAREA] = "区划",   [SW_EHOUSEHOLD] = "户", [SW_EPERSON] = "人员",
        [SW_ECADRE] = "干部",  [SW_ETEAM] = "工作队",  [SW_EASSIGNMENT] = "帮扶安排",
        [SW_EABSENCE] = "请假"};
    struct sw_buf out = {0};

    for (size_t i = 0; i < SW_ENTITIES; i++) {
        if ((f->entities >> i & 1) != 0)
            sw_buf_printf(&out, "%s%s", out.n == 0 ? "名册：" : "、", names[i]);
    }
    return sw_buf_move(&out, &e->arena);
}

static struct sw_str label_of(struct sw_engine *e, const struct sw_import *f)
{
    struct sw_str type = sw_registry_text(&e->registry, f->type);
    const struct sw_stream *st = sw_schema_stream(e->rules->schema, type);

    if (f->entities != 0)
        return entities_of(e, f);
    return st != NULL && st->label.n > 0 ? st->label : type;
}

static bool changed_staff(const struct sw_import *f)
{
    return (f->entities & SW_STAFF_ENTITIES) != 0;
}

bool sw_import_has_changed_staff(const struct sw_engine *e, uint64_t id)
{
    for (uint32_t i = 0; i < sw_n_imports(e); i++) {
        const struct sw_import *f = sw_import_get(e, i);

        if (f->id == id && f->retracted == 0 && changed_staff(f))
            return true;
    }
    return false;
}

#define ROW(COLUMN)                                                                                \
    COLUMN("import", id_of(e, f), "导入编号", "IMPORT")                                            \
    COLUMN("at", sw_cell_time(e, f->at), "导入时间", "IMPORTED", SW_FORMAT_MINUTE)                 \
    COLUMN("type", sw_cell_name(texts, f->type), NULL)                                             \
    COLUMN("label", sw_cell_text(label_of(e, f)), "内容", "CONTENT")                               \
    COLUMN("events", sw_cell_int(f->events), "新增条数", "EVENTS", SW_FORMAT_NUMBER)               \
    COLUMN("staff", SW_CELL_IF(changed_staff(f), sw_cell_int(1)), NULL)                            \
    COLUMN("permanent", SW_CELL_IF(f->permanent != 0, sw_cell_int(f->permanent)), NULL)            \
    COLUMN("retracted", SW_CELL_IF(f->retracted != 0, sw_cell_time(e, f->retracted)), "撤回时间",  \
           "RETRACTED", SW_FORMAT_MINUTE)                                                          \
    COLUMN("by", sw_cell_name(texts, f->by), "操作人", "BY")                                       \
    COLUMN("reason", sw_cell_name(texts, f->reason), "原因", "REASON")

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static void put(struct sw_engine *e, struct sw_jw *w)
{
    const struct sw_intern *texts = &e->registry.texts;

    for (uint32_t i = sw_n_imports(e); i-- > 0;) {
        const struct sw_import *f = sw_import_get(e, i);

        SW_PUT_ROW(w, columns, ROW);
    }
}

const struct sw_county_list sw_list_imports = {columns, SW_COUNTOF(columns), .put = put};
