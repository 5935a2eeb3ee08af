// Tests importing another product's shared accounts: what each becomes, its members and its amount, and
// undoing the import in one step.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { CommandId, UserId } from "#domain/ids.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { AccountImporter } from "#features/lists/accounts/account-importer.ts";
import { parseAccountList } from "#features/lists/accounts/shared-accounts.ts";
import { PeopleImporter } from "#features/lists/importer.ts";
import { ImportRecords } from "#features/lists/undo-records.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { systemRandom as random } from "#runtime/random.ts";
import { openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { fakeBookedCredit } from "#test/fakes/booked-credit.ts";
import { readSheetRows } from "#test/fixtures/sheet-rows.ts";
import { buildWorkbook } from "#test/fixtures/workbooks.ts";

const by: Actor = { kind: "operator", name: "cli" };
const list = (rows: readonly string[]) =>
  (async function* () {
    yield Buffer.from(rows.join("\n"));
  })();
const index = (number: string): string => `1.${number}`;
const indexes = (number: string): readonly string[] => [index(number)];

/**
 * PaperCut's export, without a header row: name, part, enabled, code, credit, restricted, users, groups,
 * invoice, comments, notes.
 */
const exported = [
  "Physics\t\tY\t1001\t120.00\tY\tbob\tstaff\tUSER_CHOICE_OFF\tNO_COMMENT\tEvery lab",
  "Physics\tLab 2\tY\t1002\t30.50\tY\tbob, ghost\t\t\t\t",
  "Library\t\tY\t\t-12.00\tN\t\t[All Users]\t\t\t",
  "Old, closed = gone\t\tN\t\t5.00\tY\tbob\t\t\t\t",
  "\tNameless\tY\t\t1.00\tY\t\t\t\t\t",
  "Chess\t\tY\t\tmuch\tY\t\t\t\t\t",
  "physics\t\tY\t\t1.00\tY\t\t\t\t\t",
];

async function setUp(t: TestContext) {
  const data = await mkdtemp(join(tmpdir(), "quoin-accounts-"));
  const { accounting, close } = await openBooksFixture(data);
  t.after(async () => {
    await close();
    await rm(data, { recursive: true, force: true });
  });
  for (const [login, groups] of [
    ["bob", []],
    ["eve", ["Staff"]],
  ] as const)
    await accounting.execute({
      name: "add-user",
      by,
      user: `u-${login}` as UserId,
      login,
      displayName: login,
      limited: true,
      groups,
    });
  const records = new ImportRecords(join(data, "imports"));
  const secrets = {
    cardIndex: index,
    cardIndexes: indexes,
    codeIndex: index,
    codeIndexes: indexes,
    mac: index,
  };
  const pins = { add: () => undefined, takeBack: async () => new Map() };
  return {
    accounting,
    accounts: new AccountImporter({
      secrets,
      accounting,
      clock,
      random,
      records,
      zone: "UTC",
      currency: "EUR",
      language: "en",
    }),
    people: new PeopleImporter({
      currency: "EUR",
      accounting,
      secrets,
      clock,
      random,
      pins,
      records,
      zone: "UTC",
      ...fakeBookedCredit(() => []),
      hasPrintedSince: () => false,
      listActivitiesUsedSince: () => ["2703"],
    }),
    of: (login: string) => accounting.query({ name: "user-by-login", login }),
    budgets: () =>
      accounting
        .query({ name: "budgets" })
        .flatMap(({ owner }) => accounting.query({ name: "budget", owner }) ?? [])
        .map(({ budget: { owner, pays, unlimited, refill }, balance }) => [
          owner.name,
          balance,
          pays,
          unlimited ?? refill?.span,
        ]),
  };
}

const choices = { kind: "activity" } as const;

test("the import of shared accounts skips separator lines", async (t) => {
  const { accounts } = await setUp(t);
  const looked = await accounts.run(
    list(["Account Name,Balance", "-----,", "Physics,5.00", "```"]),
    by,
    choices,
  );
  assert.ok(!isRefusal(looked));
  assert.deepEqual([looked.added, ...looked.refused.map(({ why }) => why)], [1, "unnamed", "unnamed"]);
});

test("PaperCut's shared accounts are imported as billing codes, with their members and balance", async (t) => {
  const { accounting, accounts, people, of, budgets } = await setUp(t);
  const rehearsed = () => accounts.within({ accounting: accounting.rehearse(), isRehearsal: true });
  const looked = await rehearsed().run(list(exported), by, choices);
  assert.ok(!isRefusal(looked));
  const { added, members, unlimited, credit } = looked;
  assert.deepEqual(
    [added, members, unlimited, credit],
    [
      4,
      2,
      1,
      {
        listed: 1_455_000,
        parts: { credits: 1_575_000, debts: 0, runningTotals: -120_000 },
        booked: 1_555_000,
        already: 0,
        refused: 20_000,
        unreadable: 1,
        before: 0,
        after: 1_555_000,
      },
    ],
  );
  assert.deepEqual(looked.size, { kind: "import", people: 2, amount: 1_555_000, unlimited: true });
  assert.deepEqual(budgets(), [], "looking changes nothing");

  const done = await accounts.run(list(exported), by, choices);
  assert.ok(!isRefusal(done));
  assert.deepEqual(
    done.refused.map(({ row, why, what }) => [row, why, what]),
    [
      [2, "unknown-people", "ghost"],
      [3, "for-choosers", "Library"],
      [5, "unnamed", ""],
      [6, "bad-credit", "much"],
      [7, "name-twice", "1"],
    ],
  );
  assert.deepEqual(
    ["ann", "bob", "eve"].map((login) => of(login)?.activities),
    [undefined, ["Physics", "Physics / Lab 2"], ["Physics"]],
  );
  assert.deepEqual(budgets(), [
    ["Library", 0, true, true],
    ["Old closed gone", 50_000, true, undefined],
    ["Physics", 1_200_000, true, undefined],
    ["Physics / Lab 2", 305_000, true, undefined],
  ]);
  const units = accounting
    .query({ name: "units", kind: "activity" })
    .map(({ unit: { name, title, comment, closed } }) => [name, title, comment, closed]);
  assert.deepEqual(units, [
    ["Library", undefined, undefined, undefined],
    ["Old closed gone", "Old, closed = gone", undefined, true],
    ["Physics", undefined, "Every lab", undefined],
    ["Physics / Lab 2", undefined, undefined, undefined],
  ]);

  const again = await rehearsed().run(list(exported), by, choices);
  assert.ok(!isRefusal(again));
  assert.deepEqual(
    [again.added, again.changed, again.unchanged, again.members, again.credit.after, again.credit.already],
    [0, 0, 4, 0, 1_555_000, 1_555_000],
  );

  assert.deepEqual(
    (await people.past()).map(({ id, units: n }) => [id, n]),
    [[done.id, 4]],
  );
  assert.deepEqual(await people.undo(done.id, by), { undone: 6, kept: 0 });
  assert.deepEqual(
    [budgets(), accounting.query({ name: "units", kind: "activity" }), of("bob")?.activities],
    [[], [], undefined],
  );
});

test("importing shared accounts as departments overwrites neither an existing quota nor a user's department", async (t) => {
  const { accounting, accounts, people, of, budgets } = await setUp(t);
  const owner = { kind: "department", name: "Letters" } as const;
  await accounting.execute({
    name: "set-quota",
    by,
    quota: { owner, limits: { amount: 70_000, pages: 9 }, span: "month", zone: "UTC" },
  });
  await accounting.execute({
    name: "change-user",
    by,
    user: "u-eve" as UserId,
    change: { department: "Letters" },
  });
  const rows = ["Compte;Solde;Utilisateurs", "Letters;1 234,50;eve", "Sciences;10,00;bob, eve"];
  const done = await accounts.run(list(rows), by, { kind: "department", span: "month" });
  assert.ok(!isRefusal(done));
  assert.deepEqual(
    done.refused.map(({ row, why, what }) => [row, why, what]),
    [[2, "kept-quota", "Letters"]],
  );
  assert.deepEqual([of("bob")?.department, of("eve")?.department], ["Sciences", "Letters"]);
  assert.deepEqual(budgets(), [["Sciences", 100_000, true, "month"]]);
  await accounting.execute({
    name: "change-user",
    by,
    user: "u-eve" as UserId,
    change: { department: "Sciences" },
  });
  assert.deepEqual(await people.undo(done.id, by), { undone: 1, kept: 1 }, "Sciences has Eve by now");
  assert.deepEqual([of("bob")?.department, of("eve")?.department], [undefined, "Sciences"]);
});

test("importing accounts twice funds each budget once, and undo keeps a budget changed since", async (t) => {
  const { accounting, accounts, people, budgets } = await setUp(t);
  const rows = ["Account;Balance;Users", "Chess;10.00;bob", "Choir;;bob"];
  const [first] = await Promise.all([1, 2].map(() => accounts.run(list(rows), by, choices)));
  assert.ok(first && !isRefusal(first));
  assert.deepEqual(budgets(), [["Chess", 100_000, true, undefined]], "Choir says nothing of money");
  const owner = { kind: "activity", name: "Chess" } as const;
  await accounting.execute({
    name: "allocate-budget",
    id: "cut" as CommandId,
    by,
    owner,
    amount: money(-1_000),
    reason: "cut",
  });
  const again = await accounts.run(list(rows), by, choices);
  assert.ok(!isRefusal(again));
  assert.deepEqual(again.refused, [{ row: 2, why: "kept-budget", what: "Chess" }]);
  await people.undo(first.id, by);
  assert.deepEqual(budgets(), [["Chess", 99_000, true, undefined]]);
});

test("the import of shared accounts strips control characters from names, and refuses rows with overlong names", async () => {
  const rows = [
    ["Account", "Balance", "Notes"],
    ["<script>\u0007\nalert(1)</script>", "1,00", "n".repeat(10_000)],
    ["x".repeat(10_000), "1,00"],
    [`a${",".repeat(999)}`, "1,00"],
  ];
  const { accounts, refused } = finishAtOnce(
    parseAccountList(
      rows.map((cells, i) => ({ row: i + 1, cells })),
      "EUR",
    ),
  );
  assert.deepEqual(
    accounts.map(({ name, comment }) => [name, comment?.length]),
    [["<script> alert(1)</script>", 1_000]],
  );
  assert.deepEqual(
    refused.map(({ row, why }) => [row, why]),
    [
      [3, "long-name"],
      [4, "long-name"],
    ],
  );
});

test("in an account import, a manually chosen column mapping overrides the file's headers", async () => {
  const rows = await readSheetRows(Buffer.from("Konto;Rest\nChor;12,00\n"));
  assert.ok(typeof rows !== "string");
  const { accounts, refused } = finishAtOnce(parseAccountList(rows, "EUR", ["name", "credit"]));
  assert.deepEqual(
    accounts.map(({ name, credit }) => [name, credit]),
    [["Chor", 120_000]],
  );
  assert.deepEqual(
    refused.map(({ why }) => why),
    ["bad-credit"],
    "the unknown heads are a row like others",
  );
});

async function setUpFirm(t: TestContext) {
  const { accounting, accounts, people } = await setUp(t);
  return {
    people,
    bring: async (rows: readonly string[], closeMissing = false) => {
      const result = await accounts.run(list(rows), by, { ...choices, closeMissing });
      assert.ok(!isRefusal(result));
      return result;
    },
    stored: () =>
      accounting
        .query({ name: "units", kind: "activity" })
        .map(({ unit: { name, code, title, client, closed } }) =>
          [name, code, title, client, closed && "closed"].filter(Boolean).join("|"),
        )
        .sort(),
  };
}

const firstWeek = [
  "N° de projet;Intitulé;Maître d'ouvrage;État",
  "0042;Frais;;En cours",
  "2421;Bibliothèque;Ville;En cours",
  "2430;Cabinet;Rives;Terminé",
  "2431;Cabinet;Rives;",
];

test("a list of activities adds, renames, closes and reopens them by their codes, and is undone except where somebody printed", async (t) => {
  const { bring, stored, people } = await setUpFirm(t);
  await bring(firstWeek);
  const before = stored();
  const { id, added, changed, unchanged, refused } = await bring([
    "Project code,Project name,Client,Status",
    "42,Frais,,Open",
    "2421,Médiathèque,,Open",
    "2430,Cabinet,Tan,Open",
    "2431,Cabinet,Rives,Closed",
    "2702,Crèche,Ville,",
    "2702,Gare,Ville,",
    ",Villa,Ville,",
    "2703,Port,Ville,",
  ]);
  assert.deepEqual(
    [added, changed, unchanged, ...refused.map(({ why }) => why)],
    [2, 3, 1, "code-twice", "no-code"],
  );
  assert.deepEqual(stored(), [
    "0042|0042|Frais",
    "2421|2421|Médiathèque|Ville",
    "2430|2430|Cabinet|Tan",
    "2431|2431|Cabinet|Rives|closed",
    "2702|2702|Crèche|Ville",
    "2703|2703|Port|Ville",
  ]);
  assert.deepEqual(await people.undo(id, by), { undone: 4, kept: 1 });
  assert.deepEqual(stored(), [...before, "2703|2703|Port|Ville"]);
});

test("an activity that a list lacks stays open until the operator closes it, and a refused row keeps its own", async (t) => {
  const { bring, stored } = await setUpFirm(t);
  await bring(firstWeek);
  const rows = ["Code,Nom,Statut", "0042,Frais,Ouvert", "2421,Bibliothèque,peut-être"];
  assert.partialDeepStrictEqual(await bring(rows), {
    changed: 0,
    missing: { n: 1, names: ["2431 · Cabinet"] },
  });
  assert.equal((await bring(rows, true)).changed, 1);
  assert.deepEqual(
    stored()
      .filter((each) => each.endsWith("closed"))
      .map((each) => each.slice(0, 4)),
    ["2430", "2431"],
  );
});

test("projects that came as accounts with sub-accounts keep their names through later lists", async (t) => {
  const { bring, stored } = await setUpFirm(t);
  await bring(["Account,Sub-account,Active", "2421,Library,yes", "2430,Surgery,yes", "Office,Costs,yes"]);
  await bring(["Account,Sub-account,Active", "2421,Media library,yes"]);
  await bring(["Account,Sub-account,Active", "Office,Costs,no"]);
  await bring(["Code,Name,Status", "2430,Clinic,closed"]);
  assert.deepEqual(stored(), [
    "2421 / Library|2421|Media library",
    "2430 / Surgery|2430|Clinic|closed",
    "Office / Costs|closed",
  ]);
});

test("neither the answer N nor a column that counts the rows is taken for codes", () => {
  const read = (...rows: string[][]) =>
    finishAtOnce(
      parseAccountList(
        rows.map((cells, i) => ({ row: i + 1, cells })),
        "EUR",
      ),
    ).accounts.map(({ key, code }) => [key, code]);
  assert.deepEqual(read(["Chess", "", "N", "", "", "N"]), [["Chess", undefined]]);
  assert.deepEqual(read(["N°", "Nom"], ["1", "Chess"]), [["Chess", undefined]]);
  assert.deepEqual(read(["N°", "Nom"], ["24", "Chess"]), [["24", "24"]]);
});

test("a list of shared accounts keeps its names and loses no row for a code, a client or a status", async (t) => {
  const { bring, stored } = await setUpFirm(t);
  const lists = [
    ["Code,Title,Name,Status,Notes", "11,Mr,Chess,pending,", ",Ms,Choir,closed,"],
    ["Code,Account,Active,Status,Client", "7061,Arts,yes,closed,#N/A", "7061,Music,yes,,Town"],
    ["Ref,Account,Balance", "12,Drama,"],
    ["Project,Name,Balance", "2421,Library,"],
    ["Account,Sub-account", "6A,Maths"],
    ["Account,Sub-account", "6A,French"],
    ["Clients", "Garden"],
  ];
  for (const rows of lists) assert.deepEqual((await bring(rows)).refused, []);
  await bring(["Code,Name,Notes", "11,Chess club,"]);
  assert.deepEqual(stored(), [
    "2421|2421|Library",
    "6A / French",
    "6A / Maths",
    "Arts",
    "Chess|11|Chess club",
    "Choir|closed",
    "Clients",
    "Drama",
    "Garden",
    "Music|Town",
  ]);
});

test("a list without codes reopens nothing and closes no department, and says so", async (t) => {
  const { accounting, accounts } = await setUp(t);
  for (const [kind, closed, remarks] of [
    ["department", ["2402"], ["kept-open", "kept-closed"]],
    ["activity", ["2401", "2402"], ["kept-closed"]],
  ] as const) {
    await accounts.run(list(["Account,Active", "2401,yes", "2402,no"]), by, { kind });
    const again = await accounts.run(list(["Account,Active", "2401,no", "2402,yes"]), by, { kind });
    assert.ok(!isRefusal(again));
    const units = accounting.query({ name: "units", kind });
    assert.deepEqual(
      [units.flatMap(({ unit }) => (unit.closed ? unit.name : [])), again.refused.map(({ why }) => why)],
      [closed, remarks],
    );
  }
});

test("a department keeps the first of two columns of names, though it reads like codes", () => {
  const rows = [
    ["Department", "Name"],
    ["2401", "Arts"],
  ].map((cells, i) => ({ row: i + 1, cells }));
  const { accounts } = finishAtOnce(parseAccountList(rows, "EUR", undefined, ["code", "client"]));
  assert.partialDeepStrictEqual(accounts, [{ key: "2401" }]);
});

test("a workbook's numeric codes are read as they are shown", async () => {
  const text = (cell: string) => `<c t="inlineStr"><is><t>${cell}</t></is></c>`;
  const cells = [
    text("Code") + text("Nom"),
    `<c s="1"><v>0</v></c>${text("Frais")}`,
    `<c><v>2421</v></c>${text("Bibliothèque")}`,
  ];
  const styles =
    '<numFmts><numFmt numFmtId="164" formatCode="0000"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs>';
  const sheet = cells.map((row, i) => `<row r="${i + 1}">${row}</row>`).join("");
  const rows = await readSheetRows(buildWorkbook(sheet, undefined, styles));
  assert.ok(typeof rows !== "string");
  assert.deepEqual(
    finishAtOnce(parseAccountList(rows, "EUR")).accounts.map(({ key, code }) => [key, code]),
    [
      ["0000", "0000"],
      ["2421", "2421"],
    ],
  );
});
