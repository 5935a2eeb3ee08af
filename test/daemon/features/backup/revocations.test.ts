// Tests which records of a restored state a later credential log changes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { reduceRecord } from "#features/backup/credentials/credential-records.ts";
import { listRevocations } from "#features/backup/credentials/revocations.ts";

type Records = Readonly<Record<string, object>>;

/** Returns the backup's records after the log of `present` was applied. */
function restore(backup: Records, present: Records, isWhole = true): Records {
  const stored = Object.entries(backup).map(([key, record]) => ({ key, value: JSON.stringify(record) }));
  const state = {
    revision: 1,
    get: () => undefined,
    scan: (prefix: string) => stored.filter(({ key }) => key.startsWith(prefix)),
  };
  const records = new Map<string, object>();
  for (const [key, record] of Object.entries(present)) {
    const reduced = reduceRecord(key, record);
    if (reduced) records.set(key, JSON.parse(JSON.stringify(reduced)));
  }
  const writes = listRevocations({ state, logged: { records, isWhole } });
  return JSON.parse(JSON.stringify({ ...backup, ...Object.fromEntries(writes) }));
}

const zoe = { id: "zoe", login: "zoe", name: "Zoé", cards: [], closed: false };

test("a restore keeps a later suspension, and does not revive a reset link that was used", () => {
  const suspension = { reason: "Flyers", zone: "UTC", since: 5 };
  assert.deepEqual(
    restore(
      { "/q/user/zoe": { ...zoe, resetLink: { link: "link", endsAt: 9 } } },
      { "/q/user/zoe": { ...zoe, suspension } },
    ),
    { "/q/user/zoe": { ...zoe, suspension } },
  );
});

test("a used sign-in slip, its code and an old PIN are replaced by the credentials that the user chose later", () => {
  const slip = { password: "$slip$first", slip: { endsAt: 9, link: "link", code: "1.a" }, code: "1.a" };
  const chosen = { password: "chosen", pin: "new", code: "1.b", revoked: ["1.a"] };
  const code = { user: "zoe", digits: 7 };
  assert.deepEqual(
    restore(
      { "/q/user/zoe": { ...zoe, ...slip, pin: "old" }, "/q/code/1.a": code },
      { "/q/user/zoe": { ...zoe, ...chosen, name: "Renamed" }, "/q/code/1.b": code },
    ),
    { "/q/user/zoe": { ...zoe, ...chosen }, "/q/code/1.b": code },
  );
});

test("a card that went to somebody else opens only its new owner's account", () => {
  const paul = { ...zoe, id: "paul" };
  const present = {
    "/q/user/paul": { ...paul, cards: ["1.c"] },
    "/q/user/zoe": zoe,
    "/q/card/1.c": { user: "paul" },
  };
  const backup = {
    "/q/user/paul": paul,
    "/q/user/zoe": { ...zoe, cards: ["1.c"] },
    "/q/card/1.c": { user: "zoe" },
  };
  assert.deepEqual(restore(backup, present), present);
});

test("replaying the log can only restrict roles, their scope and an account's end date", () => {
  const scope = { sites: ["annex"] };
  assert.deepEqual(
    restore(
      { "/q/user/zoe": { ...zoe, roles: ["cashier", "operator"], endsAt: 5 } },
      { "/q/user/zoe": { ...zoe, roles: ["cashier", "auditor"], scope, endsAt: 9, leavingSince: 3 } },
    ),
    { "/q/user/zoe": { ...zoe, roles: ["cashier"], scope, endsAt: 5, leavingSince: 3 } },
  );
});

test("somebody who had left in the backup does not come back with what was revoked since", () => {
  const leaver = { ...zoe, leavingSince: 3 };
  assert.deepEqual(
    restore(
      {
        "/q/user/zoe": { ...leaver, roles: ["cashier"], email: "old@school.example" },
        "/q/factor/zoe": { user: "zoe", secret: "lost phone" },
      },
      { "/q/user/zoe": { ...zoe, roles: [], email: "new@school.example" } },
    ),
    { "/q/user/zoe": { ...leaver, roles: [], email: "new@school.example" } },
  );
});

const revocable = {
  "/q/token/t": { id: "t", user: "zoe" },
  "/q/delegation/zoe/paul": { from: "zoe", to: "paul" },
  "/q/factor/zoe": { user: "zoe", secret: "app" },
  "/q/recovery": { written: { hash: "old" } },
  "/q/source/entra": { name: "entra", token: { hash: "old" } },
  "/q/voucher-batch/b": { id: "b" },
  "/q/user/zoe": zoe,
};

test("addresses, delegations, second factors, tokens and the recovery code follow the log; newer ones stay out", () => {
  const changed = {
    "/q/recovery": { written: { hash: "new" } },
    "/q/source/entra": { name: "entra", token: { hash: "new" } },
    "/q/voucher-batch/b": { id: "b", ended: true },
    "/q/user/zoe": zoe,
  };
  assert.deepEqual(restore(revocable, { ...changed, "/q/token/newer": { id: "newer" } }), changed);
});

test("a record that is missing from a damaged log is not revoked", () => {
  assert.deepEqual(restore(revocable, { "/q/user/zoe": zoe }, false), revocable);
});
