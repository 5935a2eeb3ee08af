// Tests messages to users. A message is stored together with the event that it reports, follows the user's
// preferences, and is deleted once confirmed. The number of messages is limited.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId, JobId, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { isMessageCurrent, type Message, withMessage } from "#domain/reports/user-notification.ts";
import { dayMs } from "#domain/time-units.ts";
import { keys } from "#state/storage/keys.ts";
import { messageSentence } from "#words/messages.ts";
import { acceptTestJob, amelie, byBox, createSchool, hall, operator } from "../school.ts";
import { box, type World } from "../world.ts";

const notices = {
  events: { printed: "info", refunded: "confirm", expired: "info", "credit-low": "info", refused: "info" },
  lowCredit: money(5_000),
} as const;

const messagesOf = (world: World): readonly Message[] =>
  (world.get(keys.messages(amelie)) ?? []) as readonly Message[];
const message = (id: string, notice: Message["notice"], at: number): Message => ({
  id,
  at,
  event: "printed",
  notice,
});

test("a user's notification preference is stored per event, and clearing one leaves their other preferences unchanged", () => {
  const world = createSchool();
  world.must({ name: "set-notices", by: operator, notices });
  const { revision } = world;
  world.must({ name: "set-notices", by: operator, notices });
  assert.equal(world.revision, revision, "the same again changes nothing");
  world.must({ name: "choose-notice", by: operator, user: amelie, event: "printed", notice: "none" });
  assert.deepEqual(
    world.must({ name: "choose-notice", by: operator, user: amelie, event: "expired", notice: "confirm" })
      .notices,
    {
      printed: "none",
      expired: "confirm",
    },
  );
  assert.deepEqual(
    world.must({ name: "choose-notice", by: operator, user: amelie, event: "expired" }).notices,
    { printed: "none" },
  );
});

test("a user who acknowledges a notification on any device removes only that notification", () => {
  const world = createSchool();
  world.apply(
    new Map([
      [keys.messages(amelie), [message("a", "confirm", world.now), message("b", "confirm", world.now)]],
    ]),
  );
  for (const _ of ["here", "there"])
    world.must({ name: "confirm-message", by: operator, user: amelie, message: "a" });
  assert.deepEqual(
    messagesOf(world).map(({ id }) => id),
    ["b"],
  );
});

test("a user's message list holds at most 20 messages, with at most five informational ones, which expire after an hour", () => {
  let messages: readonly Message[] = [];
  for (let n = 0; n < 40; n++)
    messages = withMessage(messages, message(`m${n}`, n % 2 ? "confirm" : "info", n), n);
  assert.equal(messages.filter(({ notice }) => notice === "info").length, 5);
  assert.equal(messages.length, 20);
  const later = withMessage(messages, message("later", "info", 4_000_000), 4_000_000);
  assert.deepEqual(
    later.filter(({ notice }) => notice === "info").map(({ id }) => id),
    ["later"],
  );
  const long = withMessage([], { ...message("long", "info", 0), title: "x".repeat(10_000) }, 0);
  assert.equal(long[0]?.title?.length, 80);
  assert.equal(withMessage(long, message("long", "info", 1), 1).length, 1, "one deed is told once");
});

test("a user is notified of a refused job at most once a minute, however often the client retries", () => {
  const world = createSchool();
  world.must({ name: "set-notices", by: operator, notices });
  const refusal = { refused: "account-limit-reached", with: { missing: 4_000 } } as const;
  const refused = (title: string) =>
    world.must({ name: "tell-refusal", by: operator, user: amelie, title, refusal });
  for (const title of ["Essay", "Essay", "Plan"]) refused(title);
  assert.deepEqual(
    messagesOf(world).map(({ title, problem, facts }) => [title, problem, facts]),
    [
      ["Essay", "account-limit-reached", { missing: 4_000 }],
      ["Plan", "account-limit-reached", { missing: 4_000 }],
    ],
  );
  world.now += 60_000;
  refused("Essay");
  assert.equal(messagesOf(world).length, 3);
});

