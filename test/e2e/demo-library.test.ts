// Tests `npm run demo -- --library` through the links, logins and code that it prints.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { newDirectory, removeDirectory } from "./box-process.ts";
import { demoTimeoutMs as timeout } from "./demo-run.ts";
import { cookieOf, requestApi } from "../daemon/http/api-fixture.ts";

test("the demo library is set up for patrons, visitors and photocopies", { timeout }, async (t) => {
  const directory = await newDirectory();
  const { NODE_TEST_CONTEXT: _outer, ...env } = process.env;
  const demo = spawn(process.execPath, [join(import.meta.dirname, "../../daemon/demo.ts"), "--library"], {
    env: { ...env, TMPDIR: directory },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(demo, "exit");
  t.after(async () => {
    demo.kill("SIGINT");
    await exited;
    await removeDirectory(directory);
  });
  let output = "";
  for await (const line of createInterface({ input: demo.stdout })) {
    output += `${line}\n`;
    if (line.startsWith("Its queue is")) break;
  }
  const signIn = async (page: string) => {
    const [, link = "", login, password] =
      new RegExp(`^ +${page} +(\\S+) +\\((\\S+), (\\S+)\\)`, "m").exec(output) ?? assert.fail(output);
    const url = new URL(link).origin;
    const cookie = cookieOf(
      await requestApi({ url }, "POST", "/api/v1/session", { body: { login, password } }),
    );
    return async (path: string) =>
      (await requestApi({ url, headers: { cookie } }, "GET", `/api/v1/${path}`)).json;
  };
  const asPatron = await signIn("portal");
  assert.equal((await asPatron("me/jobs")).jobs.length, 1);
  const asLibrarian = await signIn("console");
  const { vocabulary, languages } = await asLibrarian("establishment");
  assert.deepEqual([vocabulary, languages.length], ["library", 6]);
  assert.equal((await asLibrarian("visits")).keepHours, 24);
  assert.match(output, /type the code \d{8} /);
  assert.equal((await asLibrarian("copiers")).copiers[0].control, "locked");
  const { steps } = await asLibrarian("first-run/steps");
  assert.deepEqual(
    steps.filter(({ state }: { state: string }) => state !== "done"),
    [
      { step: "mail", state: "waiting" },
      { step: "ready", state: "waiting" },
    ],
  );
});
