// Tests what becomes of an alias or a card that a source gives one person while another has it.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { BoxId, SourceName, UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { checkPerson, type FoundPerson } from "#features/directories/sources/source-person.ts";
import { syncPerson } from "#features/directories/sources/sync-writes.ts";
import { systemClock } from "#runtime/clock.ts";
import type { Command } from "#state/commands.ts";
import { ann, firstCommandAt, openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { testStart } from "#test/fakes/clock.ts";

const by = { kind: "operator", name: "cli" } as const;
const source = "school" as SourceName;
const email = "head@school.example";
const index = (number: string): string => `1.${number}`;

const buildPerson = (login: string, more: Partial<FoundPerson>): FoundPerson => ({
  ...{ id: `id-${login}`, row: login, login, fields: {}, disabled: false },
  ...more,
});

async function setUp(t: TestContext) {
  const data = await mkdtemp(join(tmpdir(), "quoin-names-"));
  const { accounting, close } = await openBooksFixture(data, () => testStart - firstCommandAt);
  t.after(async () => {
    await close();
    await rm(data, { recursive: true, force: true });
  });
  const must = async (command: Command): Promise<void> => {
    const outcome = await accounting.execute(command);
    assert.ok(!isRefusal(outcome), JSON.stringify(outcome));
  };
  await must({ name: "set-source", by, source: { name: source, kind: "directory" } });
  await must({ name: "begin-run", by, source, run: 1, box: "box" as BoxId, full: true });
  const deps = {
    ...{ accounting, clock: systemClock, pins: { add: () => undefined }, findBooking: () => undefined },
    secrets: { cardIndex: index, codeIndex: index, encrypt: index, mac: index, decrypt: index },
    language: () => "en" as const,
  };
  /** Returns what the run would name. */
  const sync = async (login: string, more: Partial<FoundPerson>): Promise<string[]> => {
    const named: string[] = [];
    await syncPerson(
      deps,
      { by, source, run: 1, terms: {}, report: ({ why, what }) => named.push(`${why} ${what}`) },
      { person: buildPerson(login, more), digest: "1", isNew: true },
    );
    return named;
  };
  const findByNameAndMail = () => [
    accounting.query({ name: "user-by-name", typed: email })?.login,
    accounting.query({ name: "user-by-email", email })?.login,
  ];
  const find = (login: string) => accounting.query({ name: "user-by-login", login }) ?? assert.fail(login);
  const setLogins = (user: UserId, logins: string[]) =>
    accounting.execute({ name: "change-user", by, user, change: { logins } });
  return { accounting, must, sync, find, findByNameAndMail, setLogins };
}

test("a sync reports aliases and cards that already belong to other users", async (t) => {
  const { sync, must, find } = await setUp(t);
  assert.deepEqual(await sync("omar", { aliases: [email] }), []);
  await must({ name: "add-card", by, user: find("omar").id, index: index("04a1b2c3") });
  assert.deepEqual(await sync("nora", { aliases: ["ann", email, "nora", "n.k"], cards: ["04a1b2c3"] }), [
    "alias-twice ann (ann)",
    `alias-twice ${email} (omar)`,
    "card-withheld C3",
  ]);
});

test("a directory takes over the account of its login, unless that has another name", async (t) => {
  const { sync, must, accounting } = await setUp(t);
  const [lea, marie] = ["lmartin", "marie"] as [UserId, UserId];
  await must({ name: "add-user", by, user: lea, login: lea, displayName: "Léa Martin", limited: true });
  await must({ name: "add-user", by, user: marie, login: marie, displayName: "Marie Roux", limited: true });
  await sync(lea, { fields: { name: "Léa Moreau" } });
  await sync(marie, { fields: { name: "ROUX, Marie" } });
  const names = [lea, marie].map((id) => accounting.query({ name: "user", id })?.name);
  assert.deepEqual(names, ["Léa Martin", "ROUX, Marie"]);
  assert.partialDeepStrictEqual(accounting.query({ name: "local-namesakes" }), [
    { local: { id: lea }, synced: { name: "Léa Moreau" } },
  ]);
});

test("a sync names and leaves out a removed card and a replaced code, and ends a found card that it drops", async (t) => {
  const { sync, find, must } = await setUp(t);
  const entry = { cards: ["04a1b2c3"], code: "11112222" };
  await sync("omar", entry);
  const card = { by, user: find("omar").id, index: index("04a1b2c3") };
  await must({ name: "remove-card", ...card });
  await must({ name: "set-code", ...card, index: index("33334444"), digits: 8 });
  assert.deepEqual(await sync("omar", entry), ["card-revoked C3", "code-revoked omar"]);
  assert.deepEqual([find("omar").cards, find("omar").code], [[], index("33334444")]);
  await must({ name: "add-card", ...card });
  await sync("omar", { cards: ["04a1b2d4"] });
  assert.deepEqual(find("omar").cards, [index("04a1b2d4")]);
  assert.deepEqual(await sync("omar", { cards: ["04a1b2c3"] }), [], "a source may reverse its own change");
});

test("a synced alias equal to another user's mail address does not divert that user's jobs", async (t) => {
  const { sync, find, must, findByNameAndMail } = await setUp(t);
  await sync("omar", { fields: { email } });
  assert.deepEqual(await sync("nora", { aliases: [email] }), [`alias-twice ${email} (omar)`]);
  assert.deepEqual(findByNameAndMail(), ["omar", "omar"]);
  await must({ name: "change-user", by, user: find("nora").id, change: { email } });
  assert.deepEqual(findByNameAndMail(), ["omar", "omar"], "an address that she typed herself proves nothing");
});

test("giving Ann the mail address that is Omar's directory alias does not give her the jobs that he mails", async (t) => {
  const { sync, must, findByNameAndMail } = await setUp(t);
  await sync("omar", { aliases: [email] });
  await must({ name: "change-user", by, user: ann, change: { email } });
  assert.deepEqual(findByNameAndMail(), ["omar", "omar"]);
  await must({ name: "change-user", by, user: ann, change: { email, enteredEmail: email } });
  assert.deepEqual(findByNameAndMail(), [undefined, undefined]);
});

test("a login alias synced from a directory cannot be reassigned by hand until that directory is removed", async (t) => {
  const { sync, must, find, setLogins } = await setUp(t);
  await sync("omar", { aliases: [email] });
  await setLogins(find("omar").id, ["o.said"]);
  assert.deepEqual(find("omar").logins, ["o.said", email]);
  assert.ok(isRefusal(await setLogins(ann, [email])));
  await must({ name: "remove-source", by, source });
  await setLogins(find("omar").id, []);
  assert.equal(find("omar").logins, undefined);
});

test("a directory sync reports an alias that is not a valid login", () => {
  const aliases = ["SCHOOL\\nora", "n_x#EXT#@t.example", "nora k@school.example", "n@school.example"];
  const { person, problems } = checkPerson(buildPerson("nora", { aliases }));
  assert.deepEqual(person?.aliases, ["n@school.example"]);
  assert.deepEqual(problems, [{ row: "nora", why: "bad-alias", what: "nora k@school.example" }]);
});

test("a SCIM token is revoked when its directory connection is changed to another type", async (t) => {
  const { accounting, must } = await setUp(t);
  const hasTokenAs = async (kind: "scim" | "list"): Promise<boolean> => {
    await must({ name: "set-source", by, source: { name: source, kind } });
    return accounting.query({ name: "source", source })?.token !== undefined;
  };
  await hasTokenAs("scim");
  await must({ name: "set-scim-token", by, source, hash: "h" });
  assert.deepEqual(
    [await hasTokenAs("scim"), await hasTokenAs("list"), await hasTokenAs("scim")],
    [true, false, false],
  );
});

test("a leaver's computer prints for nobody, although her address has become her manager's alias", async (t) => {
  const { accounting, sync, find, must } = await setUp(t);
  const whose = (sent: string) => {
    const match = accounting.query({ name: "sent-name", sent });
    return match.fits === "one" ? match.user.login : "nobody";
  };
  const [principal, own] = ["ruth@ad.school.example", "bob@school.example"];
  await sync("ruth", { fields: { email }, aliases: [email, principal] });
  await must({ name: "close-user", by, user: find("ruth").id, jobs: [], reason: "left" });
  await sync("robert", { aliases: [email, principal, own] });
  assert.deepEqual([email, principal, own].map(whose), ["nobody", "nobody", "robert"]);
});
