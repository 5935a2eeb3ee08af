// A site of a main box and an ordinary one, each in a network namespace, for the day on which one is lost.

import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { namespaceLinks } from "#test/rig/namespaces.ts";
import { Site, until } from "#test/rig/site.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { password } from "./browser/console.ts";

export const [main, annex] = [0, 1] as const;

export interface TwoBoxes {
  readonly site: Site;
  readonly recoveryCode: string;
}

/** The people have nothing yet. */
export async function startTwoBoxes(t: TestContext, logins: readonly string[]): Promise<TwoBoxes> {
  const site = await Site.start({
    boxes: 2,
    links: (await namespaceLinks()) ?? assert.fail("no namespaces"),
  });
  t.after(() => site[Symbol.asyncDispose]());
  for (const login of ["odile", ...logins])
    await site.sendWithRetries(main, "POST", "users", { login, name: login, limited: true });
  await site.sendWithRetries(main, "PUT", "users/odile/password", { password });
  await site.sendWithRetries(main, "PATCH", "users/odile", { roles: ["administrator"] });
  const { code } = await site.sendWithRetries(main, "POST", "recovery-code", { login: "odile" });
  await site.formCluster(1);
  return { site, recoveryCode: String(code) };
}

export const payIn = (site: Site, at: number, login: string, amount: number, once: string) =>
  site.sendRequest(at, "POST", `users/${login}/top-ups`, { body: { amount, reason: "cash" }, once });

export const readBalance = async (site: Site, at: number, login: string): Promise<number> =>
  Number((await site.sendWithRetries(at, "GET", `users/${login}`))["balance"]);

export const waitUntilCutOff = (site: Site, at: number): Promise<unknown> =>
  until(async () => (await site.view(at))?.cutOffSince !== undefined, "the box notices the cut");

export const goOnAlone = (site: Site, at: number, proof?: string) =>
  site.sendRequest(at, "POST", "cluster/takeover", {
    body: { name: site.at(at).name, proof },
    timeoutMs: 90_000,
  });

export const waitUntilDeciding = (site: Site, at: number): Promise<unknown> =>
  untilEqualInCluster(
    "the box decides",
    async () => ({ role: (await site.view(at))?.role, isAlone: await site.isAlone(at) }),
    { role: "voter", isAlone: false },
  );

export async function assertSoundLedger(site: Site, at: number): Promise<void> {
  const { ok, sentence } = await site.sendWithRetries(at, "GET", "ledger/verification");
  assert.ok(ok, String(sentence));
}
