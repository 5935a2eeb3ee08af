// Times the manual's chapter on print servers as a new administrator follows it, from a CUPS server with
// twenty queues to the first charged page. `npm run sweeps -- print-server-guide` prints each step's
// duration.
import assert from "node:assert/strict";
import { cp, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { newDirectory, removeDirectory } from "#test/e2e/support/box-process.ts";
import { runOnCopy, writePackage } from "#test/e2e/support/server-copy.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { needsPackages } from "#test/setup/debian.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { needs } from "#test/setup/tools.ts";

const guide = join(import.meta.dirname, "../../print-servers/print-server-guide-main.ts");

/**
 * Script that runs in the disposable copy of this machine. It first adds the host name to /etc/hosts, as
 * Debian's installer does.
 */
const script = `cd /root/asked
echo "127.0.1.1 $(hostname)" >> /etc/hosts
${process.execPath} ${guide} /root/asked > steps 2> errors
`;

test("following the manual redirects a CUPS server's queues through the box, and undoing it restores printers.conf exactly", {
  skip:
    needs("root", "lp", "bwrap", "etcd", "chromium-headless-shell") ||
    needsCupsd() ||
    needsPackages(["systemd-container"]),
  timeout: 20 * 60_000,
}, async (t) => {
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  await writePackage(folder);
  await runOnCopy(folder, script);
  const readResult = (name: string): Promise<string> => readFile(join(folder, "told", name), "utf8");
  const steps = await readResult("steps");
  t.diagnostic(steps);
  for (const name of ["prices", "person", "ready", "charged", "failed"])
    await cp(join(folder, "told", `${name}.png`), join(screenshotFolder, `print-server-${name}.png`)).catch(
      () => undefined,
    );
  assert.equal(await readResult("errors"), "");
  assert.match(steps, /first charged page, from the installation: /);
  assert.match(await readResult("all"), /14 of 20 queues print through the box/);
  assert.match(await readResult("undone"), /14 of 14 queues have their printers back/);
  assert.equal(await readResult("printers.conf.after"), await readResult("printers.conf.before"));
});
