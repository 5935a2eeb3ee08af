// Tests the list of who prints without TLS: its bounds, a restart, and who may see whom.
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { QueueName, UserId } from "#domain/ids.ts";
import { dayMs } from "#domain/time-units.ts";
import { maxPlainSenders, PlainSenders } from "#features/jobs/plain-senders.ts";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const openList = ({ box, data }: ServedBox, clock = new ManualClock(100 * dayMs)): Promise<PlainSenders> =>
  PlainSenders.open({ ...box.deps, data, clock, inherit: () => assert.fail("this release wrote the list") });

const jobFrom = (address: string, user?: UserId) =>
  ({
    sender: { strength: "named", named: "typed-name", address, ...(user ? { user } : {}) },
    queue: { name: "main" as QueueName },
  }) as const;

async function addUser(it: ServedBox, login: string, site: string): Promise<UserId> {
  await requestApi(it.socket, "POST", "/api/v1/users", { body: { login, name: login, site } });
  return it.box.deps.accounting.query({ name: "user-by-login", login })?.id ?? assert.fail();
}

test("the list of users printing without TLS covers a month and survives a restart", async () => {
  await using it = await startFurnishedApi();
  const clock = new ManualClock(100 * dayMs);
  const first = await openList(it, clock);
  clock.advance(1_000);
  for (let n = 0; n <= maxPlainSenders; n++) first.record(jobFrom(`fd00::${n}`));
  first.record(jobFrom("fd00::1"));
  await first.close();
  const list = await openList(it, clock);
  const [latest] = list.list();
  assert.deepEqual([list.list().length, latest?.address, latest?.jobs], [maxPlainSenders, "fd00::1", 2]);
  assert.equal(list.since(), clock.now());
  await list.close();
  const later = await openList(it, new ManualClock(131 * dayMs));
  assert.deepEqual(later.list(), []);
  await later.close();
  await writeFile(join(it.data, "plain-senders.json"), "{");
  const reopened = await openList(it, new ManualClock(140 * dayMs));
  assert.equal(reopened.since(), 140 * dayMs);
  await reopened.close();
});

test("the list of users printing without TLS omits closed accounts, and shows a site's operator only that site's users", async () => {
  await using it = await startFurnishedApi();
  const plainSenders = await openList(it);
  Object.assign(it.box.deps.plainSenders, { list: () => plainSenders.list() });
  const north = await addUser(it, "nora", "north");
  plainSenders.record(jobFrom("10.0.0.1", north));
  plainSenders.record(jobFrom("10.0.0.2", await addUser(it, "sam", "south")));
  plainSenders.record(jobFrom("10.0.0.3"));
  const seenBy = async (caller: ServedBox["socket"]): Promise<string[]> =>
    (await requestApi(caller, "GET", "/api/v1/plain-printing")).json.senders.map(
      ({ address }: { address: string }) => address,
    );
  assert.deepEqual(await seenBy(it.socket), ["10.0.0.3", "10.0.0.2", "10.0.0.1"]);
  const operator = await signInBrowser(it, "olga", ["operator"], { sites: ["north"] });
  assert.deepEqual(await seenBy(operator), ["10.0.0.1"]);
  assert.equal((await requestApi(it.socket, "DELETE", "/api/v1/users/nora")).status, 200);
  assert.deepEqual(await seenBy(it.socket), ["10.0.0.3", "10.0.0.2"]);
  await plainSenders.close();
  assert.doesNotMatch(
    await readFile(join(it.data, "plain-senders.json"), "utf8"),
    new RegExp(`${north}|10\\.0\\.0\\.1|typed-name`),
  );
});
