// Tests the accounting export over the command line and the API: its settings, its refusals and its files' bytes.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { rowId } from "#domain/ids.ts";
import { WrittenLedger } from "#test/daemon/books/journal-fixtures.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";
import { closingOf, letters } from "#test/daemon/state/limits/budget-fixtures.ts";

test("the CSV and FEC files of a closed month keep their bytes, and typed text stays text", async () => {
  await using it = await startFurnishedApi();
  const run = (...words: string[]) => runQuoinInProcess(["month", ...words, "--data", it.data]);
  const save = async (file: string, ...flags: string[]): Promise<string> => {
    const { code, stderr } = await run("entries", "2020-02", `${it.data}/${file}`, ...flags);
    return code === 0 ? readFile(`${it.data}/${file}`, "utf8") : stderr;
  };
  const ledger = new WrittenLedger();
  ledger.month = "2020-01";
  ledger.post("top-up", { "user.bob": 50_000, online: -50_000 });
  ledger.close("2020-01");
  ledger.post("charge", { "budget.department.lettres": -12_345_650, revenue: 12_345_650 });
  const closing = {
    ...closingOf("2020-02"),
    series: "KQZ",
    budgets: [{ ...letters, code: "=A1", title: 'Arts|"x";\ty' }],
  };
  ledger.audit({ id: rowId("month.2020-02", 0), at: closing.to, closing });
  it.box.world.rows.push(...ledger.rows);

  assert.match(await save("a.csv"), /no account numbers yet/);
  assert.match((await run("accounts")).stdout, /sales +4000[\s\S]*proposed numbers/);
  await run("accounts", "--file-language", "fr", "--journal-code", "OD", "--account", "budget-use=6068");
  const label = "Dépenses des budgets - tardif pour 2020-01";
  const csv = await save("b.csv");
  assert.deepEqual(csv.split("\r\n"), [
    "\uFEFFJournal;Écriture;Date;Pièce;Compte;Intitulé;Code budgétaire;Budget;Libellé;Débit;Crédit;Devise",
    `OD;2;2020-02-29;2020-02-KQZ;6068;Dépenses des budgets;'=A1;"Arts|""x"";\ty";"${label} - Arts|""x"";\ty";1234,57;0,00;EUR`,
    `OD;2;2020-02-29;2020-02-KQZ;606490;Coûts répartis;;;${label};0,00;1234,57;EUR`,
    "",
  ]);
  assert.deepEqual((await save("c.txt", "--year")).replaceAll("\t", "~").split("\r\n"), [
    "JournalCode~JournalLib~EcritureNum~EcritureDate~CompteNum~CompteLib~CompAuxNum~CompAuxLib~PieceRef~PieceDate~EcritureLib~Debit~Credit~EcritureLet~DateLet~ValidDate~Montantdevise~Idevise",
    "OD~Impressions~1~20200131~511600~Paiements en ligne~~~2020-01~20200131~Paiements en ligne~5,00~0,00~~~20200201~~",
    "OD~Impressions~1~20200131~419100~Crédit dû aux usagers~~~2020-01~20200131~Paiements en ligne~0,00~5,00~~~20200201~~",
    `OD~Impressions~2~20200229~6068~Dépenses des budgets~'=A1~Arts 'x'; y~2020-02-KQZ~20200229~${label} - Arts 'x'; y~1234,57~0,00~~~20200301~~`,
    `OD~Impressions~2~20200229~606490~Coûts répartis~~~2020-02-KQZ~20200229~${label}~0,00~1234,57~~~20200301~~`,
    "",
  ]);
  const nameOf = async (span: string) =>
    `${(await ask(it.socket, `GET /closed-months/2020-02/entries/file?as=fec&span=${span}`)).headers["content-disposition"]}`;
  assert.match(await nameOf("year"), /FEC20200229\.txt/);
  assert.match(await nameOf("month"), /FEC20200229_2020-02\.txt/);
  assert.match((await run("totals", "2020-02")).stdout, /Credit still owed: €5\.00/);

  await run("accounts", "--account", "budget-use=Expenses:Print", "--file-language", "en");
  assert.equal(await save("d.csv"), csv);
  assert.equal(await save("e.csv", "--current-accounts"), csv.replace("6068", "Expenses:Print"));
  assert.match(await save("f.fec", "--current-accounts"), /three digits, unlike “Expenses:Print”/);
  assert.match(
    JSON.stringify(await must(it.socket, "GET /audit/changes")),
    /6068 \(Spending of budgets\) → Expenses:Print/,
  );
  assert.match((await run("totals", "2020-03")).stderr, /isn't closed/);
  assert.match((await run("accounts", "--account", "sails=706")).stderr, /The names are: credit, /);
});

test("malformed or outdated settings of the export are refused", async () => {
  await using it = await startFurnishedApi();
  assert.equal((await must(it.socket, "PATCH /bookkeeping", { siren: "123 456 789" })).siren, "123456789");
  for (const body of [
    { journalCode: "A|B" },
    { siren: "12" },
    { firstMonth: 13 },
    { accounts: { sales: "" } },
    { accounts: { sales: "=1" } },
    { accounts: { sails: "706" } },
  ])
    assert.equal(
      (await ask(it.socket, "PATCH /bookkeeping", body)).json.code,
      "bad-input",
      JSON.stringify(body),
    );
  assert.equal((await ask(it.socket, "PATCH /bookkeeping", { version: 0 })).json.code, "changed-meanwhile");
});
