// Tests the trial of a release through the API.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { QueueName } from "#domain/ids.ts";
import type { TrialView } from "#features/who-may-what/routes/trial.ts";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { colorCapabilities, hall, operator } from "#test/daemon/state/school.ts";

const toLines = (steps: TrialView["steps"]): string[] =>
  steps.map(({ outcome, title, sentence }) => `${outcome} ${title}: ${sentence}`.replaceAll("\u00a0", " "));

test("a dry run of printing a job explains a refusal, suggests alternatives and stores nothing", async () => {
  await using it = await startFurnishedApi();
  const call = async (method: string, path: string, body: object, language = "en") => {
    const answer = await requestApi(it.socket, method, `/api/v1/${path}`, {
      body,
      headers: { "accept-language": language },
    });
    assert.ok(answer.status < 300, answer.text);
    return answer.json;
  };
  it.box.world.must({ name: "report-printer", by: operator, printer: hall, capabilities: colorCapabilities });
  await call("PATCH", "users/ann", { groups: ["6e", "club"] });
  await call("PUT", "rights/6e", { ticks: { "print-color": "never" } });
  await call("PUT", "rights/club", { ticks: { print: true, "print-color": true } });
  await call("PUT", "quotas/group/6e", { pages: 10, span: "month", offered: true, beyond: "refuse" });
  const { accounting } = it.box.deps;
  const before = accounting.revision;
  const attempt = (body: object, language?: string): Promise<TrialView> =>
    call("POST", "limits/trial", { login: "ann", printer: "hall", ...body }, language);

  const color = await attempt({ pages: 4, colorPages: 4 }, "fr");
  assert.deepEqual(
    [color.title, color.summary, color.code],
    ["Refusé en couleur", "Possible en noir. Gratuit pour cette personne.", "right-missing"],
  );
  assert.deepEqual(toLines(color.steps), [
    "passed Ses groupes: 6e et club.",
    "passed L'imprimante: « hall » est toujours ouverte.",
    "passed Les règles: Aucune règle ne s'applique.",
    "refused Droits: Impression couleur : jamais pour « 6e ». Cela l'emporte sur « club ».",
  ]);
  assert.deepEqual(
    color.ways[0]?.steps.map(({ code }) => code),
    ["right-given", "quota-offers", "offered"],
  );

  const long = await attempt({ pages: 25 });
  assert.equal(toLines(long.steps).at(-1), "refused Limit: Over quota: 10 pages left this month.");
  assert.deepEqual(
    long.ways.map(({ way, pages }) => [way, pages]),
    [["fewer-pages", 10]],
  );
  const copies = await attempt({ pages: 3, copies: 9 });
  assert.deepEqual(
    copies.ways.map(({ way, copies: n }) => [way, n]),
    [["fewer-copies", 3]],
  );
  const allowed = await attempt({ pages: 10 });
  assert.deepEqual([allowed.verdict, allowed.cost], ["allowed", { price: 0, purse: "credit", offered: 10 }]);
  assert.equal(accounting.revision, before);

  const rule = {
    id: "night",
    title: "Night",
    when: { hours: { from: "18:00", to: "24:00" } },
    action: { do: "refuse" },
  };
  await call("PUT", "rules", { rules: [rule], version: 0 });
  assert.equal((await attempt({ at: Date.UTC(2040, 0, 5, 10) })).verdict, "allowed");
  const late = await attempt({ at: Date.UTC(2040, 0, 5, 21) });
  assert.deepEqual(
    late.steps.map(({ code }) => code),
    ["groups", "rule-applies", "rule-refuses"],
  );
});

test("a dry run of printing a job reports input that it does not recognise", async () => {
  await using it = await startFurnishedApi();
  const codeOf = async (body: object): Promise<string> =>
    (
      await requestApi(it.socket, "POST", "/api/v1/limits/trial", {
        body: { login: "ann", printer: "hall", ...body },
      })
    ).json.code;
  assert.equal(await codeOf({ pages: 2, colorPages: 3 }), "bad-input");
  for (const unknown of [
    { login: "nobody" },
    { printer: "attic" },
    { queue: "other" },
    { activity: "chess" },
  ])
    assert.equal(await codeOf(unknown), "no-such-thing");
  assert.equal(await codeOf({ purse: "establishment" }), "purse-not-allowed");
});

test("a dry run uses the ordinary queue, and tells a question about the size or an approval from a refusal", async () => {
  await using it = await startFurnishedApi();
  const call = async (method: string, path: string, body: object) => {
    const answer = await requestApi(it.socket, method, `/api/v1/${path}`, { body });
    assert.ok(answer.status < 300, answer.text);
    return answer.json;
  };
  const attempt = (body = {}): Promise<TrialView> =>
    call("POST", "limits/trial", { login: "ann", printer: "hall", ...body });
  const main = it.box.deps.accounting.query({ name: "queue", queue: "main" as QueueName });
  assert.ok(main);
  const secret = { ...main, name: "a-secret" as QueueName, confidential: true };
  it.box.world.must({ name: "set-queue", by: operator, queue: secret, makeDefault: false });
  await call("PUT", "queues/annex", { mode: "pull", printers: ["hall"] });
  const { verdict, queue } = await attempt();
  assert.deepEqual([verdict, queue], ["allowed", "main"]);

  const capabilities = { ...colorCapabilities, media: ["na_letter_8.5x11in"] };
  it.box.world.must({ name: "report-printer", by: operator, printer: hall, capabilities });
  const large = await attempt({ size: "a3" });
  assert.deepEqual([large.verdict, large.code], ["asks", "size-changes"]);

  await call("POST", "users", { login: "boss", name: "Boss" });
  const action = { do: "approve", approver: { kind: "person", name: "boss" } };
  await call("PUT", "rules", { rules: [{ id: "ask", when: {}, action }], version: 0 });
  assert.equal((await attempt({ size: "letter" })).title, "Needs approval");
});
