// Tests the settings that boxes share: joining, the upgrade, secrets, races, cuts, restarts and replacement.
import assert from "node:assert/strict";
import { test } from "node:test";
import { formatOwnSettings } from "#config/index.ts";
import type { BoxId } from "#domain/ids.ts";
import { keepCertificate } from "#features/network/certificates/kept-certificate.ts";
import { hasRestartTurn } from "#settings/restart-order.ts";
import { listSecretsFor } from "#settings/setting-secrets.ts";
import { siteSettings } from "#settings/settings-in-state.ts";
import { handOver, Site, secrets, type TestBox } from "./site-fixture.ts";

const mail = { "mail.server": "smtp.one.example", "mail.password": "first secret" };
const differencesAt = ({ shared }: TestBox): string[] =>
  shared.listDifferences().map(({ box, own }) => `${box.id} ${own.name}`);

test("a box that joins starts with the site's settings, and keeps those that it had as differences", async () => {
  using site = new Site();
  const a = await site.start("a", { role: "alone", file: "language: en" });
  await a.set({ ...mail, timeZone: "Pacific/Noumea", "log.level": "warn" });
  await site.start("a", { file: "language: en" });
  const b = await site.start("b", {
    role: "observer",
    own: "{ box: { name: hall }, language: en, spool: { holdHours: 5 } }",
  });
  const { timeZone, language, box, log, spool } = b.config;
  assert.deepEqual(
    [timeZone, language, box.name, log.level, spool.holdHours],
    ["Pacific/Noumea", "en", "hall", "info", 5],
  );
  assert.deepEqual(
    [b.config.mail.password, b.settings.waits, differencesAt(a)],
    ["first secret", false, ["b spool.holdHours"]],
  );
});

test("at the upgrade the site takes the values on which boxes agree, and somebody chooses among the others", async () => {
  using site = new Site();
  const [a, b, c] = await site.startUpdated({
    a: { own: "{ spool: { holdHours: 2 d }, mail: { server: smtp.one.example, password: first secret } }" },
    b: { own: "{ spool: { holdHours: 48 }, mail: { server: two.example, port: 25 } }" },
    c: { role: "observer", own: "language: en" },
  });
  assert.ok(a && b && c);
  const servers = () =>
    [a, b, c].map(({ config: { mail } }) => `${mail.server} ${mail.port} ${mail.password}`);
  assert.deepEqual([c.config.spool.holdHours, a.config.language], [48, "en"]);
  assert.deepEqual(servers(), ["smtp.one.example 587 first secret", "two.example 25 ", "undefined 587 "]);
  assert.deepEqual(differencesAt(c), ["a mail.server", "a mail.password", "b mail.server", "b mail.port"]);
  assert.equal(await b.shared.choose("mail.server", { box: a.id, by: "cli" }), undefined);
  await site.settle();
  assert.deepEqual([servers(), differencesAt(c)], [Array(3).fill("smtp.one.example 587 first secret"), []]);
});

test("a file wins at its box as a difference, and its server never gets the site's password", async () => {
  using site = new Site();
  const a = await site.start("a");
  await a.set(mail);
  const b = await site.start("b", { file: "{ mail: { server: two.example }, language: en }" });
  assert.deepEqual(
    [b.config.mail.server, b.config.mail.password, a.config.language],
    ["two.example", "", "fr"],
  );
  assert.deepEqual(differencesAt(a), ["b language", "b mail.server"]);
  await a.shared.choose("mail.server", { box: b.id, by: "cli" });
  assert.deepEqual([a.config.mail.server, a.config.mail.password], ["two.example", ""]);
});

test("a box that works alone follows its file as lines change and go", async () => {
  using site = new Site();
  for (const [file, hours] of [
    ["spool: { holdHours: 5 }", 5],
    ["spool: { holdHours: 6 }", 6],
    ["", 168],
  ] as const) {
    const a = await site.start("a", { role: "alone", file });
    assert.deepEqual([a.config.spool.holdHours, differencesAt(a), site.world.rows], [hours, [], []]);
  }
});

