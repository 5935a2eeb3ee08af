// Tests hostile SNMP answers at a printer's address: the box reads what is there, or nothing, and goes on.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { SnmpLine } from "../../../../../daemon/printing/printers/snmp/line.ts";
import { decodePacket } from "../../../../../daemon/printing/printers/snmp/packet.ts";
import { readCondition } from "../../../../../daemon/printing/printers/snmp/reader.ts";
import { SnmpSession } from "../../../../../daemon/printing/printers/snmp/session.ts";
import { type Keys, keysAt, snmpUser } from "../../../../../daemon/printing/printers/snmp/user.ts";
import { systemClock } from "../../../../../daemon/runtime/clock.ts";
import { systemRandom } from "../../../../../daemon/runtime/random.ts";
import {
  agentEngine,
  answerTo,
  element,
  pduOf,
  reportOf,
  securely,
  startLiar,
} from "../../../../fakes/snmp-nonsense.ts";

async function asked(t: TestContext, answer: Parameters<typeof startLiar>[0]) {
  const liar = await startLiar(answer);
  t.after(() => liar.close());
  const deps = { clock: systemClock, random: systemRandom, access: { community: "public", port: liar.port } };
  return { liar, read: () => SnmpLine.withConnection("127.0.0.1", deps, AbortSignal.timeout(20_000), readCondition) };
}

/** Each identifier with one more arc, and a value. */
const following =
  (value: (oid: Uint8Array, n: number) => Uint8Array, step: () => number) =>
  (question: { id: Uint8Array; oids: readonly Uint8Array[] }) =>
    answerTo(
      question.id,
      question.oids.map((oid, n) => element(0x30, element(6, oid, [step()]), value(oid, n))),
    );

test("a table without an end is left after as many rows as a printer may have", async (t) => {
  const { liar, read } = await asked(
    t,
    following(
      () => element(2, [5]),
      () => 1,
    ),
  );
  const told = await read();
  assert.equal(told?.supplies.length, 32);
  assert.ok(liar.asked < 200, `${liar.asked} questions`);
});

test("a table that turns in a circle ends where it began", async (t) => {
  const { liar, read } = await asked(t, ({ id, oids }) =>
    answerTo(
      id,
      oids.map((oid) => element(0x30, element(6, oid), element(2, [5]))),
    ),
  );
  assert.equal(await read(), undefined);
  assert.equal(liar.asked, 1);
});

test("text where numbers belong, and numbers where text does, are nothing known", async (t) => {
  const text = element(4, Buffer.from("\u202eNaN\n"));
  const { read } = await asked(
    t,
    following(
      (_, n) => (n % 2 === 0 ? element(2, [0x7f, 0xff, 0xff, 0xff]) : text),
      () => 1,
    ),
  );
  const told = await read();
  assert.deepEqual([told?.state, told?.model, told?.count], ["idle", "", undefined]);
});

test("an answer to another question, or a report where an answer belongs, is passed over", async (t) => {
  const { liar, read } = await asked(t, ({ id }) => {
    if (liar.asked % 2 === 0) return answerTo(Uint8Array.of(1), []);
    const report = Buffer.from(answerTo(id, []));
    return report.fill(0xa8, report.indexOf(0xa2), report.indexOf(0xa2) + 1);
  });
  await assert.rejects(read(), /SNMP is not answered/);
  assert.equal(liar.asked, 5, "twice in each version, and whether it wants a user");
});

const user = snmpUser({
  user: "quoin",
  authentication: "sha256",
  password: "correct horse",
  encryption: "battery staple",
});
const keys = keysAt(user, agentEngine);
const response = pduOf(Uint8Array.of(7), [element(0x30, element(6, [0x2b, 6, 1]), element(2, [5]))]);

test("by version 3 only what is signed and encrypted with the user's passwords is an answer", () => {
  const session = new SnmpSession(user, { clock: systemClock, random: systemRandom });
  const hear = (pdu: Uint8Array, by: Keys, id = 7) => session.hear(securely(pdu, id, by), 7);
  assert.equal(hear(response, {}), undefined, "before it said who it is");
  assert.equal(hear(reportOf(4), {}), "again");
  const others = keysAt(
    snmpUser({ user: "quoin", authentication: "sha256", password: "another horse", encryption: "" }),
    agentEngine,
  );
  assert.equal(hear(response, {}), undefined, "unsigned");
  assert.equal(hear(response, { signs: keys.signs } as Keys), undefined, "signed, and for everybody to read");
  assert.equal(hear(response, others), undefined, "signed by somebody else");
  assert.equal(hear(response, keys, 8), undefined, "to another question");
  const altered = securely(response, 7, keys);
  altered[altered.length - 1] = (altered.at(-1) ?? 0) ^ 1;
  assert.equal(session.hear(altered, 7), undefined, "changed on the way");
  assert.deepEqual(hear(response, keys), {
    requestId: 7,
    error: 0,
    bindings: [{ oid: "1.3.6.1", value: 5 }],
  });
});

test("only who knows the password sets the clock by which questions are signed", () => {
  const clock = { ...systemClock, monotonic: () => 0 };
  const session = new SnmpSession(user, { clock, random: systemRandom });
  const timeAsked = () => {
    const { boots, time } = decodePacket(session.buildRequest(7, ["1.3"])) ?? {};
    return [boots, time];
  };
  session.hear(securely(reportOf(4), 7, {}, { boots: 9, time: 9 }), 7);
  assert.deepEqual(timeAsked(), [0, 0]);
  assert.equal(session.hear(securely(reportOf(2), 7, {}), 7), undefined);
  assert.deepEqual(timeAsked(), [0, 0]);
  assert.equal(session.hear(securely(reportOf(2), 7, { signs: keys.signs } as Keys), 7), "again");
  assert.deepEqual(timeAsked(), [3, 700]);
});
