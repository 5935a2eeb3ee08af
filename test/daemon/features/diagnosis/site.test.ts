// Tests where a box looks for printers.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { chooseSearchInterfaces } from "#features/printers/printer-api-adapter.ts";
import { allInterfaces, loopbackInterfaces } from "#printing/printers/discovery/interfaces.ts";
import { readSettings } from "#settings/layered-settings.ts";
import { chooseListenAddresses } from "#settings/listen-addresses.ts";

const data = mkdtempSync(join(tmpdir(), "quoin-site-"));
after(() => rmSync(data, { recursive: true }));

test("a box searches the network for printers only if it listens on more than loopback", async () => {
  const { config } = await readSettings({ data, flags: {}, judge: () => [] });
  const own = { host: "127.0.0.1", port: 0 };
  const open = { host: "0.0.0.0", port: 0 };
  const searched = (flags: Parameters<typeof chooseListenAddresses>[0], listen = config.listen) =>
    chooseSearchInterfaces({
      listen: chooseListenAddresses(flags, { ...config, listen }),
      config: { ...config, listen },
    });
  assert.equal(searched({ http: own, ipp: own }), loopbackInterfaces);
  assert.ok(loopbackInterfaces().every(({ internal }) => internal));
  assert.equal(searched({ http: own, ipp: open }), allInterfaces);
  assert.equal(searched({ http: own, ipp: own, ipps: open }), allInterfaces);
  assert.equal(searched({ http: own, ipp: own }, { ...config.listen, lpd: open }), allInterfaces);
});