test("an observer gets only the secrets that it uses, and changes only its own settings by itself", async () => {
  using site = new Site();
  const [a, b] = [await site.start("a"), await site.start("b", { role: "observer" })];
  await a.set({
    ...mail,
    "mailToPrint.server": "imap.example",
    "mailToPrint.password": "second secret",
    "devices.cctalkPin": "1234",
    "updates.server": "https://me:secret@files.example/update",
  });
  await site.settle();
  assert.deepEqual(Object.keys(listSecretsFor(a.shared.state, b.id)), ["mail.password", "updates.server"]);
  assert.deepEqual([b.config.mailToPrint.password, b.config.devices.cctalkPin], ["", ""]);
  assert.doesNotMatch(JSON.stringify([...site.world.records]), /secret|"1234"/);
  assert.equal(
    (await b.set({ "mailToPrint.server": "other.example" }))?.problems?.[0]?.why?.code,
    "type-again",
  );
  assert.equal((await b.set({ currency: "CHF" }))?.refused, "browser-needed");
  assert.equal((await b.set({ "messages.printed": "none" }))?.refused, "browser-needed");
  assert.equal((await b.set({ "box.name": "x" }, { box: a.id }))?.refused, "browser-needed");
  assert.equal(await b.set({ "box.name": "hall" }), undefined);
  const copy = {
    box: b.id,
    isOwn: true,
    ofSite: [],
    ofBox: [{ setting: "devices.cctalkPin", from: a.id }],
    checkedAt: 0,
    dependsOn: [],
  };
  assert.throws(
    () => site.world.must({ name: "change-settings", by: { kind: "box", name: b.id }, ...copy }),
    /bad-input/,
  );
});

const library = { "library.url": "sip2s://catalogue.example:6443", "library.password": "for voters" };

test("an observer deletes the library's password that an earlier release gave it, and has it again as a voter", async () => {
  using site = new Site();
  const [a, voter] = [await site.start("a"), await site.start("b")];
  await a.set(library);
  await site.settle();
  // The box gets the password as a voter, and this override copies it into its own settings.
  site.cutOff.add(voter.id);
  assert.equal(await voter.set({ "library.stopLost": "false" }), undefined);
  site.cutOff.clear();
  await site.settle();
  assert.equal(voter.settings.own.values["library.password"], "for voters");
  const b = await site.start("b", { role: "observer" });
  assert.deepEqual(listSecretsFor(a.shared.state, b.id), {});
  assert.deepEqual([b.config.library.password, b.settings.own.values["library.password"]], ["", undefined]);
  assert.deepEqual(b.shared.state.reportOf(b.id)?.refused, []);
  assert.equal(await b.set({ "library.stopBarred": "true" }), undefined);
  assert.equal((await site.start("b")).config.library.password, "for voters");
});

test("an observer cannot turn the library's password, which it lacks, to another server", async () => {
  using site = new Site();
  const [a, b] = [await site.start("a"), await site.start("b", { role: "observer" })];
  await a.set(library);
  await site.settle();
  assert.deepEqual([b.config.library.url, b.config.library.password], [library["library.url"], ""]);
  const refusal = await b.set({ "library.url": "sip2s://other.example:6443" });
  assert.equal(refusal?.problems?.[0]?.why?.code, "type-again");
});

test("observers get only these secrets of the site, so that a new one has to be added here", () => {
  assert.deepEqual(
    siteSettings.flatMap(({ name, holders }) => (holders === "all-boxes" ? name : [])).sort(),
    [
      ...["mail.oauth.secret", "mail.password", "mail.second.password", "mail.third.password"],
      ...["network.proxyPassword", "snmp.community", "snmp.encryption", "snmp.password"],
      "updates.server",
    ],
  );
});

