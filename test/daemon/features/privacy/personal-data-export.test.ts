// Tests that a user's data export includes their copies, scans, budgets and approvals.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobRow, Row } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { maxExportedRows } from "#domain/people/personal-data-retention.ts";
import type { User } from "#domain/people/user.ts";
import {
  type PersonData,
  renderPersonalDataPage,
  withoutTitles,
} from "#features/privacy/personal-data-export.ts";
import type { Scan } from "#features/scans/scan-store.ts";
import { finishInTurns } from "#runtime/event-loop.ts";

const at = Date.UTC(2026, 0, 5, 8);
const user = { id: "u-1", login: "amelie", name: "Amélie", password: "a hash" } as unknown as User;
const row = {
  kind: "job",
  at,
  by: { kind: "box", name: "b" },
  title: "Copies",
  printer: "library",
  charged: 2800,
  impressions: 7,
};
const copies = { ...row, ended: "completed", service: "copy" } as unknown as JobRow;
const scan = {
  id: "s-1",
  at,
  scanner: "copier",
  name: "Contract <1>.pdf",
  pages: 3,
  owner: "u-1",
} as unknown as Scan;

const paying: PersonData["paying"] = {
  payer: { pays: "establishment" },
  joined: [{ kind: "activity", name: "theatre" }],
  left: [{ kind: "department", name: "Maths" }],
  headed: [{ kind: "department", name: "Lettres" }],
  approvals: [{ at, state: "declined", role: "approver", impressions: 2, price: money(4_000) }],
};

test("a personal data export includes copies, scans, budgets and approvals, but no secret", () => {
  const none = {
    cards: [],
    devices: [],
    pushed: [],
    passkeys: [],
    browsers: [],
    clouds: [],
    messages: [],
    waiting: [],
    refunds: [],
    payments: [],
  };
  const data: PersonData = { ...none, user, paying, scans: [scan], rows: [copies] };
  const render = (person: PersonData): string =>
    [
      ...renderPersonalDataPage(person, {
        language: "en",
        currency: "EUR",
        zone: "UTC",
        now: at,
        describeAct: ({ act }) => act,
      }),
    ].join("");
  const file = render(data);
  assert.match(file, /<td>copied<\/td><td>Copies<\/td><td>library<\/td><td>7<\/td><td>€0\.28<\/td>/);
  assert.match(file, /<td>Contract &lt;1&gt;\.pdf<\/td><td>copier<\/td><td>3<\/td>/);
  for (const cells of [
    ["Who pays", "the establishment"],
    ["Added to", "the budget of “theatre”"],
    ["Removed from", "the budget of “Maths”"],
    ["Head of", "Lettres"],
    ["Your answer", "declined", "2", "€0.40"],
  ])
    assert.ok(file.includes(`<td>${cells.join("</td><td>")}</td>`), cells[0]);
  assert.doesNotMatch(file, /a hash/);
  assert.match(
    render({ ...data, user: { ...user, patron: { barcode: "B200", category: "Adult", blocked: true } } }),
    /<td>B200<.*<td>Adult<.*<td>patron\.blocked</s,
  );
  const json = /<script type="application\/json" id="data">(.*)<\/script>/.exec(file)?.[1] ?? "";
  assert.deepEqual(JSON.parse(json).scans[0].name, "Contract <1>.pdf");

  assert.doesNotMatch(file, /is left out/);
  const rows = Array<Row>(maxExportedRows).fill({ kind: "alert", at } as Row);
  const long = render({ ...data, rows });
  assert.match(long, /What happened before .* is left out/);
});

test("a personal data export without titles also omits scan recipients", async () => {
  const sent = { ...scan, mailTo: "a@town.example", sentTo: ["b@town.example"], faxTo: "c@town.example" };
  const data = { user, rows: [], waiting: [], scans: [sent] } as unknown as PersonData;
  assert.deepEqual((await finishInTurns(withoutTitles(data))).scans, [{ ...scan, name: "" }]);
});
