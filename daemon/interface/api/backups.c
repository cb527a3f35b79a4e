/* backups.c - shows the condition of the backups. */
#include "backups.h"
#include "base/i18n.h"
#include "core/engine/erase/erase.h"
#include "office/report/local_time.h"

struct sw_backup_health sw_api_backups(const struct sw_api *api)
{
    int64_t erasures = 0;
    sw_time newest = 0;
    uint32_t next = 0;
    uint64_t key;
    sw_time at;

    for (; sw_engine_erased(sw_service_engine(api->service), &next, &key, &at); erasures++)
        newest = at > newest ? at : newest;
    return sw_backup_health(api->config, sw_service_now(api->service), erasures, newest);
}

static const struct sw_result_type trouble_type = {
    "BackupTrouble",
    SW_CHOICES(SW_CHOICE("none", "正常"), SW_CHOICE("failed", "上次备份失败"),
               SW_CHOICE("stale", "近期没有备份"), SW_CHOICE("offsite", "没有拷到异地"),
               SW_CHOICE("marks", "删除标记没有随备份保存"))};
static const struct sw_result_type kit_type = {
    "RecoveryKitState",
    SW_CHOICES(SW_CHOICE("missing", "没有恢复包"), SW_CHOICE("unconfirmed", "尚未确认"),
               SW_CHOICE("stale", "已过时"), SW_CHOICE("confirmed", "已确认"))};

#define BACKUPS(FIELD, FIELD_IF)                                                                   \
    FIELD("trouble", ENUM(trouble_type), sw_str(sw_backup_trouble_names[h.trouble]), NULL)         \
    FIELD("kit", ENUM(kit_type), sw_str(sw_kit_status_names[h.kit]), NULL)                         \
    FIELD_IF(h.backup_at != 0, "backup_at", INSTANT, h.backup_at, NULL)                            \
    FIELD_IF(h.offsite_at != 0, "offsite_at", INSTANT, h.offsite_at, NULL)
const struct sw_result_type sw_backups_type = {"Backups", SW_FIELDS(BACKUPS)};

void sw_api_backups_put(const struct sw_api *api, const struct sw_result *out)
{
    const struct sw_backup_health h = sw_api_backups(api);

    SW_PUT_FIELDS(out, BACKUPS);
}

static const char *time_or_never(struct sw_str instant, char out[32])
{
    sw_time at;

    return sw_rfc3339_parse(instant, &at) ? sw_local_time(at, out) : _("never");
}

void sw_api_backups_print(const struct sw_json *backup, FILE *out)
{
    static const struct {
        const char *key, *value, *text;
    } warnings[] = {
        {"trouble", "failed", N_("THE LAST BACKUP FAILED: journalctl -u shouwang-backup")},
        {"trouble", "stale", N_("NO RECENT BACKUP: systemctl enable --now shouwang-backup.timer")},
        {"trouble", "offsite", N_("NOT COPIED OFF SITE: journalctl -u shouwang-backup")},
        {"trouble", "marks", N_("AN ERASURE IS NOT WITH THE BACKUPS: shouwang db copy-marks")},
        {"kit", "missing", N_("NO RECOVERY KIT: shouwang kit create")},
        {"kit", "unconfirmed",
         N_("THE RECOVERY KIT IS ONLY ON THIS MACHINE: shouwang kit create says what to do")},
        {"kit", "stale", N_("THE RECOVERY KIT LACKS THE PRESENT KEY: shouwang kit create")},
    };
    char local[32];
    char offsite[32];

    fprintf(out, _("backup      last: %s; off site: %s\n"),
            time_or_never(sw_json_text(backup, "backup_at"), local),
            time_or_never(sw_json_text(backup, "offsite_at"), offsite));
    for (size_t i = 0; i < SW_COUNTOF(warnings); i++) {
        if (sw_str_is(sw_json_text(sw_json_get(backup, warnings[i].key), "name"),
                      warnings[i].value))
            fprintf(out, "            %s\n", _(warnings[i].text));
    }
}