test("a top-up clears the user's low-credit messages and keeps the others", () => {
  const world = createSchool();
  const low = { ...message("low", "confirm", world.now), event: "credit-low" } as const;
  world.apply(new Map([[keys.messages(amelie), [low, message("printed", "info", world.now)]]]));
  world.must({ name: "set-notices", by: operator, notices });
  const refusal = { refused: "account-limit-reached", with: { missing: 4_000 } } as const;
  world.must({ name: "tell-refusal", by: operator, user: amelie, title: "Essay", refusal });
  const move = { by: operator, user: amelie, reason: "cash desk" };
  world.must({ name: "adjust", id: "less" as CommandId, ...move, amount: money(-100) });
  assert.equal(messagesOf(world).length, 3);
  world.must({ name: "top-up", id: "more" as CommandId, ...move, amount: money(10_000) });
  assert.deepEqual(
    messagesOf(world).map(({ id }) => id),
    ["printed"],
  );
});

test("after a top-up, the user is reminded of a job that lacked credit until that job is gone", () => {
  const world = acceptTestJob(createSchool());
  world.must({ name: "set-notices", by: operator, notices });
  const job = "j1" as JobId;
  const refusal = { refused: "account-limit-reached", with: { missing: 4_000 } } as const;
  world.must({ name: "tell-refusal", by: operator, user: amelie, title: "Essay", job, refusal });
  const listMessages = (): string[] =>
    messagesOf(world).map((one) => messageSentence("en", one, "EUR", one.title ?? ""));
  assert.match(
    listMessages().join(),
    /^Not enough credit for “Essay”: you need €0\.40 more\. Add credit, then print it/,
  );
  world.must({
    name: "top-up",
    id: "more" as CommandId,
    by: operator,
    user: amelie,
    reason: "cash desk",
    amount: money(10_000),
  });
  assert.match(listMessages().join(), /^“Essay” is ready/);
  world.must({ name: "cancel-job", by: { kind: "user", name: "amelie" }, job, reason: "unwanted" });
  assert.deepEqual(listMessages(), []);
});

test("the unauthenticated sender of a direct-print job is told that the job is ready and needs their confirmation", () => {
  const world = acceptTestJob(createSchool(money(50_000), "direct"));
  world.must({ name: "set-notices", by: operator, notices });
  const job = "j1" as JobId;
  const refusal = world.execute({ name: "reserve", job, printer: hall, settler: box, by: byBox });
  assert.ok(isRefusal(refusal));
  world.must({ name: "tell-refusal", by: operator, user: amelie, title: "Essay", job, refusal });
  const [message] = messagesOf(world);
  assert.match(
    message ? messageSentence("en", message, "EUR", "Essay") : "",
    /^“Essay” is ready\. Confirm it in the portal or at the printer\.$/,
  );
  const bob = "u-bob" as UserId;
  world.must({ name: "add-user", by: operator, user: bob, login: "bob", displayName: "Bob", limited: true });
  world.must({ name: "assign-job", by: operator, job, user: bob, reason: "his" });
  assert.deepEqual(
    messagesOf(world).map((each) => [each.notice, messageSentence("en", each, "EUR", "Essay")]),
    [["confirm", "The front desk gave “Essay” to Bob."]],
  );
});

test("a user is warned before a job expires, and still reads days later that it has expired", () => {
  const world = acceptTestJob(createSchool());
  world.must({
    name: "set-notices",
    by: operator,
    notices: { ...notices, events: { ...notices.events, expired: "info" } },
  });
  const job = "j1" as JobId;
  const until = Date.UTC(2026, 0, 9, 14, 30);
  for (let n = 0; n < 2; n++) world.must({ name: "warn-expiry", by: byBox, job, until });
  const listMessages = (): string[] =>
    messagesOf(world).map((one) => messageSentence("en", one, "EUR", one.title ?? "", "Europe/Paris"));
  assert.deepEqual(listMessages(), ["“title of j1” will be deleted on 9 Jan 2026, 15:30. Print it before."]);
  world.must({ name: "cancel-job", by: byBox, job, reason: "retention" });
  assert.deepEqual(listMessages(), ["“title of j1” expired. Send it again to print it."]);
  assert.ok(messagesOf(world).every((message) => isMessageCurrent(message, world.now + 3 * dayMs)));
});
