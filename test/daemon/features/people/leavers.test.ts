// Tests that what a leaver was allowed ends, or is put before an administrator, and never goes to a newcomer.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId, SourceName, UserId } from "#domain/ids.ts";
import { noDelegationEnd } from "#domain/jobs/delegation.ts";
import { zero } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { dayMs } from "#domain/time-units.ts";
import { findIncidentRecipients } from "#features/notifications/index.ts";
import { listApprovers } from "#state/limits/print-approvers.ts";
import { readRuleBook } from "#state/limits/rule-books.ts";
import { keys } from "#state/storage/keys.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { setBudget } from "#test/daemon/state/limits/budget-fixtures.ts";
import { operator as by, desk } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";

const source = "office" as SourceName;

async function startOffice() {
  const it = await startTestApi();
  const { world, deps } = it.box;
  world.must({ name: "set-source", by, source: { name: source, kind: "directory", order: 1 } });
  world.must({ name: "begin-run", by, source, run: 1, box, full: true });
  const find = (id: UserId): User => world.get(keys.user(id)) as User;
  return {
    [Symbol.asyncDispose]: () => it[Symbol.asyncDispose](),
    world,
    settings: deps.settings.config,
    core: deps,
    query: deps.accounting.query,
    find,
    /** Reads a person from the directory, a second later. */
    read(name: string, login = name): UserId {
      world.now += 1_000;
      const user = `u-${name}` as UserId;
      const person = {
        user,
        returning: user,
        personId: `id-${name}`,
        login,
        cards: [{ index: `1.${name}` }],
      };
      const fields = { name, email: `${login}@office.example` };
      world.must({ name: "sync-person", by, source, run: 1, digest: "1", adopts: true, fields, ...person });
      return user;
    },
    leave(user: UserId): void {
      world.now += 1_000;
      if (world.must({ name: "leave-source", by, source, run: 1, user }).leavingSince !== undefined)
        world.must({ name: "close-user", by, user, jobs: [], reason: "left" });
    },
    get: async (path: string) => (await requestApi(it.socket, "GET", `/api/v1/${path}`)).json,
    async listFindings(): Promise<string[]> {
      const { findings } = (await requestApi(it.socket, "GET", "/api/v1/findings")).json;
      return findings.flatMap(({ code }: { code: string }) => (code.startsWith("leaver-") ? [code] : []));
    },
  };
}

test("delegations end both ways when somebody leaves, and stay ended when they come back", async () => {
  await using office = await startOffice();
  const [victoria, tom] = [office.read("victoria"), office.read("tom")];
  const delegate = (user: UserId, to: UserId) =>
    office.world.must({ name: "set-delegation", by, user, to, endsAt: noDelegationEnd });
  const count = (): number => office.query({ name: "delegations", user: victoria }).length;
  delegate(victoria, tom);
  delegate(tom, victoria);
  assert.equal(count(), 2);
  office.leave(tom);
  assert.equal(count(), 0);
  office.read("tom");
  assert.equal(count(), 0);
  delegate(victoria, tom);
  assert.equal(count(), 1);
});

test("an operator who leaves the directory loses account, card and role", async () => {
  await using office = await startOffice();
  const user = office.read("helen");
  office.world.must({ name: "change-user", by, user, change: { roles: ["operator"] } });
  office.leave(user);
  const { closed, cards, roles } = office.find(user);
  assert.deepEqual([closed, cards, roles], [true, [], undefined]);
});

test("an administrator who leaves the directory keeps only the console, and is reported until somebody decides", async () => {
  await using office = await startOffice();
  const user = office.read("ian");
  office.world.must({ name: "change-user", by, user, change: { roles: ["administrator"] } });
  office.leave(user);
  const { closed, cards, email } = office.find(user);
  assert.deepEqual(
    [closed, cards, email, await office.listFindings()],
    [false, [], undefined, ["leaver-role"]],
  );
  office.read("ian");
  assert.equal(office.find(user).leftSource, undefined);
  office.leave(user);
  office.world.must({ name: "change-user", by, user, change: { password: "hash" } });
  assert.equal(office.find(user).leftSource, undefined);
  assert.deepEqual(office.world.breaches(), []);
});

test("a budget whose head has left is reported until it has another, or has ended", async () => {
  await using office = await startOffice();
  const [john, jane] = [office.read("john"), office.read("jane")];
  const setHead = (manager: UserId) =>
    office.world.must({ name: "set-unit", by, unit: { kind: "activity", name: "grant", manager } });
  setHead(john);
  setBudget(office.world, { kind: "activity", name: "grant" }, {});
  assert.deepEqual(await office.listFindings(), []);
  office.leave(john);
  assert.deepEqual(await office.listFindings(), ["leaver-head"]);
  setHead(jane);
  assert.deepEqual(await office.listFindings(), []);
  office.leave(jane);
  setBudget(office.world, { kind: "activity", name: "grant" }, { lastDay: "2020-01-01" });
  assert.deepEqual(await office.listFindings(), []);
});

test("a leaver's address is reported wherever the box mails to it, until somebody present has it", async (t) => {
  await using office = await startOffice();
  const { world } = office;
  const sam = office.read("sam");
  const to = "Sam@office.example";
  t.mock.property(office.settings.mail, "anomalies", ["administrator", to, "help@lessor.example"]);
  const mail = { id: "m1", report: "costs", span: "month", as: "csv", language: "en", zone: "UTC" } as const;
  world.must({ name: "set-report-mail", by, mail: { ...mail, to: [to] } });
  const rules = [{ id: "tell", title: "Long jobs", when: {}, action: { do: "mail", to } }] as const;
  world.must({ name: "set-rules", by, rules, zone: "UTC" });
  assert.deepEqual(await office.listFindings(), []);
  office.leave(sam);
  assert.deepEqual((await office.listFindings()).sort(), ["leaver-alerts", "leaver-report", "leaver-rule"]);
  office.read("samuel", "sam");
  assert.deepEqual(await office.listFindings(), []);
});

