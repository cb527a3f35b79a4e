// Uses the vendors' own SDKs to re-sign the requests that `shouwang gateway test` sends with the
// shipped profiles.
//
//     node clouds.mjs SHOUWANG RULES FOLDER
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { buffer } from "node:stream/consumers";

const require = createRequire(import.meta.url);
const ali = require("@alicloud/openapi-util").default;
const tencent = createRequire(require.resolve("tencentcloud-sdk-nodejs-sms"))(
  "tencentcloud-sdk-nodejs-common/tencentcloud/common/sign").default;
const { AKSKSigner } = require("@huaweicloud/huaweicloud-sdk-core/auth/AKSKSigner");

const [tool, rules, folder] = process.argv.slice(2);
const secret = "s3+/=cret";
const sign_name = "平川 *~+&='!()%"; // characters on which URL encoders disagree
const hash = (name, body) => createHash(name).update(body).digest("hex");

const aliyun = (variants, check) => [
  { profile: "aliyun", variants, params: { access_key_id: "id" }, secrets: { access_key_secret: secret } }, check];
const acs3 = (name) => (r, key) =>
  r.headers.authorization === ali.getAuthorization(r, `ACS3-HMAC-${name}`, hash(name, r.body), "id", key);
const tc3 = (profile, service) => [ // this SDK signs a host without its port
  { profile, params: { secret_id: "id", sdk_app_id: "1" }, secrets: { secret_key: secret },
    change: { request: { headers: { Host: `${service}.tencentcloudapi.com` } } } },
  (r, secretKey) => r.headers.authorization === tencent.sign3({
    method: r.method, url: r.url, payload: r.body, timestamp: Number(r.headers["x-tc-timestamp"]), service,
    secretId: "id", secretKey, headers: { "Content-Type": r.headers["content-type"] } }),
];
const aliyunVoice = (variants) => [
  { profile: "aliyun-voice", variants, params: { access_key_id: "id", caller: "057100000000" },
    secrets: { access_key_secret: secret } }, acs3("SHA256")];
// No SDK of Huawei's signs the X-AKSK header of huawei-voice.
const gateways = [
  aliyun([], acs3("SHA256")),
  aliyun(["sm3"], acs3("SM3")),
  aliyun(["v1"], ({ query: { Signature, ...rest }, method }, key) => Signature === ali.getRPCSignature(rest, method, key)),
  aliyunVoice([]),
  aliyunVoice(["tts"]),
  tc3("tencent", "sms"),
  tc3("tencent-voice", "vms"),
  [
    { profile: "huawei", variants: ["aksk"], params: { app_key: "id", channel: "1", our_base: "http://x" }, secrets: { app_secret: secret } },
    (r, key) => r.headers.authorization === AKSKSigner.sign(
      { method: r.method, endpoint: r.url, headers: { "content-type": r.headers["content-type"],
        [AKSKSigner.HeaderXDate]: r.headers["x-sdk-date"], [AKSKSigner.HeaderContentSha256]: hash("sha256", r.body) } },
      { getAk: () => "id", getSk: () => key }).Authorization,
  ],
];

let got;
const server = createServer(async (request, response) => {
  const url = new URL(`http://${request.headers.host}${request.url}`);

  got = { method: request.method, url: url.href, pathname: url.pathname, query: Object.fromEntries(url.searchParams),
    headers: request.headers, body: await buffer(request) };
  response.end();
}).listen(0, "127.0.0.1");
await once(server, "listening");

console.log(`1..${gateways.length}`);
for (const [sms, isSigned] of gateways) {
  sms.params.base = `http://127.0.0.1:${server.address().port}`;
  if (!sms.profile.endsWith("-voice")) sms.params.sign_name = sign_name;
  sms.templates = { login: "T1", call: "T2" };
  writeFileSync(`${folder}/cloud.yaml`, JSON.stringify({ data: folder, rules, gateways: { sms } }));
  got = undefined;
  await once(execFile(tool, ["--config", `${folder}/cloud.yaml`, "gateway", "test", "sms", "13800138000", "--wait", "0"]), "close");
  const good = got && isSigned(got, secret) && !isSigned(got, "another");
  console.log(good ? "ok -" : "not ok -", sms.profile, ...(sms.variants ?? []));
  if (!good) process.exitCode = 1;
}
server.close();