test("of two boxes that change one setting at once, one is refused and both end with the same", async () => {
  using site = new Site();
  const boxes = [await site.start("a"), await site.start("b")];
  const outcomes = await Promise.all(boxes.map(({ id, set }) => set({ "paper.source": id }, { since: 0 })));
  assert.deepEqual(
    outcomes.flatMap((each) => each?.refused ?? []),
    ["settings-changed"],
  );
  await site.settle();
  const winner = boxes[outcomes.indexOf(undefined)]?.id;
  assert.deepEqual(
    boxes.map(({ config }) => config.paper.source),
    [winner, winner],
  );
  assert.deepEqual(
    site.world.rows.map((row) => row.kind === "audit" && row.detail),
    [`Conservatree → ${winner}`],
  );
});

test("a cut-off box starts with the server and password that it last had, and changes no other box", async () => {
  using site = new Site();
  const a = await site.start("a");
  await a.set(mail);
  await site.start("b", { role: "observer" });
  site.cutOff.add("b");
  await a.set({ "mail.server": "two.example", "mail.password": "second secret" });
  const b = await site.start("b", { role: "observer" });
  assert.deepEqual([b.config.mail.server, b.config.mail.password], Object.values(mail));
  assert.equal((await b.set({ "box.name": "x" }, { box: a.id }))?.refused, "box-cut-off");
  assert.equal((await b.set({ "mail.password": "third secret" }))?.refused, "box-cut-off");
  assert.equal(b.settings.waits, false);
  assert.equal(await b.set({ "cluster.address": "hall" }), undefined);
  site.cutOff.clear();
  await site.settle();
  assert.deepEqual([b.config.mail.server, b.config.mail.password], ["two.example", "second secret"]);
});

test("a box takes what it can of a change, and reports the rest", async () => {
  using site = new Site();
  const [a, b] = [await site.start("a"), await site.start("b", { own: "spool: { maxBytes: 5 GiB }" })];
  await a.set({ "spool.maxBytesPerPerson": "6 GiB", language: "en" });
  await site.settle();
  assert.deepEqual(
    [b.config.language, a.shared.state.reportOf(b.id)?.refused],
    ["en", ["spool.maxBytesPerPerson"]],
  );
  assert.equal(await a.set({ "spool.maxBytes": "9 GiB" }, { box: b.id }), undefined);
  await site.settle();
  assert.deepEqual(a.shared.state.reportOf(b.id)?.refused, []);
});

test("voters restart for a site's setting one by one, and only after one has started with it", async () => {
  using site = new Site();
  const [a, b, c] = [await site.start("a"), await site.start("b"), await site.start("c")];
  const turns = (silent = "") =>
    [a, b, c].flatMap(({ id }) => (hasRestartTurn(a.shared.state, id, (box) => box === silent) ? id : []));
  await a.set({ "inspect.dpi": "60" });
  await site.settle();
  assert.deepEqual(turns(), []);
  const failed = await site.start("a", { own: "", undone: "it did not start" });
  assert.deepEqual([failed.config.inspect.dpi, turns()], [50, []]);
  await site.start("a");
  assert.deepEqual([turns(), turns("c")], [["b"], []]);
  await site.start("b");
  assert.deepEqual(turns(), ["c"]);
});

test("a replacement gets the name, terminals and secrets of a box, also those of its file", async () => {
  using site = new Site();
  const a = await site.start("a");
  const b = await site.start("b", { file: "devices: { simulated: true }" });
  const terminals = "[{ name: hall, devices: [{ driver: simulated-reader }] }]";
  assert.equal(await a.set({ terminals, "devices.cctalkPin": "4321" }, { box: b.id }), undefined);
  assert.equal((await a.set({ "listen.http": "127.0.0.1:1" }, { box: b.id }))?.refused, "setting-local");
  handOver(site, b.id, "c" as BoxId);
  const { config } = await site.start("c", { role: "observer", own: "box: { name: new }" });
  assert.deepEqual(
    [config.box.name, config.terminals[0]?.name, config.devices.cctalkPin, a.config.terminals],
    ["b", "hall", "4321", []],
  );
});

