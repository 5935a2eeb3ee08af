// Tests the command line's lists in French and English: states and kinds as words, amounts in the box's
// currency, and jobs that ended long ago.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { PrinterName, QueueName, ReservationId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Job } from "#domain/jobs/job.ts";
import { jobLabel } from "#features/jobs/cli/labels.ts";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { systemClock } from "#runtime/clock.ts";
import { requestApi, type ServedBox, startTestApi } from "../http/api-fixture.ts";
import { box } from "../state/world.ts";
import { runQuoinInProcess } from "./quoin.ts";

let it: ServedBox;
before(async () => {
  it = await startTestApi();
  await runCommand("price", "set", "default", "--mono", "0.05", "--color", "0.20");
  await runCommand("printer", "add", "hall", "--uri", "ipp://hall.example/ipp/print");
  await runCommand("queue", "add", "main", "--pull", "hall", "--default");
  await runCommand("user", "add", "ann", "--limited");
  await runCommand("topup", "ann", "5", "--reason", "caisse");
});
after(() => it[Symbol.asyncDispose]());

const runCommand = async (...args: string[]): Promise<string> => {
  const ran = await runQuoinInProcess([...args, "--data", it.data]);
  assert.equal(ran.code, 0, `${args.join(" ")}\n${ran.stdout}${ran.stderr}`);
  // French amounts contain non-breaking spaces.
  return ran.stdout.replaceAll(/[\u00a0\u202f]/g, " ");
};

async function addPrintedJob(
  title: string,
  evidence: Partial<Evidence>,
  more: Partial<Job> = {},
): Promise<Job> {
  const { accounting } = it.box.deps;
  const job = it.box.hold(title, accounting.query({ name: "user-by-login", login: "ann" })?.id, more);
  const by = { kind: "operator", name: "cli" } as const;
  const reserved = await accounting.execute({
    name: "reserve",
    by,
    job: job.id,
    printer: "hall" as PrinterName,
    settler: box,
  });
  const reservation = (reserved as { id: ReservationId }).id;
  await accounting.execute({
    name: "settle",
    by,
    reservation,
    evidence: { source: "ipp", final: "completed", sent: true, ...evidence },
  });
  return job;
}

test("the CLI releases a job at the price of the chosen printer, not of the cheapest one", async () => {
  await runCommand("price", "set", "dear", "--mono", "0.30", "--color", "0.60");
  await runCommand("printer", "add", "gallery", "--uri", "folder:/srv/gallery", "--price", "dear");
  await runCommand("queue", "add", "main", "--pull", "hall,gallery");
  const job = it.box.hold(
    "Poster",
    it.box.deps.accounting.query({ name: "user-by-login", login: "ann" })?.id,
  );
  assert.match(
    await runCommand("job", "show", String(job.number)),
    /price\s+€0\.10/,
    "no printer named: the cheapest",
  );
  assert.match(
    await runCommand("job", "release", String(job.number), "--printer", "gallery"),
    /2 pages printed, €0\.60 charged\./,
  );
  await runCommand("queue", "add", "main", "--pull", "hall");
});

test("charges that the printer did not confirm are listed for review, newest first, and counted by `quoin doctor`", async () => {
  await addPrintedJob("Proven", { impressions: 2 });
  const first = await addPrintedJob("First", {});
  const second = await addPrintedJob("Second", {});
  const review = JSON.parse(await runCommand("job", "list", "--review", "--json"));
  assert.deepEqual(
    review.jobs.map((job: { id: string; review: string }) => [job.id, job.review]),
    [
      [second.id, "no-count"],
      [first.id, "no-count"],
    ],
  );
  assert.match(
    await runCommand("job", "list", "--review"),
    /Second .* The printer didn't count the pages\. The announced price was charged\.\n/,
  );
  assert.equal(JSON.parse(await runCommand("job", "list", "--ended", "--json")).jobs[0].id, second.id);
  const doctor = await runQuoinInProcess(["doctor", "--data", it.data, "--language", "fr"]);
  assert.match(doctor.stdout, /2 impressions ou copies à vérifier depuis sept jours/);
});

