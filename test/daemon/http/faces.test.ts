// Tests the box's read-only endpoints: its home page, health probes, metrics, the list of detected problems
// ("findings"), and a terminal's live view.
import assert from "node:assert/strict";
import { request } from "node:http";
import { createInterface } from "node:readline";
import { test } from "node:test";
import type { PriceName, PrinterName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { requestApi, startTestApi } from "./api-fixture.ts";

test("the box's landing page shows its status and three suggested CLI commands, translated and without scripts", async () => {
  await using it = await startTestApi((box) => {
    box.status = { name: '<b>"corridor"</b>' };
  });
  const french = await requestApi({ url: it.api.addresses.http }, "GET", "/", {
    headers: { "accept-language": "fr" },
  });
  const english = await requestApi({ url: it.api.addresses.http }, "GET", "/", {
    headers: { "accept-language": "en" },
  });
  assert.match(french.text, /<html lang="fr">/);
  assert.match(english.text, /What runs here/);
  assert.equal(english.text.match(/<li>/g)?.length, 3);
  assert.match(english.text, /quoin price set default/);
  assert.doesNotMatch(english.text, /<script|<b>"corridor|javascript:| on\w+=/i);
  assert.match(english.text, /&lt;b&gt;&quot;corridor&quot;/);
  assert.match(String(english.headers["content-security-policy"]), /default-src 'none'/);
  assert.equal(english.headers["x-content-type-options"], "nosniff");
});

test("the box's landing page suggests commands to add a price, printer and queue, and once those exist a user, card and top-up", async () => {
  await using it = await startTestApi();
  const put = (path: string, body: unknown): Promise<unknown> =>
    requestApi(it.socket, "PUT", `/api/v1/${path}`, { body });
  const commands = async (): Promise<string[]> =>
    [
      ...(await requestApi(it.socket, "GET", "/", { headers: { "accept-language": "en" } })).text.matchAll(
        /<code>quoin ([^<]*)<\/code>/g,
      ),
    ].map((match) => match[1] ?? "");
  assert.deepEqual(
    (await commands()).map((command) => command.split(" ")[0]),
    ["price", "printer", "queue"],
  );
  await put("prices/default", { mono: 500, color: 2000 });
  await put("printers/attic", { uri: "folder:/srv/attic" });
  assert.deepEqual((await commands())[0], "queue add main --pull attic --default");
  await put("queues/main", { mode: "pull", printers: ["attic"] });
  assert.deepEqual(
    (await commands()).map((command) => command.split(" ")[0]),
    ["user", "card", "topup"],
  );
});

test("while the box is not ready, /healthz returns 200 and /readyz returns 503", async () => {
  await using it = await startTestApi((box) => {
    box.status = { ready: false };
  });
  assert.equal((await requestApi({ url: it.api.addresses.http }, "GET", "/healthz")).status, 200);
  assert.equal((await requestApi({ url: it.api.addresses.http }, "GET", "/readyz")).status, 503);
  it.box.status = {};
  assert.equal((await requestApi({ url: it.api.addresses.http }, "GET", "/readyz")).status, 200);
});

test("metrics are valid Prometheus text, with escaped label values", async () => {
  await using it = await startTestApi((box) => {
    box.conditions.set("x", { name: 'ha"ll\\\n', state: "stopped", reasons: [] });
  });
  it.box.hold("Unknown");
  const { text } = await requestApi(it.web, "GET", "/metrics");
  assert.match(text, /^quoin_jobs_held 1$/m);
  assert.match(text, new RegExp(`^quoin_store_revision ${it.box.world.revision}$`, "m"));
  assert.match(text, /^quoin_printer_state\{printer="ha\\"ll\\\\\\n",state="stopped"\} 1$/m);
  for (const line of text.trimEnd().split("\n"))
    assert.match(line, /^(# (HELP|TYPE) \w+ .+|\w+(\{[^\n]*\})? -?\d+(\.\d+)?)$/);
});

test("the metrics give the state of each reader and payment device, and no Raft term without Raft", async () => {
  await using it = await startTestApi((box) => {
    box.status = {
      devices: [
        { name: "hall.reader", kind: "reader", state: "absent" },
        { name: "hall.coins", kind: "cash", state: "failed" },
        { name: "hall.keypad", kind: "keypad", state: "ready" },
      ],
    };
  });
  const { text } = await requestApi(it.web, "GET", "/metrics");
  assert.deepEqual(text.match(/^quoin_(reader|payment_device)_state.* 1$/gm), [
    'quoin_reader_state{device="hall.reader",kind="reader",state="absent"} 1',
    'quoin_payment_device_state{device="hall.coins",kind="cash",state="failed"} 1',
  ]);
  assert.doesNotMatch(text, /^quoin_raft/m);
});

test("passwords in URLs can be neither seen nor searched in the log", async () => {
  const line = {
    level: 40,
    time: "2026-09-01T08:00:00Z",
    msg: "no answer",
    error: "ipp://admin:hidden@hall/",
  };
  await using it = await startTestApi((box) => {
    const newestFirst = async function* (): AsyncGenerator<string> {
      yield JSON.stringify(line);
    };
    Object.assign(box.deps, { logFiles: { ...box.deps.logFiles, newestFirst } });
  });
  assert.deepEqual((await requestApi(it.web, "GET", "/api/v1/log")).json.lines[0].facts, {
    error: "ipp://hall/",
  });
  assert.deepEqual((await requestApi(it.web, "GET", "/api/v1/log?text=hidden")).json.lines, []);
});

test("the box's health report lists a problem until it is fixed", async () => {
  await using it = await startTestApi((box) => {
    box.status = {
      sandbox: "limits",
      devices: [
        { name: "reader", kind: "reader", state: "failed", problem: "no udev", debianPackage: "libudev1" },
      ],
    };
  });
  const listFindings = async (): Promise<Record<"code" | "subject" | "sentence" | "remedy", string>[]> => {
    const headers = { "accept-language": "en" };
    const { findings } = (await requestApi(it.socket, "GET", "/api/v1/findings", { headers })).json;
    // This one depends on the parts of LibreOffice that the machine has.
    return findings.filter((one: { code: string }) => one.code !== "office-incomplete");
  };
  const codes = async (): Promise<string[]> => (await listFindings()).map(({ code }) => code);
  assert.deepEqual(await codes(), [
    "no-price",
    "no-printer",
    "no-queue",
    "device-package",
    "sandbox-limits",
    "no-tls",
  ]);
  const put = (path: string, body: unknown) =>
    requestApi(it.socket, "PUT", `/api/v1/${path}`, { body, headers: { "accept-language": "en" } });
  await put("prices/cheap", { mono: 1, color: 2 });
  await put("printers/hall", { uri: "ipp://192.0.2.1/ipp/print" });
  const silent = (await put("printers/attic", { uri: "ipp://silent/ipp/print", price: "cheap" })).json;
  assert.match(
    silent.sentence,
    /^No answer at ipp:\/\/silent\/ipp\/print\. .*check that it is on/,
    "no command: a page says it, too",
  );
  await put("queues/main", { mode: "pull", printers: ["hall"] });
  it.box.conditions.set("hall", { name: "hall", state: "stopped", reasons: ["media-jam"] });
  it.box.status = { ipps: "ipps://127.0.0.1/ipp/print", https: "https://127.0.0.1:8443", devices: [] };
  const findings = await listFindings();
  assert.deepEqual(
    findings.map((one) => `${one.code} ${one.subject ?? ""}`.trim()),
    [
      "price-missing hall",
      "printer-never-asked attic",
      "printer-stopped hall",
      "printer-without-queue attic",
      "printer-uncalibrated hall",
    ],
  );
  const evidence = { perCopy: true, countsBlankBacks: false, calibratedAt: 1 };
  const report = {
    name: "report-printer",
    by: { kind: "box", name: "test" },
    printer: "hall" as PrinterName,
  } as const;
  it.box.world.must({ ...report, evidence });
  assert.ok((await codes()).includes("printer-copies-unproven"));
  it.box.world.must({ ...report, evidence: { ...evidence, copiesProven: true } });
  assert.ok(!(await codes()).includes("printer-copies-unproven"));
  it.box.conditions.set("hall", { name: "hall", state: "unreachable", reasons: ["certificate-changed"] });
  assert.ok((await codes()).includes("printer-certificate"));
  assert.ok(!(await codes()).includes("printer-unreachable"));
  for (const one of findings)
    assert.doesNotMatch(`${one.sentence} ${one.remedy}`, /\{\w+\}/, "every hole is filled");
});

test("sign-in codes that are too short for the grown number of users are reported with their owners and the required length", async () => {
  await using it = await startTestApi();
  const add = (login: string) => requestApi(it.socket, "POST", "/api/v1/users", { body: { login } });
  await add("ann");
  const short = await requestApi(it.socket, "PUT", "/api/v1/users/ann/code", {
    body: { code: "4829" },
    headers: { "accept-language": "en" },
  });
  assert.deepEqual([short.status, short.json.code], [409, "code-refused"]);
  assert.match(short.json.detail, /at least 5 digits/);
  assert.equal(
    (await requestApi(it.socket, "PUT", "/api/v1/users/ann/code", { body: { code: "48291" } })).status,
    200,
  );
  for (let n = 1; n <= 10; n++) await add(`user${n}`);
  for (const [language, words] of [
    [
      "en",
      /Code too short for ann: with 11 people it needs 6 digits\..*Give ann a code of at least 7 digits/,
    ],
    ["fr", /trop court pour ann : avec 11 personnes, il faut 6 chiffres\..*au moins 7 chiffres/],
  ] as const) {
    const { json } = await requestApi(it.socket, "GET", "/api/v1/findings", {
      headers: { "accept-language": language },
    });
    const found = json.findings.find(({ code }: { code: string }) => code === "codes-short");
    assert.match(`${found.sentence} ${found.remedy}`.replaceAll("\u00a0", " "), words);
  }
});

test("a stalled or corrupt ledger and an inconsistent state are reported in both languages", async () => {
  await using it = await startTestApi();
  const store = { engine: "embedded", revision: 1, keys: 1, bytes: 1, breaches: [] as string[] };
  const fetchSentences = async (language: string): Promise<string[]> => {
    const { json } = await requestApi(it.socket, "GET", "/api/v1/findings", {
      headers: { "accept-language": language },
    });
    const found = json.findings.filter(({ code }: { code: string }) => /^(books|state)-/.test(code));
    for (const { sentence, remedy } of found) assert.doesNotMatch(`${sentence} ${remedy}`, /\{\w+\}/);
    return found.map(({ code, sentence }: { code: string; sentence: string }) => `${code}: ${sentence}`);
  };
  it.box.status = { books: { rows: 9, behind: 1_999, verified: { at: 1, ok: true, rows: 9 } } };
  assert.deepEqual(await fetchSentences("en"), []);
  it.box.status = { books: { rows: 9, behind: 2_000 } };
  assert.deepEqual(await fetchSentences("en"), ["books-behind: 2,000 entries are not in the ledger yet."]);
  assert.match((await requestApi(it.web, "GET", "/metrics")).text, /^quoin_books_sound 1$/m);
  it.box.status = {
    store: { ...store, breaches: ["account a says 1", "account b says 2"] },
    books: {
      rows: 9,
      behind: 3,
      problem: "there is no room for the books",
      verified: { at: 1, ok: false, sentence: "Row 4 is missing." },
    },
  };
  assert.deepEqual(await fetchSentences("en"), [
    "state-contradicts: The box's data has 2 errors, such as: account a says 1.",
    "books-unsound: Error in the ledger. Row 4 is missing.",
    "books-stopped: The ledger can't be saved: there is no room for the books. 3 entries are waiting.",
  ]);
  assert.equal((await fetchSentences("fr")).length, 3);
  assert.match((await requestApi(it.web, "GET", "/metrics")).text, /^quoin_books_sound 0$/m);
  const { json } = await requestApi(it.socket, "GET", "/api/v1/status");
  assert.deepEqual([json.books.verified.sentence, json.store.breaches.length], ["Row 4 is missing.", 2]);
});

test("a terminal's live view shows each change at once, and drops disconnected clients", async () => {
  await using it = await startTestApi();
  await requestApi(it.socket, "PUT", "/api/v1/printers/hall", { body: { uri: "folder:/srv/hall" } });
  await requestApi(it.socket, "PUT", "/api/v1/terminals/door", { body: { printers: ["hall"] } });
  const live = request({ ...it.socket, path: "/api/v1/terminals/door/live" });
  const response = await new Promise<import("node:http").IncomingMessage>((resolve) =>
    live.on("response", resolve).end(),
  );
  const lines = createInterface({ input: response })[Symbol.asyncIterator]();
  const next = async (): Promise<{ state: string; lines: string[] }> =>
    JSON.parse((await lines.next()).value as string);
  assert.equal((await next()).state, "idle");
  await requestApi(it.socket, "POST", "/api/v1/terminals/door/card", { body: { number: "0412345678" } });
  assert.equal((await next()).state, "jobs");
  await requestApi(it.socket, "POST", "/api/v1/terminals/door/keys", { body: { keys: "1#" } });
  assert.match((await next()).lines.join(), /1#/);
  live.on("error", () => undefined);
  live.destroy();
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/terminals/nowhere/live")).status, 404);
});

test("the API streams the ledger line by line", async () => {
  await using it = await startTestApi();
  for (let i = 0; i < 300; i++)
    it.box.world.must({
      name: "set-price",
      by: { kind: "operator", name: "cli" },
      profile: { name: `p${i}` as PriceName, mono: money(1), color: money(1), sizes: {} },
    });
  const { text, headers } = await requestApi(it.socket, "GET", "/api/v1/ledger/rows");
  assert.equal(headers["content-type"], "application/x-ndjson");
  assert.deepEqual(
    text
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line).subject),
    Array.from({ length: 300 }, (_, i) => `p${i}`),
  );
});