test("a replacement gets the uploaded certificate once, and no other observer gets it", async () => {
  using site = new Site();
  const keep = async ({ id, shared }: TestBox, installed?: string): Promise<string | undefined> => {
    let own = installed;
    site.world.from = id;
    await keepCertificate(
      {
        box: id,
        sharedSettings: shared,
        secrets,
        accounting: { execute: async (command) => site.world.execute(command) },
      },
      { exportExternal: () => own, importExternal: async (text) => void (own = text) },
    );
    return own;
  };
  const [a, b] = [await site.start("a"), await site.start("b", { role: "observer" })];
  await keep(a, "key and chain");
  assert.deepEqual(listSecretsFor(a.shared.state, b.id), {});
  handOver(site, a.id, b.id);
  assert.equal(await keep(b), "key and chain");
  assert.equal(await keep(b), undefined, "a certificate that was deleted does not come back");
});

test("a box that works alone takes the lines that were changed, added or deleted in its own file", async () => {
  using site = new Site();
  const first = await site.start("a", { role: "alone" });
  await first.set({ ...mail, "spool.holdHours": "5", language: "en" });
  const { own } = first.settings;
  const values = { ...own.values, "spool.holdHours": 6, "log.level": "warn", language: undefined };
  for (const plan of [{ own: formatOwnSettings({ ...own, values }) }, {}, { own: "" }]) {
    const { config } = await site.start("a", { role: "alone", ...plan });
    assert.deepEqual(
      [
        config.spool.holdHours,
        config.log.level,
        config.language,
        config.mail.password,
        site.world.rows.length,
      ],
      [6, "warn", "fr", "first secret", 7],
    );
  }
  const behind = await site.start("a", { role: "alone", own: formatOwnSettings(own) });
  assert.equal(behind.config.spool.holdHours, 6);
  const anew = await site.start("a", { role: "alone", own: "spool: { holdHours: 7 }" });
  assert.equal(anew.shared.state.find("site", "spool.holdHours")?.value, 7);
});

test("in a cluster an edit of the own file holds at that box only, also during a cut", async () => {
  using site = new Site();
  const a = await site.start("a");
  await site.start("b", { role: "observer" });
  site.cutOff.add("b");
  const b = await site.start("b", { role: "observer", own: "{ log: { level: warn }, language: en }" });
  assert.deepEqual([b.config.log.level, b.config.language], ["warn", "en"]);
  site.cutOff.clear();
  await site.settle();
  assert.deepEqual([a.shared.state.find(b.id, "log.level")?.value, a.config.language], ["warn", "fr"]);
  assert.deepEqual(differencesAt(a), ["b language"]);
});

test("a site setting that an observer changes by itself wins there until somebody chooses", async () => {
  using site = new Site();
  const [a, b] = [await site.start("a"), await site.start("b", { role: "observer" })];
  const expectAfter = async (act: Promise<unknown>, atA: string, atB: string): Promise<void> => {
    assert.equal(await act, undefined);
    await site.settle();
    assert.deepEqual(
      [a.config.paper.source, b.config.paper.source, differencesAt(a), b.shared.isOverridden("paper.source")],
      [atA, atB, atA === atB ? [] : ["b paper.source"], atA !== atB],
    );
  };
  await expectAfter(b.set({ "paper.source": "B" }), "Conservatree", "B");
  await expectAfter(a.set({ "paper.source": "A" }), "A", "B");
  assert.equal((await b.shared.choose("paper.source", { box: b.id, by: "cli" }))?.refused, "browser-needed");
  await expectAfter(a.shared.choose("paper.source", { by: "cli" }), "A", "A");
  await expectAfter(b.set({ "paper.source": null }), "A", "Conservatree");
  await expectAfter(b.set({ "paper.source": "A" }), "A", "A");
  await expectAfter(b.set({ "paper.source": "B" }), "A", "B");
  await expectAfter(a.shared.choose("paper.source", { box: b.id, by: "cli" }), "B", "B");
  await expectAfter(b.set({ "paper.source": "C" }), "B", "C");
  await expectAfter(a.set({ "paper.source": "D" }, { box: b.id }), "D", "D");
});