test("validation errors give the field and the reason in the user's language", async () => {
  const cases: [args: string[], french: string, english: string][] = [
    [
      ["user", "add", "a b"],
      "« identifiant » n'est pas valide : lettres, chiffres et . _ + @ - ' &, 64 au plus.",
      "“login” isn't valid: letters",
    ],
    [
      ["topup", "ann", "0", "--reason", "r"],
      "« montant » n'est pas valide : plus de 0.",
      "“amount” isn't valid: more than 0.",
    ],
    [
      ["topup", "ann", "5", "--reason", " "],
      "« motif » n'est pas valide : au moins 1 caractère.",
      "“reason” isn't valid: at least 1 character.",
    ],
    [
      ["topup", "ann", "20000", "--reason", "r"],
      "« montant » n'est pas valide : 10 000,00 € au plus.",
      "“amount” isn't valid: €10,000.00 at most.",
    ],
    [
      ["job", "show", "abc"],
      "« impression » n'est pas valide : un numéro comme dans quoin job list, ou un ID.",
      "“job” isn't valid: a number",
    ],
    [["job", "show", "999"], "Introuvable : impression « 999 ».", "There is no print job “999”."],
    [
      ["pin", "set", "ann", "12a"],
      "« PIN » n'est pas valide : 4 à 16 chiffres.",
      "“PIN” isn't valid: 4 to 16 digits.",
    ],
    [
      ["card", "add", "ann", "1"],
      "« numéro » n'est pas valide : au moins 4 caractères.",
      "“number” isn't valid: at least 4 characters.",
    ],
    [
      ["queue", "add", "é", "--pull", "hall"],
      "« file » n'est pas valide : lettres",
      "“queue” isn't valid: letters",
    ],
    [
      ["ledger", "statement", "ann", "--limit", "x"],
      "« limite » n'est pas valide : un nombre entier.",
      "“limit” isn't valid: a whole number.",
    ],
  ];
  for (const [args, french, english] of cases) {
    for (const [language, sentence] of [
      ["fr", french],
      ["en", english],
    ] as const) {
      const ran = await runQuoinInProcess([...args, "--data", it.data, "--language", language]);
      assert.equal(ran.code, 1, args.join(" "));
      assert.ok(
        ran.stderr.replaceAll(/[\u00a0\u202f]/g, " ").startsWith(`quoin: ${sentence}`),
        `${args.join(" ")}: ${ran.stderr}`,
      );
    }
  }
});

test("asking the API for two finished jobs returns the two newest, with the total count", async () => {
  for (let i = 0; i < 5; i++) await addPrintedJob(`Later ${i}`, { impressions: 2 });
  const { jobs, total } = (await requestApi(it.socket, "GET", "/api/v1/jobs?ended=true&limit=2")).json;
  assert.deepEqual(
    [jobs.map(({ title }: { title: string }) => title), total >= 5],
    [["Later 4", "Later 3"], true],
  );
});

