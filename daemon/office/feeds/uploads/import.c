/* import.c - what the engine knows about a recently imported file. */
#include "core/engine/feeds/feeds.h"
#include "core/model/register/staff.h"
#include "office/feeds/feeds_internal.h"

const struct sw_result_type sw_entity_type = {
    "RegisterEntity",
    SW_CHOICES(SW_CHOICE("area", "区划"), SW_CHOICE("household", "户"), SW_CHOICE("person", "人员"),
               SW_CHOICE("cadre", "干部"), SW_CHOICE("team", "工作队"),
               SW_CHOICE("assignment", "帮扶安排"), SW_CHOICE("absence", "请假"),
               SW_CHOICE("shift", "值班"), SW_CHOICE("match", "身份核对"))};

bool sw_import_has_changed_staff(const struct sw_engine *e, uint64_t id)
{
    for (uint32_t i = 0; i < sw_n_imports(e); i++) {
        const struct sw_import *f = sw_import_get(e, i);

        if (f->id == id && f->retracted == 0 && sw_import_is_staff_list(e, f))
            return true;
    }
    return false;
}

static void put_entities(const struct sw_result *out, const struct sw_import *f)
{
    for (enum sw_entity i = 0; i < SW_ENTITIES; i++) {
        if ((f->entities >> i & 1) != 0)
            SW_PUT(out, ENUM(sw_entity_type), sw_str(sw_entity_name(i)));
    }
}

#define IMPORT(FIELD, FIELD_IF)                                                                    \
    FIELD("import", TEXT, sw_str(id), NULL)                                                        \
    FIELD("at", INSTANT, f->at, NULL)                                                              \
    FIELD("event_type", ENUM(sw_event_type_type), sw_registry_text(r, f->type), "内容", "CONTENT") \
    FIELD("entities", LIST(ENUM(sw_entity_type)), put_entities(out, f),                            \
          .description = "The kinds of entry that it changed in the register.")                    \
    FIELD("event_count", INTEGER, f->events, "新增条数", "EVENTS", .is_wide = true)                \
    FIELD("has_changed_staff", BOOLEAN, sw_import_is_staff_list(out->engine, f), NULL)             \
    FIELD("permanent_count", INTEGER, f->permanent,                                                \
          .description = "The rows that a retraction does not undo.")                              \
    FIELD_IF(f->retracted != 0, "retracted_at", INSTANT, f->retracted, "撤回时间", "RETRACTED",    \
             .is_rare = true)                                                                      \
    FIELD_IF(f->by != SW_NONE, "by", ACCOUNT, sw_registry_text(r, f->by), "撤回人",                \
             "RETRACTED BY", .is_rare = true)                                                      \
    FIELD_IF(f->reason != SW_NONE, "reason", TEXT, sw_registry_text(r, f->reason), "撤回原因",     \
             "REASON", .is_rare = true)

const struct sw_result_type sw_import_type = {"Import", SW_FIELDS(IMPORT)};

void sw_import_put(const struct sw_result *out, const struct sw_import *f)
{
    const struct sw_registry *r = &out->engine->registry;
    char id[SW_MATCH_SIZE];

    sw_match_id_format(f->id, id);
    SW_PUT_FIELDS(out, IMPORT);
}
