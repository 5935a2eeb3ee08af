// Tests a synchronised list that has no logins: who is found again, who leaves, and what an erasure takes out of it.

import assert from "node:assert/strict";
import { test } from "node:test";
import writeWorkbook from "write-excel-file/node";
import { ErasedPeople, hashUserIdentifiers } from "#books/index.ts";
import type { SourceName, UserId } from "#domain/ids.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { keys } from "#state/storage/keys.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

const source = "pupils" as SourceName;
const by = { kind: "operator", name: "cli" } as const;

async function openSchool() {
  const it = await startTestApi();
  const { accounting } = it.box.deps;
  const waitForRun = async () => {
    while (accounting.query({ name: "run", source })?.endedAt === undefined) await clock.sleep(5);
    const { source: view, refused } = (await requestApi(it.web, "GET", "/api/v1/sources/pupils")).json;
    const { added, changed, left } = view.run.counts;
    const rows = refused.map(({ row }: { row: string }) => row);
    return { counts: [added, changed, left], problem: view.run.problem?.code, rows };
  };
  const send = async (lines: readonly string[], query = "") => {
    const { status, json } = await requestApi(it.web, "POST", `/api/v1/sources/pupils/file?${query}`, {
      raw: lines.join("\n"),
      headers: { "content-type": "application/octet-stream" },
    });
    assert.ok(status < 300, JSON.stringify(json));
    return waitForRun();
  };
  const user = (login: string) => accounting.query({ name: "user-by-login", login });
  return { it, accounting, send, waitForRun, user, [Symbol.asyncDispose]: () => it[Symbol.asyncDispose]() };
}

test("syncing a user list without logins generates them, and a pupil with a pupil number keeps their account in later lists", async () => {
  await using school = await openSchool();
  const { send, user } = school;
  const head = "Nom;Prénom;INE;Classe;Sortie";
  const first = [head, "ALPHA;Léa;150000001AA;6A;", "BRAVO;Hugo;150000002BB;6A;", "ECHO;Zoé;;6B;"];
  assert.deepEqual((await send(first, "group=pupils")).counts, [3, 0, 0]);
  assert.deepEqual((await send(first)).counts, [0, 0, 0]);
  const [lea, hugo, zoe] = ["lea.alpha", "hugo.bravo", "zoe.echo"].map(
    (login) => user(login) ?? assert.fail(login),
  );
  assert.deepEqual(lea?.groups, ["pupils"]);
  assert.doesNotMatch(JSON.stringify(lea), /150000001/i);

  const next = [head, "ALPHA-ROUX;Léa;150000001AA;5A;", "BRAVO;Hugo;150000002BB;5A;15/10/2019"];
  assert.deepEqual((await send(next)).counts, [0, 1, 2]);
  assert.partialDeepStrictEqual(user("lea.alpha"), { id: lea?.id, name: "Léa ALPHA-ROUX", department: "5A" });
  await send(first);
  assert.equal(user("hugo.bravo")?.id, hugo?.id);
  assert.notEqual(user("zoe.echo")?.id ?? assert.fail(), zoe?.id, "a name alone opens no closed account");

  const withLogins = ["Identifiant;Classe", "lea.alpha;4A", "hugo.bravo;4A", "zoe.echo;4A"];
  assert.deepEqual((await send(withLogins)).counts, [0, 3, 0], "a list may begin to name the made logins");
});