test("a held job shows the billing code sent with it, but is charged to that code only if its owner may use it", async () => {
  const { id } = await addPrintedJob("Essay", { impressions: 2 }, { activity: "P-2026", purse: "credit" });
  it.box.hold("Draft", undefined, { activity: "P-2027" });
  const shown = async (query: string) =>
    (await requestApi(it.socket, "GET", `/api/v1/jobs?${query}`)).json.jobs.map(
      (job: JobView) => job.activity,
    );
  assert.deepEqual([(await shown("ended=true"))[0], await shown("unclaimed=true")], [undefined, ["P-2027"]]);
  assert.match(await runCommand("job", "show", id, "--language", "fr"), /Code reçu, non imputé\s+P-2026/);
  await requestApi(it.socket, "PATCH", "/api/v1/users/ann", { body: { activities: ["P-2026"] } });
  const own = await addPrintedJob("Essay", { impressions: 2 }, { activity: "P-2026" });
  assert.equal((await shown("ended=true"))[0], "P-2026");
  assert.match(await runCommand("job", "show", own.id, "--language", "fr"), /Code d'activité\s+P-2026/);
});

test("the CLI shows how much of a job was refunded, and the cost of a job that was only tracked", async () => {
  const { id } = await addPrintedJob("Stained", { impressions: 2 });
  assert.match(
    await runCommand("job", "refund", id, "--amount", "0.05", "--reason", "stained"),
    /€0\.05 refunded/,
  );
  assert.match(await runCommand("job", "show", id), /charge +€0\.10\s+refund +€0\.05/);
  await runCommand("queue", "add", "lab", "--tracked", "--printer", "hall");
  const sender = { strength: "named", named: "ann", address: "192.0.2.1" } as const;
  await addPrintedJob("Recorded", { impressions: 2 }, { queue: "lab" as QueueName, sender });
  assert.match(await runCommand("job", "list", "--ended"), /\(ann\).*€0\.10 +lab/);
});

test("CLI listings translate states, kinds and reasons, and show amounts with their currency", async () => {
  it.box.conditions.set("hall", { name: "hall", state: "stopped", reasons: ["media-jam-error"] });
  assert.match(await runCommand("printer", "list", "--language", "fr"), /hall\s+arrêtée, bourrage de papier/);
  assert.match(await runCommand("printer", "list"), /hall\s+stopped, the paper is jammed/);
  await addPrintedJob("Deux pages", { impressions: 2 });
  assert.match(
    await runCommand("job", "list", "--ended", "--language", "fr"),
    /Deux pages\s+2\s+0,10 €\s+main\s+imprimée/,
  );
  assert.match(
    await runCommand("ledger", "statement", "ann", "--language", "fr"),
    /débit\s+-0,10 €\s+\d,\d\d €/,
  );
  assert.match(
    await runCommand("ledger", "dump", "--language", "fr"),
    /ajout de crédit\s+ann\s+5,00 € {2}caisse/,
  );
  assert.match(await runCommand("user", "show", "ann"), /credit\s+€\d\.\d\d/);
  assert.equal(
    JSON.parse(await runCommand("user", "show", "ann", "--json")).balance % 500,
    0,
    "programs read ten-thousandths",
  );
  const doctor = await runQuoinInProcess(["doctor", "--data", it.data]);
  assert.match(doctor.stdout, /hall has stopped: the paper is jammed\./);
});

test("`quoin adjust` refuses to deduct more than the balance, from an open or a closed account", async () => {
  await runCommand("user", "add", "leo");
  await runCommand("topup", "leo", "10.20", "--reason", "cash");
  const much = await runQuoinInProcess(["adjust", "leo", "-100", "--reason", "slip", "--data", it.data]);
  const sentence = "quoin: Only €10.20 can be taken out: €89.80 is missing.\n";
  assert.deepEqual([much.code, much.stderr], [1, sentence]);
  await runCommand("user", "remove", "leo");
  const closed = await runQuoinInProcess(["adjust", "leo", "-100", "--reason", "slip", "--data", it.data]);
  assert.equal(closed.code, 1);
  assert.match(
    closed.stderr,
    /^quoin: This account is closed\. Only its balance of €10\.20 can still be settled\./,
  );
});

test("the job list shows why an unprintable document cannot be printed", () => {
  const job = {
    held: true,
    state: "pending-held",
    reasons: ["none"],
    login: "ann",
    impressions: 2,
  } as JobView;
  assert.equal(jobLabel("fr", job), "en attente");
  assert.equal(jobLabel("fr", { ...job, problem: "document-damaged" }), "document abîmé");
  assert.equal(jobLabel("en", { ...job, problem: "strength-too-low" }), "waiting");
});

test("one command adds several logins to a group, even with a repeated option", async () => {
  for (const login of ["bob", "eve"]) await runCommand("user", "add", login);
  await runCommand("group", "add", "choir", "bob", "eve", "--language", "en", "--language", "en");
  assert.equal(it.box.deps.accounting.query({ name: "unit", kind: "group", unit: "choir" })?.members, 2);
});

test("a repeated CLI option that takes a list collects all values, and any other keeps the last and says so", async () => {
  await runCommand("order", "room", "on", "--papers", "Ivory=0.10", "--papers", "Card=0.20", "Blue=0.05");
  const papers = it.box.deps.accounting.query({ name: "print-room" })?.papers ?? [];
  assert.deepEqual(
    papers.map(({ name }) => name),
    ["Ivory", "Card", "Blue"],
  );
  const names = ["--name", "Z", "--name", "Zed"];
  const twice = await runQuoinInProcess(["user", "add", "zed", ...names, "--json", "--data", it.data]);
  assert.deepEqual([twice.code, JSON.parse(twice.stdout).name], [0, "Zed"]);
  assert.match(twice.stderr, /^quoin: Only the last --name counts\.[^\n]*\n$/);
});

test("CLI commands put an imported school class into a group, preview the change and ban colour for it", async () => {
  const say = (...args: string[]): Promise<string> => runCommand(...args, "--language", "en");
  await say("user", "add", "lina", "--department", "6A");
  assert.match(await say("right", "set", "6A", "fax", "no"), /quoin group set "6A" --department "6A"/);
  await say("group", "set", "6A", "--in", "Year 7, Choir");
  await say("group", "set", "6A", "--in", "Pupils", "--not-in", "choir");
  assert.match(await say("group", "show", "6A"), /In the groups +Year 7, Pupils\n/);
  assert.equal(
    await say("department", "add", "5A", "lina", "--dry-run"),
    "lina: Leaves 6A, Year 7, Pupils. Joins 5A.\n",
  );
  await say("right", "set", "Pupils", "print-color", "never");
  assert.match(await say("right", "show", "lina"), /print-color +never +Pupils/);
  assert.match(
    await say("right", "set", "Pupils", "print-color", "none"),
    /“never” that was set here is gone/,
  );
});

test("if the box dies during a release, the command warns that the job may have printed", async () => {
  it.box.printsAtOnce = false;
  const job = it.box.hold("Late", it.box.deps.accounting.query({ name: "user-by-login", login: "ann" })?.id);
  const released = runQuoinInProcess([
    "job",
    "release",
    String(job.number),
    "--printer",
    "hall",
    "--data",
    it.data,
    "--language",
    "fr",
  ]);
  while (it.box.deps.accounting.query({ name: "job", id: job.id })?.state === "pending-held")
    await systemClock.sleep(50);
  await it.api.stop();
  const { code, stderr } = await released;
  assert.equal(code, 3);
  assert.match(stderr, /ne répond plus\. L'impression est peut-être partie\u00a0: .*quoin job list/);
  assert.doesNotMatch(stderr, /Lancez/);
});
