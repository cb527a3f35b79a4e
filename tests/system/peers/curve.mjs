// A department that generates its own keys, written from daemon/doc/reference/protocol.md with npm's
// `zeromq`. Prints TAP.
//
//     node curve.mjs keygen FILE
//     node curve.mjs publish FILE ENDPOINT SERVER_KEY BUS
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { CloudEvent } from "cloudevents";
import { Dealer, XPublisher, curveKeyPair } from "zeromq";

const [verb, file, endpoint, curveServerKey, address] = process.argv.slice(2);
if (verb === "keygen") {
    const pair = curveKeyPair();
    writeFileSync(file, JSON.stringify(pair));
    console.log(pair.publicKey);
    process.exit(0);
}

let count = 0;
let failures = 0;
function is(got, wanted, name) {
    failures += got === wanted ? 0 : 1;
    console.log(got === wanted ? `ok ${++count} - ${name}` : `not ok ${++count} - ${name}: ${got}`);
}

const dealer = (pair) =>
    new Dealer({ curveServerKey, curvePublicKey: pair.publicKey, curveSecretKey: pair.secretKey, receiveTimeout: 30000, linger: 0 });
const bill = (id, more = {}) =>
    JSON.stringify(new CloudEvent({ id, source: "/yibao", type: "medical.bill", subject: "person/P1",
        data: { kind: "outpatient", self_paid: 1 }, ...more }));

const own = JSON.parse(readFileSync(file));
const socket = dealer(own);
socket.connect(endpoint);
async function ask(...frames) {
    await socket.send(["SW1", ...frames]);
    return (await socket.receive()).slice(1).map(String);
}

is((await ask("HELLO", "live"))[0], "CREDIT", "our key is let in");
is((await ask("EVENTS", "a", bill("1"))).join(" "), "ANSWER a 1 0 0", "a bill is stored");
is((await ask("EVENTS", "a", bill("1"))).join(" "), "ANSWER a 0 1 0", "sent again it counts once");
for (const [reason, more] of [["foreign_source", { source: "/minzheng" }], ["foreign_type", { type: "work.lost" }],
    ["foreign_type", { type: "registry.cadre" }], ["foreign_area", { subject: "area/610999000000" }]])
    is((await ask("EVENTS", "b", bill("2", more)))[6], reason, JSON.stringify(more));

const stranger = dealer(curveKeyPair());
const refused = new Promise((resolve) => stranger.events.on("handshake:error:auth", () => resolve("kept out")));
stranger.connect(endpoint);
is(await Promise.race([refused, setTimeout(120000, "timed out", { ref: false })]), "kept out", "another key is not");
stranger.close();

const bus = new XPublisher({ curveServer: true, curveSecretKey: own.secretKey, sendHighWaterMark: 0, receiveTimeout: 30000, linger: 0 });
const numbered = (n) => bill(`bus-${n}`, { sequence: String(n) });
const missing = async () => (await ask("HELLO", "live", "/yibao"))[4];
await bus.bind(address);
await bus.receive(); // the subscription
for (let n = 1; n <= 1001; n++) if (n % 100 !== 0) await bus.send(["medical.bill", numbered(n)]);
for (let i = 0; i < 2400 && !(await missing()).endsWith("1002-"); i++) await setTimeout(50);
is(await missing(), "100,200,300,400,500,600,700,800,900,1000,1002-", "CREDIT names each that was dropped");
await ask("EVENTS", "fill", ...(await missing()).split(",").slice(0, -1).map(numbered));
is(await missing(), "1002-", "and none once they are sent");

bus.close();
socket.close();
console.log(`1..${count}`);
process.exit(failures === 0 ? 0 : 1);
