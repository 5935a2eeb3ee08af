// Tests that the ledger records who changed what: every command of an operator leaves a row in their name, with
// the values before and after where they matter.
import assert from "node:assert/strict";
import { test } from "node:test";
import { boxOutOfUseMs } from "#domain/boxes/box.ts";
import type { PriceName } from "#domain/ids.ts";
import type { AuditRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command, CommandName } from "#state/commands.ts";
import { findCommandEntry } from "#state/decide/command-list.ts";
import { fc } from "#test/runner/properties.ts";
import { by } from "../kept-fields-fixtures.ts";
import { samples } from "../kept-fields-samples.ts";
import { createSampleWorld } from "../sample-world.ts";
import { amelie, createSchool, owner } from "../school.ts";
import type { World } from "../world.ts";

/** The commands that may change the state without a ledger row, by the reason. */
const withoutRow: Readonly<Record<string, readonly CommandName[]>> = {
  "only a box sends it, about its own work": [
    "init-box",
    "report-box",
    "report-settings",
    "agree-settings",
    "withdraw-secret",
    "merge-activity-member",
    "end-secret-withdrawal",
    "report-incident",
    "report-alert",
    "notice-change",
    "record-meter",
    "report-printer",
    "report-encrypted-screen",
    "claim-mail-orders",
    "claim-received-mail",
    "claim-report-mail",
    "record-sign-in",
    "record-metadata",
    "spend-second-factor",
    "begin-nightly-backup",
    "end-nightly-backup",
    "record-backup",
    "take-update-turn",
    "report-update",
    "finish-rollout",
    "change-payment",
    "record-payment-finding",
    "withdraw-payment-finding",
    "keep-copy",
    "tell-scans",
    "give-reset-link",
    "refill-budget",
  ],
  "people send it only for themselves": [
    "place-order",
    "spend-slip-link",
    "answer-order",
    "add-push",
    "remove-push",
    "set-cloud-access",
    "set-scan-preferences",
    "remove-cloud-access",
    "choose-notice",
    "confirm-message",
    "begin-payment",
    "request-refund",
  ],
  "the row comes when the job, the run or the setting's change ends": [
    "reserve",
    "request-print-approval",
    "delete-later",
    "begin-run",
    "continue-run",
    "sync-person",
    "doubt-entry",
    "set-notices",
    "record-zone",
  ],
  "it reports prints, whose rows are in the name of the box": ["count-prints"],
  "it comes with the first SAML service, which has the row": ["set-saml-key"],
  "it keeps what a SCIM client sent, and the run that applies it has the rows": [
    "put-scim-resource",
    "delete-scim-resource",
    "change-scim-members",
    "forget-scim-records",
  ],
  "it ends an import, whose changes have the rows": ["remember-list"],
  "it continues a batch, whose first part has the row": ["add-vouchers"],
  "it counts a copy of a receipt, which the copy shows": ["hand-out-receipt"],
};

/** Commands with the permission `none` record what has happened, and are no operator's decision. */
const needsRow = (name: CommandName): boolean =>
  findCommandEntry(name)?.permission !== "none" && !Object.values(withoutRow).flat().includes(name);

/** The revision of each record of the state. */
const snapshot = ({ records }: World): Map<string, number> =>
  new Map([...records].flatMap(([key, { revision }]) => (key.startsWith("/q/") ? [[key, revision]] : [])));

test("every command with which an operator changes something leaves a ledger row in their name", async () => {
  const names = Object.keys(samples) as CommandName[];
  const recorded = new Set<CommandName>();
  const silent = new Set<CommandName>();
  const step = fc.record({ name: fc.constantFrom(...names), n: fc.nat(1_000) });
  for (const life of await fc.sample(fc.array(step, { minLength: 300, maxLength: 300 }), {
    numRuns: 40,
  })) {
    const world = createSampleWorld();
    for (const { name, n } of life) {
      const sample = { name, ...samples[name](world, n) } as Command;
      const command = needsRow(name) ? { ...sample, by } : sample;
      const before = snapshot(world);
      const rows = world.rows.length;
      world.now += n % 6 > 0 ? 60_000 : boxOutOfUseMs;
      if (isRefusal(world.execute(command)) || !needsRow(name)) continue;
      const after = snapshot(world);
      if (world.rows.slice(rows).some((row) => row.by.name === by.name)) recorded.add(name);
      else if (before.size !== after.size || [...after].some(([key, at]) => before.get(key) !== at))
        silent.add(name);
    }
  }
  assert.deepEqual([...silent], [], "these changed the state and left no row");
  const needing = names.filter(needsRow).length;
  assert.ok(recorded.size > 0.85 * needing, `only ${recorded.size} of ${needing} commands changed anything`);
});

const lastChanges = ({ rows }: World): AuditRow["changes"] => (rows.at(-1) as AuditRow).changes;

test("audit rows hold old and new roles, prices and quotas, but no password or mail address", () => {
  const world = createSchool();
  world.must({ name: "change-user", by, user: amelie, change: { roles: ["cashier"] } });
  const change = { roles: ["auditor"], password: "hash", email: "a@school.example" } as const;
  world.must({ name: "change-user", by, user: amelie, change });
  assert.deepEqual(lastChanges(world), [
    { field: "roles", before: ["cashier"], after: ["auditor"] },
    { field: "email" },
    { field: "password" },
  ]);

  const price = "special" as PriceName;
  world.must({ name: "set-price", by, profile: { name: price, mono: money(500), color: money(2_000) } });
  world.must({ name: "set-price", by, profile: { name: price, mono: money(0) } });
  assert.deepEqual(lastChanges(world), [{ field: "mono", before: 500, after: 0 }]);

  for (const quotaOwner of [owner, { kind: "group", name: "Élèves" } as const]) {
    for (const pages of [100, 250])
      world.must({
        name: "set-quota",
        by,
        quota: { owner: quotaOwner, limits: { pages }, span: "month", zone: "UTC" },
      });
    assert.deepEqual(lastChanges(world), [{ field: "pages", before: 100, after: 250 }]);
  }
});
