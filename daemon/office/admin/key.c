/* key.c - rotates the key that encrypts the database and the kept uploads. */
#include "api/access/audit.h"
#include "base/text/i18n.h"
#include "office/feeds/feeds.h"
#include "service/config/config.h"
#include <errno.h>
#include <unistd.h>

static enum sw_status describe_rotation(struct sw_call *call)
{
    const char *path = call->api->config->key_file;

    if (access(path, R_OK) != 0)
        return sw_call_fail(call, SW_STATUS_FAILED, "%s: %s", path, _(strerror(errno)));
    fprintf(call->text,
            _("A new key would be added to %s. Older copies of that file would no longer open the "
              "database, so every standby would need the new one.\n"),
            path);
    return SW_STATUS_OK;
}

static enum sw_status key_rotate(struct sw_call *call)
{
    struct sw_err err;

    if (sw_service_rotate_key(call->api->service, &err) != SW_OK ||
        sw_file_keys_renew(sw_call_uploads(call)->keys, &err) != SW_OK)
        return sw_call_error(call, &err);
    sw_audit_add(call, "key_rotated", SW_STR("key/database"), NULL);
    fprintf(call->text, _("the key was rotated, and older copies of the key file no longer open "
                          "the database\n"));
    if (call->api->lock != NULL)
        fprintf(call->text,
                _("copy the key file to every standby now: none can take over without it\n"));
    return SW_STATUS_OK;
}

const struct sw_operation sw_key_operations[] = {
    {
        .name = "key rotate",
        .summary = N_("Encrypt the database with a new key"),
        .details = N_("The new key is added to the key file. The earlier ones stay there, so "
                      "earlier backups can still be restored. Pseudonyms do not change."),
        .example = "",
        .kind = SW_OP_COMMAND,
        .handler = key_rotate,
        .dry_run = describe_rotation,
    },
    {0},
};