test("ambiguous names and invalid rows in a synced user list close no account, and an operator can resolve them", async () => {
  await using school = await openSchool();
  const { send, user } = school;
  const head = "Nom;Prénom;Classe;Actif;Solde";
  const first = await send([head, "MARTIN;Léa;6A;;", "MARTIN;Léa;5A;;", "ROUX;Paul;6A;oui;5,00"]);
  assert.deepEqual([first.counts, first.rows], [[3, 0, 0], ["4"]], "credit is named, and not given");
  const next = [head, "MARTIN;Léa;5B;;", "MARTIN;Léa;4B;;", "ROUX;Paul;5A;peut-être;"];
  assert.deepEqual(await send(next), { counts: [0, 0, 0], problem: "nobody-found", rows: ["2", "3", "4"] });
  next.push("NOIR;Zoé;6A;;");
  assert.deepEqual(await send(next), { counts: [1, 0, 0], problem: undefined, rows: ["2", "3", "4"] });
  await send(next, "same=2=lea.martin,3=lea.martin2");
  assert.deepEqual([user("lea.martin")?.department, user("lea.martin2")?.department], ["5B", "4B"]);
  assert.deepEqual((await send(next)).rows, ["4"]);
});

test("a synced user list that loses its login column changes nobody until generated logins are requested", async () => {
  await using school = await openSchool();
  const { send, user } = school;
  await send(["Identifiant;Nom;Prénom", "la;ALPHA;Léa"]);
  const without = ["Nom;Prénom;Classe", "ALPHA;Léa;6A"];
  assert.equal((await send(without)).problem, "list-no-login");
  assert.deepEqual([(await send(without, "logins=name")).counts, user("la")?.department], [[0, 1, 0], "6A"]);
});

test("erasure removes a person's row from a synced list, but not that of somebody with the same name", async () => {
  await using school = await openSchool();
  const { it, accounting, send, waitForRun, user } = school;
  const list = ["Schule", "Nachname;Vorname;Klasse", "MARTIN;Léa;6A", "MARTIN;Léa;5A", "ROUX;Paul;6A"];
  await send(list, "columns=lastName,firstName,department&headerRow=2");
  const { id, login, name } = user("lea.martin") ?? assert.fail();
  const marks = hashUserIdentifiers("salt", { user: id, logins: [login], names: [name] });
  await accounting.execute({ name: "close-user", by, user: id, jobs: [], reason: "erased" });
  await accounting.execute({ name: "erase-user", by, user: id, marks, tokens: [], sessions: [] });
  const { sources } = it.box.deps;
  await sources.eraseFromLists(new ErasedPeople([{ user: id, at: clock.now() + 1_000, marks }]));
  await sources.run(source, { by, full: true });
  assert.deepEqual(await waitForRun(), { counts: [0, 0, 0], problem: undefined, rows: [] });
  assert.deepEqual([user("lea.martin"), user("lea.martin2")?.department], [undefined, "5A"]);
});

test("syncing users from an Excel workbook reads one sheet and names the sheets that it left out", async () => {
  await using school = await openSchool();
  const { web } = school.it;
  const sheets = Object.entries({ "6A": "ALPHA", "6B": "BRAVO", "6C": "ECHO" }).map(([sheet, name]) => ({
    sheet,
    data: [
      ["Nom", "Prénom"],
      [name, "Léa"],
    ].map((row) => row.map((value) => ({ value }))),
  }));
  await requestApi(web, "POST", "/api/v1/sources/pupils/file", {
    raw: await writeWorkbook(sheets).toBuffer(),
    headers: { "content-type": "application/octet-stream" },
  });
  assert.deepEqual((await school.waitForRun()).counts, [1, 0, 0]);
  const readSentence = async () =>
    (await requestApi(web, "GET", "/api/v1/sources/pupils")).json.source.run.unreadSheets;
  const sentence = "Only the sheet “6A” is read. Left out: 6B, 6C.";
  assert.equal(await readSentence(), sentence);
  assert.equal((await requestApi(web, "POST", "/api/v1/sources/pupils/preview")).json.unreadSheets, sentence);
  // Léa Bravo stands only on a sheet that is not read.
  const { sources } = school.it.box.deps;
  const user = "u-bravo" as UserId;
  const marks = hashUserIdentifiers("salt", { user, logins: ["lea.bravo"], names: ["Léa Bravo"] });
  await sources.eraseFromLists(new ErasedPeople([{ user, at: clock.now() + 1_000, marks }]));
  await sources.run(source, { by, full: true });
  assert.deepEqual(await school.waitForRun(), { counts: [0, 0, 0], problem: undefined, rows: [] });
  assert.equal(await readSentence(), undefined);
});

