// Tests changing settings in the console. Changes persist in the box's own settings file, and the operator's
// settings file overrides them. No edit is lost, and no edit keeps the box from starting.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { settings } from "#config/index.ts";
import { isFault } from "#runtime/faults.ts";
import { readSettings, type SettingsSources } from "#settings/layered-settings.ts";
import { undoSettings } from "#settings/settings-file.ts";
import { sections as enSections } from "#words/en/setting-sections.ts";
import { settings as en } from "#words/en/settings.ts";
import { sections as frSections } from "#words/fr/setting-sections.ts";
import { musts } from "#words/fr/setting-values.ts";
import { settings as fr } from "#words/fr/settings.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-settings-"));
after(() => rmSync(root, { recursive: true }));

let places = 0;
function createSources(more: Partial<SettingsSources> = {}, file?: string): SettingsSources {
  const data = mkdtempSync(join(root, `${places++}-`));
  if (file === undefined) return { data, flags: {}, judge: () => [], ...more };
  writeFileSync(join(data, "quoin.yaml"), file);
  return { data, file: join(data, "quoin.yaml"), flags: {}, judge: () => [], ...more };
}

const by = { by: "odile", at: 1_764_180_000_000 };
const ownSettingsPath = ({ data }: SettingsSources): string => join(data, "settings.yaml");

test("a changed setting is saved with its author, and applies at once unless it is listed as needing a restart", async () => {
  const inputs = createSources();
  const box = await readSettings(inputs);
  assert.equal(
    await box.change({
      values: { "spool.holdHours": "2 d", "spool.maxBytes": "50 Go", "box.name": "library" },
      ...by,
    }),
    undefined,
  );
  assert.deepEqual(
    [box.config.spool.holdHours, box.config.box.name, box.config.spool.maxBytes],
    [48, "library", 20 * 1024 ** 3],
  );
  assert.deepEqual(
    box.list().flatMap(({ name, waits }) => (waits ? [name] : [])),
    ["spool.maxBytes"],
  );
  assert.deepEqual([box.waits, box.revision], [true, 1]);
  assert.equal(statSync(ownSettingsPath(inputs)).mode & 0o777, 0o600);
  const next = await readSettings(inputs);
  assert.deepEqual(
    [next.config.spool.holdHours, next.config.spool.maxBytes, next.config.box.name],
    [48, 50_000_000_000, "library"],
  );
  assert.equal(next.waits, false);
  const held = next.list().find(({ name }) => name === "spool.holdHours");
  assert.deepEqual(
    [held?.source, held?.text, held?.standard, held?.changed],
    ["box", "2 d", "7 d", { by: "odile", at: by.at }],
  );
  await next.change({ values: { "spool.holdHours": null }, ...by });
  const last = await readSettings(inputs);
  assert.deepEqual([last.config.spool.holdHours, last.config.box.name, last.revision], [168, "library", 2]);
});

test("a settings file is read in the encodings that Windows saves, and with its values in quotes", async () => {
  const text =
    'version: 1\r\nbox:\r\n  name: library\r\nspool:\r\n  holdHours: "48"\r\nreceipts:\r\n  issuer: Lycée\r\n';
  const quoted =
    'spool: { maxJobs: "5000", holdHours: "2 days", markSentTwice: "no" }\nlisten: { announce: off }\n';
  for (const bytes of [
    Buffer.from(`\ufeff${text}`, "utf16le"),
    Buffer.from(`\ufeff${text}`),
    Buffer.from(text, "latin1"),
  ]) {
    const inputs = createSources({}, "");
    writeFileSync(join(inputs.data, "quoin.yaml"), bytes);
    const { config } = await readSettings(inputs);
    assert.deepEqual(
      [config.box.name, config.spool.holdHours, config.receipts.issuer],
      ["library", 48, "Lycée"],
    );
  }
  const { spool, listen } = (await readSettings(createSources({}, quoted))).config;
  assert.deepEqual(
    [spool.maxJobs, spool.holdHours, spool.markSentTwice, listen.announce],
    [5000, 48, false, false],
  );
});

