// Tests the touch screen launcher: it notifies systemd only while the page is connected to the box.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { until } from "#test/e2e/support/box-process.ts";

const program = join(import.meta.dirname, "../../image/disk/touch/usr/lib/quoin-system/show-touch");
const heading =
  "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n";
const connection = (state: string, user: number): string =>
  `   0: 0100007F:A2C4 0100007F:0050 ${state} 00000000:00000000 00:00000000 00000000  ${user}        0 51515 1 0000000000000000 20 4 30 10 -1\n`;

test("the touch screen launcher stops pinging systemd's watchdog when its browser loses the connection to the box", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "quoin-touch-"));
  const table = join(folder, "tcp");
  const notifications = join(folder, "told");
  const shown = join(folder, "shown");
  await writeFile(join(folder, "cage"), `#!/bin/sh\necho "$@" > ${shown}\nexec sleep 60\n`, { mode: 0o755 });
  await writeFile(join(folder, "systemd-notify"), `#!/bin/sh\necho "$@" >> ${notifications}\n`, {
    mode: 0o755,
  });
  const others = heading + connection("01", 4_000) + connection("06", process.getuid?.() ?? 0);
  await writeFile(table, others + connection("01", process.getuid?.() ?? 0));
  const env = { PATH: `${folder}:${process.env["PATH"]}`, CONNECTIONS: table, EVERY: "0.05" };
  const screen = spawn(program, ["http://localhost/kiosk#token"], { env, stdio: "ignore", detached: true });
  t.after(async () => {
    process.kill(-(screen.pid as number), "SIGKILL");
    await once(screen, "exit");
    await rm(folder, { recursive: true });
  });
  const words = async (): Promise<number> =>
    (await readFile(notifications, "utf8").catch(() => "")).split("WATCHDOG=1").length - 1;
  await until("two words", async () => ((await words()) > 1 ? true : undefined));
  assert.match(await readFile(shown, "utf8"), /chromium --kiosk .*--app=http:\/\/localhost\/kiosk#token$/m);

  await writeFile(table, others);
  await systemClock.sleep(300);
  const before = await words();
  await systemClock.sleep(500);
  assert.equal(await words(), before);
});
