// Times the manual's chapter on print servers, as a new customer follows it: a server with CUPS and twenty queues, Quoin's package, the first
// charged page. `npm run sweeps -- print-server-guide` prints the seconds of each step.
import assert from "node:assert/strict";
import { cp, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { noCupsd } from "../../fakes/cupsd.ts";
import { needs, toolPath } from "../../setup/tools.ts";
import { newDirectory, removeDirectory } from "../box-process.ts";
import { pictures } from "../browser.ts";
import { givePackage, runOnCopy } from "../server-copy.ts";

const guide = join(import.meta.dirname, "../print-server-guide-main.ts");

/** Names the machine in /etc/hosts, as Debian's installer does. */
const script = `cd /root/asked
echo "127.0.1.1 $(hostname)" >> /etc/hosts
${process.execPath} ${guide} /root/asked > steps 2> errors
`;

test("from a CUPS server with twenty queues to the first charged page, and back", {
  skip:
    needs("root", "lp", "bwrap", "etcd", "chromium-headless-shell") ||
    noCupsd() ||
    (toolPath("systemd-nspawn") ? false : "needs systemd-container"),
  timeout: 20 * 60_000,
}, async (t) => {
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  await givePackage(folder);
  await runOnCopy(folder, script);
  const told = (name: string): Promise<string> => readFile(join(folder, "told", name), "utf8");
  const steps = await told("steps");
  t.diagnostic(steps);
  for (const name of ["prices", "person", "ready", "charged", "failed"])
    await cp(join(folder, "told", `${name}.png`), join(pictures, `print-server-${name}.png`)).catch(
      () => undefined,
    );
  assert.equal(await told("errors"), "");
  assert.match(steps, /first charged page, from the installation: /);
  assert.match(await told("all"), /14 of 20 queues print through the box/);
  assert.match(await told("undone"), /14 of 14 queues have their printers back/);
  assert.equal(await told("printers.conf.after"), await told("printers.conf.before"));
});
