// Tests the format and the password that an operator gives a printer, and the habits that its record shows.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import { namedHabits } from "#domain/printers/printer-habits.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

type Api = Awaited<ReturnType<typeof startFurnishedApi>>;

const annex = "annex" as PrinterName;
const path = "/api/v1/printers/annex";
const uri = "ipps://annex.example/ipp/print";
const login = { user: "office", password: "correct horse" };

const save = (it: Api, body: object) => requestApi(it.socket, "PUT", path, { body: { uri, ...body } });
const stored = (it: Api) => it.box.deps.accounting.query({ name: "printer", printer: annex });
const report = (it: Api, fields: object) =>
  it.box.world.must({ name: "report-printer", by: { kind: "box", name: "b" }, printer: annex, ...fields });

test("the command line sets a printer's format and its password from stdin, shows no password, and removes both", async () => {
  await using it = await startFurnishedApi();
  const quoin = (words: string[], input = "") =>
    runQuoinInProcess(["printer", ...words, "--data", it.data], { input });
  const add = ["add", "annex", "--uri", uri];
  await quoin([...add, "--format", "image/urf", "--login-user", "office"], `${login.password}\n`);
  assert.equal(it.box.deps.secrets.decrypt(stored(it)?.login?.sealed ?? ""), login.password);
  assert.doesNotMatch(JSON.stringify(it.box.proposals), /horse/);
  const { stdout } = await quoin(["show", "annex"]);
  assert.match(stdout, /Format sent +Apple Raster/);
  assert.match(stdout, /for the user office/);
  assert.deepEqual((await quoin(["show", "annex", "--json"])).json.login, { user: "office" });
  await quoin([...add, "--format", "automatic", "--login-user", ""]);
  assert.deepEqual([stored(it)?.format, stored(it)?.login], [undefined, undefined]);
});

test("a printer's password has to be typed again for another host, or to go unencrypted", async () => {
  await using it = await startFurnishedApi();
  await save(it, { login });
  const version = stored(it)?.version;
  assert.equal((await save(it, { login })).json.printer.version, version, "the same password is no change");
  for (const moved of ["ipps://other.example/ipp/print", "ipp://annex.example/ipp/print"])
    assert.match((await save(it, { uri: moved })).json.detail, /printer's password.*type it again/);
  assert.equal((await save(it, { uri: "ipps://annex.example/ipp" })).json.printer.login.user, "office");
  assert.equal((await save(it, { uri: "ipps://other.example/ipp/print", login })).status, 200);
});

test("a password is refused where it could not be sent, and so is a format that the box cannot make", async () => {
  await using it = await startFurnishedApi();
  assert.match((await save(it, { uri: "socket://annex.example", login })).json.detail, /only an ipp:/);
  assert.equal((await save(it, { login: { ...login, user: "a:b" } })).json.code, "bad-input");
  assert.equal((await save(it, { format: "text/html" })).json.code, "bad-input");
  assert.equal(stored(it), undefined);
});

test("undoing a printer's removal brings back its password, format, habits and failed calibration", async () => {
  await using it = await startFurnishedApi();
  await save(it, { login, format: "image/urf" });
  report(it, { habits: { uri, learnt: ["ignores-sides"] }, calibration: { at: 7, failure: "media-empty" } });
  const before = stored(it);
  const { kept } = (await requestApi(it.socket, "DELETE", path)).json;
  await save(it, { kept });
  for (const field of ["login", "format", "habits", "calibration"] as const) {
    assert.ok(before?.[field], field);
    assert.deepEqual(stored(it)?.[field], before[field]);
  }
  assert.equal(stored(it)?.capabilities?.duplex, false);
});

test("the command line shows a calibration's open questions with the options that answer them", async () => {
  await using it = await startFurnishedApi();
  await save(it, {});
  const printed = {
    copies: 1,
    duplex: false,
    hasRedPage: true,
    hasBlackSheet: false,
    source: "ipp",
    counts: {},
  };
  report(it, { calibration: { at: 7, printed } });
  assert.match(
    (await runQuoinInProcess(["printer", "show", "annex", "--data", it.data])).stdout,
    /quoin printer answer annex\n--came-out yes\|no +Did the test pages come out\?\n--red yes\|no +Is page 2 red/,
  );
});

test("a printer's record has a sentence for each habit, and none if it has no habit", async () => {
  await using it = await startFurnishedApi();
  assert.equal((await save(it, {})).json.printer.habits, undefined);
  const learnt = [...namedHabits, "rejects:application/pdf"];
  report(it, { habits: { uri, learnt } });
  const { habits } = (await requestApi(it.socket, "GET", path)).json;
  assert.deepEqual(
    habits.map(({ habit }: { habit: string }) => habit),
    learnt,
  );
  assert.match(
    (await runQuoinInProcess(["printer", "show", "annex", "--data", it.data])).stdout,
    /Habits +It refused IPP 2\.0\..*It rejected a document in PDF\. The box sends another format\./s,
  );
});
