// Starts real old browsers, in French: Debian's QtWebEngine and QtWebKit, and a Firefox.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { TestContext } from "node:test";
import { until } from "#test/e2e/support/box-process.ts";
import { freePort } from "#test/fakes/free-port.ts";
import type { Engine } from "./engine.ts";

const createHome = (): Promise<string> => mkdtemp(join(tmpdir(), "quoin-browser-"));

function startProgram(t: TestContext, home: string, [program = "", ...args]: string[], env = {}) {
  const child = spawn(program, args, {
    env: { ...process.env, HOME: home, XDG_RUNTIME_DIR: home, ...env },
    stdio: ["pipe", "pipe", "inherit"],
    // The program may be a script that starts the browser, so its whole group is ended.
    detached: true,
  });
  const ended = once(child, "exit");
  t.after(async () => {
    if (child.pid !== undefined && child.exitCode === null) process.kill(-child.pid, "SIGKILL");
    await ended;
    await rm(home, { recursive: true, maxRetries: 5 });
  });
  return child;
}

export async function startQt(t: TestContext, engine: "qtwebengine" | "qtwebkit"): Promise<Engine> {
  const script = join(import.meta.dirname, "qt-browser.py");
  const child = startProgram(t, await createHome(), ["/usr/bin/python3", script, engine], {
    LC_ALL: "fr_FR.UTF-8",
    QT_QPA_PLATFORM: "offscreen",
    QT_QUICK_BACKEND: "software",
    QTWEBENGINE_CHROMIUM_FLAGS: "--no-sandbox --disable-gpu --force-prefers-reduced-motion",
  });
  const answers = createInterface(child.stdout)[Symbol.asyncIterator]();
  const send = async (command: string, argument: unknown) => {
    child.stdin.write(`${JSON.stringify([command, argument])}\n`);
    return JSON.parse((await answers.next()).value ?? assert.fail(`${engine} has ended`));
  };
  return {
    open: (url) => send("open", url),
    evaluate: (expression) => send("evaluate", expression),
    resize: (size) => send("resize", size),
    savePicture: (path) => send("picture", path),
  };
}

export async function startFirefox(t: TestContext, program: string): Promise<Engine> {
  const [home, port, closedPort] = [await createHome(), await freePort(), await freePort()];
  const preferences = {
    "marionette.port": port,
    "intl.accept_languages": "fr",
    "ui.prefersReducedMotion": 1,
    // Keeps Firefox from calling its maker. Requests to this machine use no proxy.
    "network.proxy.type": 1,
    "network.proxy.socks": "127.0.0.1",
    "network.proxy.socks_port": closedPort,
    "network.proxy.socks_remote_dns": true,
    "network.proxy.failover_direct": false,
  };
  const lines = Object.entries(preferences).map((pair) => `user_pref(${JSON.stringify(pair).slice(1, -1)});`);
  await writeFile(join(home, "user.js"), lines.join("\n"));
  startProgram(t, home, [program, "--headless", "--marionette", "--profile", home]).stdout.resume();
  const send = await connectMarionette(port);
  await send("NewSession", {});
  const evaluate = <Value>(expression: string) =>
    send<Value>("ExecuteScript", { script: `return ${expression}` });
  return {
    open: (url) => send("Navigate", { url }),
    evaluate,
    resize: ({ width, height }) =>
      until("the window's size", async () => {
        const toolbars = await evaluate<number>("outerHeight - innerHeight");
        await send("SetWindowRect", { width, height: height + Math.max(0, toolbars) });
        return (await evaluate(`innerWidth === ${width} && innerHeight === ${height}`)) || undefined;
      }),
    savePicture: async (path) =>
      writeFile(path, await send<string>("TakeScreenshot", { full: false }), "base64"),
  };
}

/** Returns a function that sends a WebDriver command in Firefox's own protocol. */
async function connectMarionette(port: number) {
  const tryToConnect = (): Promise<Socket | undefined> =>
    new Promise((resolve) => {
      const socket = connect(port, "127.0.0.1", () => resolve(socket)).on("error", () => resolve(undefined));
    });
  const socket = await until("Firefox to listen", tryToConnect, 120_000);
  const messages = readMessages(socket);
  // Firefox greets first.
  await messages.next();
  return async <Value>(command: string, parameters: object): Promise<Value> => {
    const text = JSON.stringify([0, 0, `WebDriver:${command}`, parameters]);
    socket.write(`${Buffer.byteLength(text)}:${text}`);
    const [, , error, result] = JSON.parse((await messages.next()).value ?? assert.fail("Firefox has ended"));
    assert.equal(error, null);
    return result?.value;
  };
}

/** Each message is its length, a colon and its JSON. Firefox sends the next only when asked. */
async function* readMessages(socket: Socket): AsyncGenerator<string, undefined> {
  let bytes = Buffer.alloc(0);
  for await (const piece of socket) {
    bytes = Buffer.concat([bytes, piece]);
    const colon = bytes.indexOf(":");
    if (colon < 0 || bytes.length <= colon + Number(bytes.toString("ascii", 0, colon))) continue;
    yield bytes.toString("utf8", colon + 1);
    bytes = Buffer.alloc(0);
  }
}