test("command-line options override the operator's settings file, which overrides the console's", async () => {
  const file = "spool:\n  holdHours: 72\n";
  const inputs = createSources({ flags: { http: { host: "127.0.0.1", port: 0 } } }, file);
  const box = await readSettings(inputs);
  const fixed = (
    await box.change({ values: { "spool.holdHours": "1 h", "listen.http": "0.0.0.0:80" }, ...by })
  )?.problems;
  assert.deepEqual(
    fixed?.map(({ setting, why }) => [setting, why?.code, why?.with?.["where"]]),
    [
      ["spool.holdHours", "fixed", "quoin.yaml:2"],
      ["listen.http", "fixed", "--http"],
    ],
  );
  await box.change({ values: { "spool.maxJobs": "2000" }, ...by });
  writeFileSync(
    ownSettingsPath(inputs),
    `${readFileSync(ownSettingsPath(inputs), "utf8")}\n`.replace(
      "maxJobs: 2000",
      "maxJobs: 2000\n  holdHours: 5",
    ),
  );
  const next = await readSettings(inputs);
  assert.deepEqual([next.config.spool.holdHours, next.config.spool.maxJobs], [72, 2000]);
  assert.equal(readFileSync(inputs.file ?? "", "utf8"), file);
  const sources = new Map(next.list().map(({ name, source }) => [name, source]));
  assert.deepEqual(
    ["spool.holdHours", "listen.http", "spool.maxJobs", "box.name"].map((name) => sources.get(name)),
    ["file", "flag", "box", "default"],
  );
});

test("concurrent edits conflict only if they change the same setting", async () => {
  const box = await readSettings(createSources());
  const [first, second, third] = await Promise.all([
    box.change({ values: { "box.name": "one" }, since: 0, ...by }),
    box.change({ values: { "box.name": "two", "spool.maxJobs": "3000" }, since: 0, by: "karim", at: by.at }),
    box.change({ values: { "log.level": "debug" }, since: 0, by: "karim", at: by.at }),
  ]);
  assert.deepEqual([first, third], [undefined, undefined]);
  assert.deepEqual(
    [second?.refused, second?.with],
    ["settings-changed", { setting: "box.name", by: "odile" }],
  );
  const now = new Map(box.list().map(({ name, text }) => [name, text]));
  assert.deepEqual(
    [now.get("box.name"), now.get("spool.maxJobs"), now.get("log.level")],
    ["one", "50000", "debug"],
  );
});

test("an invalid settings change is rejected whole, naming its fields", async () => {
  const inputs = createSources({
    judge: ({ currency }) => (currency === "EUR" ? [] : [{ setting: "currency", sentence: "money stays" }]),
  });
  const box = await readSettings(inputs);
  const codes = async (values: Record<string, string>): Promise<unknown[]> =>
    ((await box.change({ values, ...by }))?.problems ?? []).map(({ setting, why }) => [setting, why?.code]);
  assert.deepEqual(
    await codes({ "spool.holdHours": "tomorrow", "inspect.dpi": "50.5", "listen.http": "localhost" }),
    [
      ["listen.http", "value"],
      ["spool.holdHours", "value"],
      ["inspect.dpi", "value"],
    ],
  );
  assert.deepEqual(await codes({ "spool.maxBytes": "3 GiB" }), [["spool.maxBytes", "at-least"]]);
  assert.deepEqual(await codes({ nonsense: "1" }), [["nonsense", "unknown"]]);
  assert.deepEqual(await codes({ currency: "CHF" }), [["currency", undefined]]);
  assert.deepEqual(await codes({ terminals: "[{ name: hall, printer: [x] }]" }), [
    ["terminals[1].printer", "unknown"],
  ]);
  assert.deepEqual(await codes({ terminals: "&a [*a]" }), [["terminals", "value"]]);
  assert.throws(() => statSync(ownSettingsPath(inputs)), "nothing was written");
});

test("an invalid settings file is refused with the line number, but one with only a bad revision number still loads", async () => {
  const inputs = createSources();
  await (await readSettings(inputs)).change({ values: { "box.name": "library" }, ...by });
  const good = readFileSync(ownSettingsPath(inputs), "utf8");
  writeFileSync(ownSettingsPath(inputs), good.replace(/revision: 1\n/, "revision: many\n"));
  assert.equal((await readSettings(inputs)).config.box.name, "library");
  for (const [damaged, line] of [
    [good.replace("name: library", "name: a: b"), 5],
    [good.replace("name: library", "name: ''"), 5],
    [`${good}spol: {}\n`, 12],
  ] as const) {
    writeFileSync(ownSettingsPath(inputs), damaged);
    await assert.rejects(readSettings(inputs), (error) => {
      assert.ok(isFault(error, "config-invalid"));
      assert.match(error.message, new RegExp(`settings\\.yaml:${line}: `));
      assert.match(
        error.message,
        /mend it there, or move it away and the box has its defaults or the shared settings/,
      );
      return true;
    });
  }
});

