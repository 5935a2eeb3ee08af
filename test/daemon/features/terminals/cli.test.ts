// Tests `quoin terminal` in a pseudo-terminal: keys and cards are typed in, and the screen follows the box's
// changes.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { boxProgram } from "#test/runner/box-program.ts";

const main = boxProgram();
const timeoutMs = 20_000;

/** Runs a command in a pseudo-terminal, using util-linux `script`. */
function onTerminal(command: string): {
  type(text: string): void;
  shows(text: string): Promise<void>;
  end: Promise<number | null>;
} {
  const child = spawn("/usr/bin/script", ["-qefc", command, "/dev/null"], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  let seen = "";
  const waiting = new Set<() => void>();
  child.stdout.on("data", (chunk: Buffer) => {
    seen += chunk.toString();
    for (const look of waiting) look();
  });
  return {
    type: (text) => void child.stdin.write(text),
    shows: (text) =>
      new Promise((resolve, reject) => {
        const cancel = systemClock.after(timeoutMs, () =>
          reject(new Error(`never showed ${text}; showed ${seen}`)),
        );
        const look = (): void => {
          const at = seen.indexOf(text);
          if (at < 0) return;
          seen = seen.slice(at + text.length);
          waiting.delete(look);
          cancel();
          resolve();
        };
        waiting.add(look);
        look();
      }),
    end: new Promise((resolve) => child.on("close", resolve)),
  };
}

test("`quoin terminal` forwards keys and cards, shows live changes and restores the tty on exit", async () => {
  await using it = await startTestApi();
  await requestApi(it.socket, "PUT", "/api/v1/printers/hall", { body: { uri: "folder:/srv/hall" } });
  await requestApi(it.socket, "PUT", "/api/v1/terminals/door", { body: { printers: ["hall"] } });
  const screen = onTerminal(`${process.execPath} ${main} terminal door --data ${it.data} --language en`);
  await screen.shows("q leave");
  screen.type("1\r");
  await screen.shows("typed 1 #");
  assert.deepEqual(it.box.typed, ["1", "#"]);
  screen.type("\u001b[A");
  screen.type("c");
  await screen.shows("Card: ");
  screen.type("041234");
  await screen.shows("Card: 041234");
  screen.type("\u007f5\r");
  await screen.shows("card 041235");
  screen.type("\u007f");
  await screen.shows("card 041235 *");
  await requestApi(it.socket, "POST", "/api/v1/terminals/door/card", { body: { number: "99887766" } });
  await screen.shows("card 99887766");
  screen.type("q");
  assert.equal(await screen.end, 0);
});

test("`quoin terminal` prints a message and exits with 3 when the box stops", async () => {
  await using it = await startTestApi();
  await requestApi(it.socket, "PUT", "/api/v1/printers/hall", { body: { uri: "folder:/srv/hall" } });
  await requestApi(it.socket, "PUT", "/api/v1/terminals/door", { body: { printers: ["hall"] } });
  const screen = onTerminal(`${process.execPath} ${main} terminal --data ${it.data} --language en`);
  await screen.shows("q leave");
  await it.api.stop();
  await screen.shows("stopped answering");
  assert.equal(await screen.end, 3);
});
