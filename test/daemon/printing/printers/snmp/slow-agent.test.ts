// Tests reading from snmpd through a relay that holds its answer back, as a busy printer does.
import assert from "node:assert/strict";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { test } from "node:test";
import { SnmpConnection } from "#printing/printers/snmp/connection.ts";
import { systemRandom } from "#runtime/random.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { startCopier } from "#test/fakes/copiers/copier.ts";
import { needs } from "#test/setup/tools.ts";

const lifeCount = "1.3.6.1.2.1.43.10.2.1.4.1.1";

test("an SNMP response that arrives after its request was retried is accepted", {
  skip: needs("snmpd"),
}, async (t) => {
  const copier = await startCopier("sharp");
  t.after(() => copier.close());
  await using relay = createSocket("udp4");
  await once(relay.bind(0, "127.0.0.1"), "listening");
  const clock = new ManualClock();
  const deps = { clock, random: systemRandom, access: { community: "public", port: relay.address().port } };
  const reading = SnmpConnection.withConnection("127.0.0.1", deps, t.signal, (agent) =>
    agent.values([lifeCount]),
  );
  const [request, box] = await once(relay, "message");
  relay.send(request, copier.port, "127.0.0.1");
  const [answer] = await once(relay, "message");
  clock.advance(400);
  const [repeat] = await once(relay, "message");
  assert.deepEqual(repeat, request);
  relay.send(answer, box.port, "127.0.0.1");
  assert.ok(Number((await reading)[0]) > 35_000);
});