test("a change during a cut outlasts a restart, is audited afterwards, and goes to a replacement", async () => {
  using site = new Site();
  const [a, cut] = [await site.start("a"), await site.start("b")];
  site.cutOff.add("b");
  assert.equal((await cut.set({ language: "xx" }))?.refused, "bad-input");
  assert.equal(
    await cut.set({ language: "en", "log.level": "warn", "cluster.address": "hall" }, { by: "odile" }),
    undefined,
  );
  const { config } = await site.start("b");
  site.cutOff.clear();
  await site.settle();
  assert.deepEqual(
    [config.language, config.log.level, config.cluster.address, a.config.language, differencesAt(a)],
    ["en", "warn", "hall", "fr", ["b language"]],
  );
  assert.deepEqual(
    site.world.rows.map((row) => row.kind === "audit" && `${row.by.name} ${row.detail}`),
    ["odile b: info → warn", "odile b: fr → en"],
  );
  handOver(site, cut.id, "c" as BoxId);
  assert.equal((await site.start("c")).config.language, "en");
});

test("a joining box's mail server and the site's never get each other's password", async () => {
  using site = new Site();
  const a = await site.start("a");
  await a.set(mail);
  const b = await site.start("b", { own: "mail: { server: two.example }" });
  const c = await site.start("c", {
    role: "observer",
    own: "mail: { server: smtp.one.example, password: first secret }",
  });
  assert.deepEqual([b.config.mail.server, b.config.mail.password], ["two.example", ""]);
  await a.set({ "mail.password": "new secret" });
  await b.set({ "mail.password": "own secret" });
  await site.settle();
  assert.deepEqual(
    [a, b, c].map(({ config }) => config.mail.password),
    ["new secret", "own secret", "new secret"],
  );
  assert.deepEqual(differencesAt(a), ["b mail.server", "b mail.password"]);
});

test("an edit by hand is kept although the site changed that setting while the box was off", async () => {
  using site = new Site();
  const a = await site.start("a");
  await a.set({ "paper.source": "First", "spool.holdHours": "5" });
  const { own } = (await site.start("b")).settings;
  await a.set({ "paper.source": "Second", "spool.holdHours": "6" });
  const values = { ...own.values, "paper.source": "Edited" };
  const { config } = await site.start("b", { own: formatOwnSettings({ ...own, values }) });
  assert.deepEqual(
    [config.paper.source, config.spool.holdHours, differencesAt(a)],
    ["Edited", 6, ["b paper.source"]],
  );
});

test("an observer's right guess of the mailbox's password ends like a wrong one", async () => {
  for (const [role, guess, expected] of [
    ["observer", "wrong", ["b mailToPrint.password"]],
    ["observer", "right", ["b mailToPrint.password"]],
    ["voter", "right", []],
  ] as const) {
    using site = new Site();
    const a = await site.start("a");
    await a.set({ "mailToPrint.server": "imap.example", "mailToPrint.password": "right" });
    const b = await site.start("b", {
      role,
      own: `mailToPrint: { server: imap.example, password: ${guess} }`,
    });
    assert.deepEqual(
      [differencesAt(a), b.shared.isOverridden("mailToPrint.password")],
      [expected, role === "observer"],
    );
  }
});

test("an observer cannot test guesses of a voter's secret through its file", async () => {
  using site = new Site();
  await site.start("a");
  const file = "mailToPrint: { server: imap.example, password: right }";
  await site.start("b", { role: "observer", file });
  const a = await site.start("a", { file });
  assert.equal(a.shared.state.isSetBySite("mailToPrint.password"), false);
});