test("settings that prevent start-up are replaced by the last working ones", async () => {
  const inputs = createSources();
  assert.equal(await undoSettings(inputs.data, undefined), false);
  const box = await readSettings(inputs);
  await box.change({ values: { "box.name": "first" }, ...by });
  const running = await readSettings(inputs);
  await running.change({ values: { "listen.http": "0.0.0.0:1" }, ...by });
  assert.equal(await undoSettings(inputs.data, running.startedWith), true);
  assert.equal(
    (await readSettings(inputs)).list().find(({ name }) => name === "listen.http")?.source,
    "default",
  );
  assert.match(readFileSync(join(inputs.data, "settings.refused.yaml"), "utf8"), /0\.0\.0\.0:1/);
  assert.equal(await undoSettings(inputs.data, undefined), true, "there was none");
  assert.equal((await readSettings(inputs)).config.box.name, "quoin");
});

test("if the box fails to restart, only the settings changes that needed that restart are reverted", async () => {
  const inputs = createSources();
  const running = await readSettings(inputs);
  await running.change({ values: { "spool.holdHours": "7 d" }, ...by });
  assert.equal(await undoSettings(inputs.data, running.startedWith), false, "nothing waited");
  await running.change({ values: { "listen.http": "0.0.0.0:1", "box.name": "library" }, ...by });
  await running.change({ values: { "spool.keepPrintedHours": "3" }, ...by });
  assert.equal(await undoSettings(inputs.data, running.startedWith), true);
  const next = await readSettings(inputs);
  const { spool, box, listen } = next.config;
  assert.deepEqual(
    [spool.holdHours, spool.keepPrintedHours, box.name, listen.http.port],
    [168, 3, "library", 8080],
  );
  assert.deepEqual(next.list().find(({ name }) => name === "spool.holdHours")?.changed, {
    by: "odile",
    at: by.at,
  });
});

test("every setting and section has a French and an English label, and no label names a setting that does not exist", () => {
  const names = settings.map(({ name }) => name).sort();
  assert.deepEqual(Object.keys(en).sort(), names);
  assert.deepEqual(Object.keys(fr).sort(), names);
  for (const { section } of settings) assert.ok(enSections[section] && frSections[section], section);
  for (const { name, entry } of settings)
    assert.ok(
      musts[entry.kind] !== undefined || fr[name as keyof typeof fr].mustBe !== undefined,
      `${name} says in French what it must be`,
    );
});

test("changing the print-by-mail server resets the setting that says which mail service is trusted to verify senders", async () => {
  const [server, trust] = ["mailToPrint.server", "mailToPrint.trustedService"];
  const mailbox = { "mailToPrint.address": "print@school.example", "mailToPrint.user": "print" };
  const box = await readSettings(createSources());
  const changeAndReadTrust = async (values: Record<string, string | null>) => {
    assert.equal(await box.change({ values, ...by }), undefined);
    return box.config.mailToPrint.trustedService;
  };
  assert.equal(await changeAndReadTrust({ ...mailbox, [server]: "imap.one.example", [trust]: "mx" }), "mx");
  assert.equal(await changeAndReadTrust({ [server]: "IMAP.one.example" }), "mx");
  assert.equal(await changeAndReadTrust({ [server]: "imap.two.example" }), undefined);
  assert.equal(await changeAndReadTrust({ [trust]: "google" }), "google");
  assert.equal(await changeAndReadTrust({ [server]: "imap.gmail.com" }), "google");
  assert.equal(
    await changeAndReadTrust({ [server]: null, "mailToPrint.address": null, "mailToPrint.user": null }),
    undefined,
  );

  const fixed = await readSettings(createSources({}, "mailToPrint: { trustedService: mx }"));
  const refused = await fixed.change({ values: { ...mailbox, [server]: "imap.two.example" }, ...by });
  assert.deepEqual(
    refused?.problems?.map(({ setting, why }) => [setting, why?.code]),
    [[trust, "fixed"]],
  );
});
