// Tests `npm run demo -- --library` through the links, logins and code that it prints.

import assert from "node:assert/strict";
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { test } from "node:test";
import type { Screen } from "#terminals/screen.ts";
import { cookieOf, requestApi } from "#test/daemon/http/api-fixture.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { allLanguages, languageOf } from "#words/index.ts";
import { readDemoLink, startDemo, demoTimeoutMs as timeout } from "../support/demo-run.ts";

async function openKiosk(kioskLink: string) {
  const { origin: url, hash } = new URL(kioskLink);
  const csrf = { "quoin-csrf": "kiosk" };
  const bound = await requestApi({ url, headers: csrf }, "POST", "/api/v1/kiosk", {
    body: { token: hash.slice(1) },
  });
  const headers = { ...csrf, cookie: cookieOf(bound) };
  const send = (path: string, body: object) =>
    untilEqual(
      `the kiosk to take ${path}`,
      async () => {
        const { status } = await requestApi({ url, headers }, "POST", `/api/v1/kiosk/${path}`, { body });
        return status;
      },
      200,
    );
  /** Returns the first value that `read` finds on a screen. */
  async function waitFor<T>(read: (screen: Screen) => T | undefined): Promise<T | undefined> {
    const live = await fetch(new URL("/api/v1/kiosk/live", url), { headers });
    const input = Readable.from(live.body ?? []);
    for await (const line of createInterface({ input })) {
      const { screen }: { screen?: Screen } = JSON.parse(line || "{}");
      const found = screen && read(screen);
      if (found === undefined) continue;
      input.on("error", () => undefined).destroy();
      return found;
    }
    return undefined;
  }
  return { send, waitFor };
}

test("the demo library is set up for patrons, visitors and photocopies", { timeout }, async (t) => {
  const output = await startDemo(t, "--library");
  const signIn = async (page: string) => {
    const { link, login, password } = readDemoLink(output, page);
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
  assert.equal(vocabulary, "library");
  assert.equal(languages, undefined, "chosen languages would win over that of the kiosk's browser");
  for (const asPerson of [asPatron, asLibrarian])
    assert.equal(
      (await asPerson("session")).language,
      undefined,
      "a profile's language wins over the browser's",
    );
  assert.equal((await asLibrarian("visits")).keepHours, 96);
  assert.equal((await asLibrarian("copiers")).copiers[0].control, "locked");
  const { steps } = await asLibrarian("first-run/steps");
  assert.deepEqual(
    steps.filter(({ state }: { state: string }) => state !== "done"),
    [
      { step: "mail", state: "waiting" },
      { step: "backup", state: "waiting" },
      { step: "ready", state: "waiting" },
    ],
  );
  const { send, waitFor } = await openKiosk(/^ +kiosk +(\S+)/m.exec(output)?.[1] ?? assert.fail(output));
  const [, code] = /type the code (\d{8}) /.exec(output) ?? assert.fail(output);
  await send("keys", { keys: `${code}#` });
  assert.partialDeepStrictEqual(await waitFor((screen) => (screen.state === "list" ? screen : undefined)), {
    visitorLanguage: languageOf(new Intl.Collator().resolvedOptions().locale, "fr", allLanguages),
  });
  await send("keys", { keys: "*" });
  await waitFor(({ state }) => state === "idle" || undefined);

  await send("coins", { amount: 20_000 });
  await send("copies", { function: "copy", pages: 6 });
  await send("keys", { keys: "*" });
  const receipt = await waitFor((screen) =>
    screen.state === "receipt" ? screen.ending?.receipt : undefined,
  );
  assert.partialDeepStrictEqual(receipt, { pages: 6, total: 9_000, returned: 11_000 });
});