test("a damaged cell of a synchronised list takes nothing away, and a damaged key makes nobody leave", async () => {
  await using school = await openSchool();
  const { send, user } = school;
  const head = "Login;Matricule;Classe;Carte";
  await send([head, "lea;1001;3E2;C0FFEE01", "hugo;1002;6A;", "zoe;1003;6A;"]);
  const { cards } = user("lea") ?? assert.fail();
  const run = await send([head, "lea;1001;3,00E+02;4,56E+15", "hugo;1,00E+03;6A;", "#REF!;#REF!;6A;"]);
  assert.deepEqual([run.counts[0], run.counts[2], run.rows], [0, 0, ["2", "2", "3", "4", "3"]]);
  assert.deepEqual([user("lea")?.department, user("lea")?.cards], ["3E2", cards]);
});

test("the preview of a synchronised list shows who gets a new surname", async () => {
  await using school = await openSchool();
  const { it, accounting, send, user } = school;
  const list = ["login,name,matricule", "md,Marie Martin,417"];
  await send(list);
  const { id, sources } = user("md") ?? assert.fail();
  // The account is as an earlier file left it.
  const earlier = {
    ...user("md"),
    name: "Marie Dupont",
    sources: sources?.map((each) => ({ ...each, digest: "" })),
  };
  it.box.world.records.set(keys.user(id), { value: earlier, revision: 1_000 });
  const { renamed } = (await requestApi(it.web, "POST", "/api/v1/sources/pupils/preview")).json;
  assert.deepEqual(renamed, { n: 1, names: ["Marie Dupont → Marie Martin"] });
  assert.deepEqual((await send(list)).counts, [0, 1, 0]);
  assert.equal(accounting.query({ name: "user", id })?.name, "Marie Martin");
});

test("a synchronised list gives a newcomer no account by its login, unless the operator says that it is theirs", async () => {
  await using school = await openSchool();
  const { it, send, user } = school;
  await requestApi(it.web, "POST", "/api/v1/users", { body: { login: "proux", name: "Paul Roux" } });
  await send(["login,name", "lmartin,Léa Martin", "znoir,Zoé Noir"]);
  const next = ["login,name", "lmartin,Lucas Martin", "proux,Pierre Roux", "znoir,Zoé Noir"];
  assert.deepEqual(await send(next), { counts: [0, 0, 0], problem: undefined, rows: ["2", "3"] });
  await send(next, "same=3=proux");
  assert.deepEqual([user("lmartin")?.name, user("proux")?.name], ["Léa Martin", "Pierre Roux"]);
});

test("a synchronised list without numbers asks about a new surname, and the account stays open meanwhile", async () => {
  await using school = await openSchool();
  const { send, user } = school;
  await send(["login,name", "md,Marie Dupont", "js,Jon Smith"]);
  const before = user("md");
  const next = ["login,name", "md,Marie Martin", "js,Jon Smith"];
  assert.partialDeepStrictEqual(await send(next), { counts: [0, 0, 0], rows: ["2"] });
  assert.deepEqual(user("md"), before);
  await send(next, "same=2=md");
  assert.deepEqual([user("md")?.id, user("md")?.name], [before?.id, "Marie Martin"]);
  assert.deepEqual((await send(next)).rows, []);
});

test("a synchronised list without logins asks about a longer surname, and closes nobody meanwhile", async () => {
  await using school = await openSchool();
  const { send, user } = school;
  await send(["Nom;Prénom", "ROUX;Léa", "NOIR;Zoé"]);
  const next = ["Nom;Prénom", "ROUX-BLANC;Léa", "NOIR;Zoé"];
  assert.partialDeepStrictEqual(await send(next), { counts: [0, 0, 0], rows: ["2"] });
  await send(next, "same=2=lea.roux");
  assert.equal(user("lea.roux")?.name, "Léa ROUX-BLANC");
});
