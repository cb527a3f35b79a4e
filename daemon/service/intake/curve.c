/* curve.c - secures ZeroMQ sockets with CURVE, ZeroMQ's public-key encryption. It handles the keys
 * and socket options, and admits clients by their public key through ZAP, the ZeroMQ Authentication
 * Protocol. */
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "curve_internal.h"
#include "zframe_internal.h"
#include <shouwang/base/mem.h>

enum { KEY_BYTES = 32, QUESTIONS_PER_TURN = 20 };
enum {
    ZAP_VERSION,
    ZAP_ID,
    ZAP_DOMAIN,
    ZAP_ADDRESS,
    ZAP_IDENTITY,
    ZAP_MECHANISM,
    ZAP_KEY,
    ZAP_FRAMES
};

bool sw_curve_is_key(struct sw_str text)
{
    char key[SW_CURVE_SIZE] = "";
    uint8_t bytes[KEY_BYTES];

    if (text.n != SW_CURVE_SIZE - 1)
        return false;
    memcpy(key, text.p, text.n);
    return strlen(key) == text.n && zmq_z85_decode(bytes, key) != NULL;
}

static enum sw_code lack_curve(struct sw_err *err)
{
    return sw_fail(err, SW_EBAD, _("this libzmq was built without CURVE; install one with it"));
}

enum sw_code sw_curve_make(struct sw_curve *out, struct sw_err *err)
{
    return zmq_curve_keypair(out->public, out->secret) == 0 ? SW_OK : lack_curve(err);
}

enum sw_code sw_curve_load(struct sw_curve *out, const char *path, struct sw_err *err)
{
    struct sw_buf line = {0};
    enum sw_code rc = sw_file_secret(path, &line, err);

    if (rc == SW_OK && !sw_curve_is_key(sw_buf_view(&line))) {
        rc = sw_fail(err, SW_EINVALID,
                     _("%s: expected a key as shouwang feed keygen makes it, 40 characters"), path);
    } else if (rc == SW_OK) {
        memcpy(out->secret, line.p, SW_CURVE_SIZE);
        rc = zmq_curve_public(out->public, out->secret) == 0 ? SW_OK : lack_curve(err);
    }
    sw_buf_free(&line);
    return rc;
}

/* Sets one of the encryption keys of a ZeroMQ socket. Aborts on failure, because the socket would
 * otherwise send unencrypted. */
static void set_key(void *socket, int option, const char *key)
{
    SW_ASSERT(zmq_setsockopt(socket, option, key, SW_CURVE_SIZE) == 0);
}

void curve_server(void *socket, const struct sw_curve *own)
{
    zframe_option(socket, ZMQ_CURVE_SERVER, 1);
    set_key(socket, ZMQ_CURVE_SECRETKEY, own->secret);
    SW_ASSERT(zmq_setsockopt(socket, ZMQ_ZAP_DOMAIN, "SW1", 3) == 0);
}

void curve_client(void *socket, const struct sw_curve *own, const char *server)
{
    set_key(socket, ZMQ_CURVE_SERVERKEY, server);
    set_key(socket, ZMQ_CURVE_PUBLICKEY, own->public);
    set_key(socket, ZMQ_CURVE_SECRETKEY, own->secret);
}

void *curve_zap_open(void *ctx)
{
    void *zap = zmq_socket(ctx, ZMQ_REP);

    SW_ASSERT(zap != NULL);
    zframe_option(zap, ZMQ_LINGER, 0);
    SW_ASSERT(zframe_bind(zap, "inproc://zeromq.zap.01", NULL, NULL) == SW_OK);
    return zap;
}

void curve_zap_answer(void *zap, bool (*admits)(void *ctx, struct sw_str key, struct sw_str from),
                      void *ctx)
{
    struct zframes q = {0};

    for (int i = 0; i < QUESTIONS_PER_TURN && zframes_receive(zap, &q, ZAP_FRAMES); i++) {
        char key[SW_CURVE_SIZE] = "";
        struct sw_str bytes = zframes_at(&q, ZAP_KEY);
        /* ZeroMQ also asks about the clients of unencrypted ports, whose mechanism is "NULL". They
         * are admitted. A CURVE port rejects that mechanism before it asks. */
        bool may = sw_str_is(zframes_at(&q, ZAP_MECHANISM), "NULL") ||
                   (sw_str_is(zframes_at(&q, ZAP_MECHANISM), "CURVE") && bytes.n == KEY_BYTES &&
                    zmq_z85_encode(key, (const uint8_t *)bytes.p, bytes.n) != NULL &&
                    admits(ctx, sw_str(key), zframes_at(&q, ZAP_ADDRESS)));
        /* The frames of the reply to ZeroMQ's question whether to admit a connecting client:
         * version, request id, status code, status text, user id and metadata. ZeroMQ attaches the
         * user id to each later message of this client. */
        const struct sw_str answer[] = {SW_STR("1.0"),
                                        zframes_at(&q, ZAP_ID),
                                        sw_str(may ? "200" : "400"),
                                        SW_STR(""),
                                        sw_str(key),
                                        SW_STR("")};

        zframe_send_all(zap, answer, SW_COUNTOF(answer));
    }
    zframes_free(&q);
}
