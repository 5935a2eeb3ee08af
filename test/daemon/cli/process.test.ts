// Tests the command line as a process: exit codes, output streams, help, remote boxes, and a directory
// without a running box.
import assert from "node:assert/strict";
import { chmod, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { after, before, test } from "node:test";
import { openBooks } from "#books/index.ts";
import type { AccountId, BoxId, RowId, UserId } from "#domain/ids.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { type ServedBox, startTestApi } from "../http/api-fixture.ts";
import { runQuoin, runQuoinInProcess } from "./quoin.ts";

let it: ServedBox;
before(async () => {
  const box = fakeBox();
  const { backup } = box.deps;
  Object.assign(box.deps, {
    async backup(file: string) {
      if (!file.endsWith("private.backup")) await writeFile(file, "");
      return backup(file);
    },
  });
  it = await startTestApi(undefined, box);
});
after(() => it[Symbol.asyncDispose]());

test("the command line exits with 0 on success, 1 on refusal and 2 on misuse, with errors on stderr", async () => {
  const at = (...args: string[]) => runQuoin([...args, "--data", it.data]);
  const added = await at("user", "add", "ann", "--json");
  assert.deepEqual([added.code, added.json.login, added.stderr], [0, "ann", ""]);
  const again = await at("user", "add", "ann");
  assert.deepEqual(
    [again.code, again.stdout, again.stderr],
    [1, "", "quoin: That name is taken by the user “ann”.\n"],
  );
  assert.equal((await at("topup", "ann", "five", "--reason", "r")).code, 2);
  const choice = await runQuoinInProcess([
    "queue",
    "add",
    "q",
    "--pull",
    "hall",
    "--least",
    "proben",
    "--data",
    it.data,
  ]);
  assert.deepEqual(
    [choice.code, /least.*proben.*"proven"/.test(choice.stderr)],
    [2, true],
    "what may be chosen is said",
  );
  const password = await runQuoin(["password", "set", "ann", "--data", it.data], {
    input: "correct horse\n",
  });
  assert.equal(password.code, 0, password.stderr);
});

test("help and version are printed as normal output, in French too", async () => {
  assert.match((await runQuoin(["--help"])).stdout, /quoin doctor\s+Problems, and how/);
  assert.match(
    (await runQuoin(["job", "--help", "--language", "fr"])).stdout,
    /Impressions[\s\S]*job release <id>\s+Libérer/,
  );
  assert.match((await runQuoin(["--version"])).stdout, /^\d+\.\d+\.\d+\n$/);
  assert.match((await runQuoin(["run", "--help"])).stdout, /^Usage: quoin run --data DIR/);
});

test("an empty environment variable counts as unset", async () => {
  const first = async (env: Record<string, string>): Promise<string> =>
    (await runQuoin(["--help"], { env })).stdout.split("\n")[0] ?? "";
  assert.match(await first({ LC_ALL: "", LANG: "en_US.UTF-8" }), /^quoin <noun>/);
  assert.match(await first({ LC_ALL: "", LANG: "fr_FR.UTF-8" }), /^quoin <nom>/);
  assert.match(await first({ LC_ALL: "fr_CH@euro", LANG: "en_US.UTF-8" }), /^quoin <nom>/);
  assert.match(await first({ LC_ALL: "", LANG: "" }), /^quoin <noun>/, "as where neither is there");
});

test("restoring a file that is not a backup is refused and keeps the existing data", async () => {
  const data = await mkdtemp(join(tmpdir(), "quoin-wrong-"));
  const file = join(data, "doc.pdf");
  await writeFile(file, "%PDF-1.7\n");
  const ran = await runQuoin(["restore", file, "--data", data, "--language", "fr"]);
  assert.equal(ran.code, 1, ran.stderr);
  assert.match(
    ran.stderr,
    /^quoin: «\u00a0fichier\u00a0» n'est pas valide\u00a0: ce n'est pas une sauvegarde de boîtier\./,
  );
  await rm(data, { recursive: true });
});

test("the CLI needs a valid token to manage a remote box, and its backup command works only locally", async () => {
  const { url, token } = it.web as { url: string; token: string };
  assert.equal((await runQuoin(["status", "--box", url, "--token", token, "--json"])).json.name, "corridor");
  const wrong = await runQuoinInProcess(["status", "--box", url, "--token", "guess"]);
  assert.deepEqual([wrong.code, /the box's token/.test(wrong.stderr)], [1, true]);
  assert.equal((await runQuoinInProcess(["status", "--box", url])).code, 2);
  const { host } = new URL(url);
  assert.equal(
    (await runQuoinInProcess(["status", "--box", host, "--token", token, "--json"])).json.name,
    "corridor",
    "http is understood",
  );
  for (const box of ["nonsense", "ftp://box", "http://", "box:port"]) {
    const ran = await runQuoinInProcess(["status", "--box", box, "--token", "t"]);
    assert.deepEqual([ran.code, ran.stdout], [2, ""], box);
    assert.match(ran.stderr, /^quoin: “.*” isn't an address like https:\/\/192\.168\.1\.5:8443\./, box);
  }
  assert.equal(
    (await runQuoinInProcess(["backup", join(it.data, "a.backup"), "--box", url, "--token", token])).code,
    2,
  );
  assert.equal((await runQuoin(["backup", join(it.data, "b.backup"), "--data", it.data])).code, 0);
});

test("a backup by command succeeds where only the box sees the folder, as in a container", async () => {
  const ran = await runQuoinInProcess(["backup", join(it.data, "private.backup"), "--data", it.data]);
  assert.equal(ran.code, 0);
  assert.match(ran.stdout, /^Backup done: .*\nThis command can't see the file\./);
});

test("without a running box, a command says how to start one and exits with 3", async () => {
  const data = await mkdtemp(join(tmpdir(), "quoin-none-"));
  const ran = await runQuoin(["user", "list", "--data", data]);
  assert.equal(ran.code, 3);
  assert.ok(ran.stderr.includes(`quoin run --data ${data}`), ran.stderr);
  const french = await runQuoinInProcess(["user", "list", "--data", data, "--language", "fr"]);
  assert.match(
    french.stderr,
    /^quoin: Aucun boîtier ne répond à .*quoin\.sock\. Pour en démarrer un\s: quoin run --data /,
  );
  const elsewhere = await runQuoin(["user", "list"], { env: { QUOIN_DATA: data } });
  assert.ok(elsewhere.stderr.includes(data), elsewhere.stderr);
  const doctor = await runQuoin(["doctor", "--data", data, "--json"]);
  assert.equal(doctor.code, 1);
  assert.deepEqual(
    [doctor.json.running, doctor.json.findings.some((one: { code: string }) => one.code === "not-running")],
    [false, true],
  );
  await rm(data, { recursive: true });
});

test("`quoin doctor` warns of a world-readable data directory and of a database that was moved aside", async () => {
  const data = await mkdtemp(join(tmpdir(), "quoin-ill-"));
  await mkdir(join(data, "store", "quarantine-1"), { recursive: true });
  await mkdir(join(data, "secrets"), { mode: 0o755 });
  await writeFile(join(data, "secrets", "api-token"), "t", { mode: 0o644 });
  await chmod(data, 0o700);
  const { json } = await runQuoinInProcess(["doctor", "--data", data, "--json"]);
  const findings = json.findings.map((one: { code: string; remedy: string }) => `${one.code} ${one.remedy}`);
  assert.ok(findings.includes(`data-open chmod go= ${join(data, "secrets")}`), findings.join("\n"));
  assert.ok(findings.includes(`data-open chmod go= ${join(data, "secrets", "api-token")}`));
  assert.ok(
    json.findings.some(
      (one: { code: string; sentence: string }) =>
        one.code === "store-quarantined" && one.sentence.includes("quarantine-1"),
    ),
  );
  await rm(data, { recursive: true });
});

test("only ledger commands work on a stopped box, by reading its data directory", async () => {
  const data = await mkdtemp(join(tmpdir(), "quoin-stopped-"));
  const row: MoneyRow = {
    kind: "top-up",
    id: "c-1/0" as RowId,
    at: 1_800_000_000_000,
    by: { kind: "operator", name: "cli" },
    box: "box-1" as BoxId,
    user: "u-1" as UserId,
    login: "ann",
    reason: "cash",
    legs: [
      { account: "user.u-1" as AccountId, currency: "money", amount: 50_000, n: 1, balance: 50_000 },
      { account: "cash" as AccountId, currency: "money", amount: -50_000 },
    ],
  };
  const books = openBooks(join(data, "books.sqlite"));
  const second = {
    ...row,
    id: "c-2/0" as RowId,
    legs: row.legs.map((leg) => ("n" in leg ? { ...leg, n: 2, balance: 100_000 } : leg)),
  };
  books.file.append([row, second], { incarnation: "i-1", revision: 1 });
  books.close();
  const dump = await runQuoin(["ledger", "dump", "--json", "--data", data]);
  const rows = dump.stdout
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  assert.deepEqual(
    [dump.code, rows.map((one) => one.id), rows[0].legs[0].amount],
    [0, ["c-1/0", "c-2/0"], 50_000],
    dump.stderr,
  );
  assert.deepEqual((await runQuoinInProcess(["ledger", "verify", "--json", "--data", data])).json, {
    ok: true,
    rows: 2,
  });
  const alter = (id: string): void => {
    const database = new DatabaseSync(join(data, "books.sqlite"));
    database.prepare("UPDATE row SET json = replace(json, '50000', '60000') WHERE id = ?").run(id);
    database.close();
  };
  for (const id of ["c-1/0", "c-2/0"]) {
    alter(id);
    const broken = await runQuoinInProcess(["ledger", "verify", "--data", data]);
    assert.equal(broken.code, 1, broken.stderr);
    assert.ok(broken.stdout.includes("c-1/0") || broken.stdout.includes(id), broken.stdout);
  }
  assert.equal(
    (await runQuoinInProcess(["ledger", "statement", "ann", "--data", data])).code,
    3,
    "whose account it is only a running box knows",
  );
  await rm(data, { recursive: true });
});

test("`quoin run` distinguishes usage errors from start-up failures, and keeps stdout empty", async () => {
  const data = await mkdtemp(join(tmpdir(), "quoin-run-"));
  const port = new URL(it.api.addresses.http).port;
  const cases: [args: string[], code: number, sentence: RegExp][] = [
    [["--htp", "1"], 2, /^quoin: Unknown option '--htp'\. Usage: quoin run/],
    [["--http", "8080"], 2, /^quoin: --http needs an address such as 127\.0\.0\.1:8080, not "8080"\./],
    [["--http", "127.0.0.1:70000"], 2, /--http needs an address/],
    [["--json"], 2, /Unknown option '--json'/],
    [["extra"], 2, /Unexpected argument 'extra'/],
    [["--config", join(data, "absent.yaml")], 3, /^quoin: .*absent\.yaml/],
    [
      ["--http", `127.0.0.1:${port}`, "--ipp", "127.0.0.1:0"],
      3,
      new RegExp(`cannot listen on 127\\.0\\.0\\.1:${port}`),
    ],
  ];
  const before = await runQuoin(["--data", data, "run", "--http", "8080"]);
  assert.deepEqual([before.code, before.stdout], [2, ""], "options may stand before the command");
  for (const [args, code, sentence] of cases) {
    const ran = await runQuoin(["run", "--data", data, ...args]);
    assert.deepEqual([ran.code, ran.stdout], [code, ""], `${args.join(" ")}: ${ran.stderr}`);
    assert.match(
      ran.stderr
        .split("\n")
        .filter((line) => !line.startsWith("{"))
        .join("\n"),
      sentence,
    );
  }
  await rm(data, { recursive: true });
});
