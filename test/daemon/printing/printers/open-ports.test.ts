// Tests the report on a printer's other open ports, through which anyone could print without the box.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { test } from "node:test";
import { findOtherOpenPorts } from "#printing/printers/open-ports.ts";
import { systemClock } from "#runtime/clock.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";

test("the check for a printer's other open ports lists port 9100, unless the box itself prints through that port", async (t) => {
  // A loopback address that no other test listens on.
  const host = "127.0.91.1";
  const guard = new Guard();
  const raw = createServer().listen(9100, host);
  await once(raw, "listening");
  t.after(() => raw.close());
  assert.deepEqual(await findOtherOpenPorts({ uri: `ipp://${host}/ipp/print` }, guard, systemClock), [
    { port: 9100, protocol: "RAW" },
  ]);
  assert.deepEqual(await findOtherOpenPorts({ uri: `socket://${host}` }, guard, systemClock), []);
  assert.deepEqual(await findOtherOpenPorts({ uri: "folder:/var/spool/paper" }, guard, systemClock), []);
  guard.addOwnPorts([9100]);
  assert.deepEqual(
    await findOtherOpenPorts({ uri: `ipp://${host}/ipp/print` }, guard, systemClock),
    [],
    "the box's own port is not probed",
  );
});