test("alarms go to no address that only a leaver had", async (t) => {
  await using office = await startOffice();
  const sam = office.read("sam");
  t.mock.property(office.settings.mail, "anomalies", ["Sam@office.example", "help@lessor.example"]);
  const listRecipients = (): string[] => findIncidentRecipients(office.core, "").map(({ to }) => to);
  assert.deepEqual(listRecipients(), ["sam@office.example", "help@lessor.example"]);
  office.leave(sam);
  assert.deepEqual(listRecipients(), ["help@lessor.example"]);
});

test("the address of a joined account is a leaver's only once the kept account is closed", async (t) => {
  await using office = await startOffice();
  const [from, into] = [office.read("lee"), office.read("cho")];
  t.mock.property(office.settings.mail, "anomalies", ["lee@office.example"]);
  office.world.must({ name: "join-users", by, from, into });
  assert.deepEqual(await office.listFindings(), []);
  office.leave(into);
  assert.deepEqual(await office.listFindings(), ["leaver-alerts"]);
});

test("a newcomer does not approve in a leaver's place, and what still names the leaver is reported", async () => {
  await using office = await startOffice();
  const { world } = office;
  const [owner, john] = [office.read("victoria"), office.read("john", "jsmith")];
  const approver = { kind: "person", name: "jsmith" } as const;
  const rules = [{ id: "ask", when: {}, action: { do: "approve", approver } }] as const;
  const listAsked = (): UserId[] =>
    (readRuleBook(world.reader)?.rules ?? [])
      .flatMap(({ action }) => (action.do === "approve" ? action.approver : []))
      .flatMap((asked) => listApprovers({ ...world.reader }, asked, office.find(owner), []))
      .map(({ id }) => id);
  world.must({ name: "set-rules", by, rules, zone: "UTC" });
  assert.deepEqual(listAsked(), [john]);
  office.leave(john);
  const jane = office.read("jane", "jsmith");
  assert.deepEqual(listAsked(), []);
  assert.deepEqual(await office.listFindings(), ["leaver-rule"]);
  world.must({ name: "set-rules", by, rules: [{ ...rules[0], title: "Long jobs" }], zone: "UTC" });
  assert.deepEqual(listAsked(), [], "saving the rules names nobody anew");
  assert.deepEqual(await office.listFindings(), ["leaver-rule"]);
  world.must({ name: "set-rules", by, rules: [], zone: "UTC" });
  world.must({ name: "set-rules", by, rules, zone: "UTC" });
  assert.deepEqual(listAsked(), [jane]);
  office.leave(jane);
  world.now += 1_000;
  world.must({ name: "set-rules", by, rules, zone: "UTC" });
  office.read("jane", "jsmith");
  assert.deepEqual(listAsked(), [jane], "rules that were saved during an absence still name her");
});

test("a login means whoever had it at the time, also after a change of login and in older records", async () => {
  await using office = await startOffice();
  const { world } = office;
  const holders = (...times: number[]) =>
    times.map((at) => office.query({ name: "login-holder", login: "smith", at })?.name);
  const john = office.read("john", "smith");
  const johnsTime = world.now;
  office.leave(john);
  const jane = office.read("jane", "smith");
  const janesTime = world.now;
  assert.deepEqual(holders(johnsTime, janesTime), ["john", "jane"]);
  for (const id of [john, jane]) {
    const { loginSince: _since, ...older } = office.find(id);
    world.apply(new Map([[keys.user(id), older]]));
  }
  assert.deepEqual(holders(johnsTime, janesTime), ["john", "jane"]);
  office.read("jane", "jones");
  assert.deepEqual(holders(johnsTime, janesTime), ["john", "jane"]);
  office.read("joe", "smith");
  assert.deepEqual(holders(johnsTime, janesTime, world.now), ["john", "jane", "joe"]);
});

test("a till that a leaver left open is not the newcomer's", async () => {
  await using office = await startOffice();
  const { world } = office;
  const hire = (name: string): UserId => {
    const user = office.read(name, "smith");
    world.must({ name: "change-user", by, user, change: { roles: ["cashier"] } });
    return user;
  };
  const john = hire("john");
  const act = { by: { kind: "operator", name: "smith" }, till: desk.name } as const;
  world.must({ name: "set-till", by, till: desk });
  world.must({ name: "open-till", ...act, id: "open" as CommandId, float: zero });
  office.leave(john);
  hire("jane");
  assert.equal((await office.get("tills")).tills[0].open.name, "john");
  const amounts = { cash: zero, card: zero, cheque: zero };
  assert.partialDeepStrictEqual(
    world.execute({ name: "empty-till", ...act, id: "empty" as CommandId, amounts }),
    {
      refused: "till-open",
    },
  );
});

test("somebody who is added while the clock is ahead has their login once it is set right", async () => {
  await using office = await startOffice();
  const { world } = office;
  world.skew = 365 * dayMs;
  world.now += world.skew;
  const user = office.read("helen");
  assert.equal(office.query({ name: "login-holder", login: "helen", at: world.now - world.skew })?.id, user);
});
