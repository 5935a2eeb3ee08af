// Tests loading settings files: valid values take effect, invalid ones are reported with their line and a
// remedy, and nothing is guessed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Config, type ConfigProblem, defaultConfig, loadConfig } from "#config/index.ts";
import { fc } from "#test/runner/properties.ts";

const loadValid = (text: string): Config => {
  const loaded = loadConfig(text, "quoin.yaml");
  assert.ok(!Array.isArray(loaded), `refused: ${JSON.stringify(loaded)}`);
  return loaded as Config;
};

const loadProblems = (text: string): readonly string[] => {
  const loaded = loadConfig(text, "quoin.yaml");
  assert.ok(Array.isArray(loaded), "accepted");
  return (loaded as readonly ConfigProblem[]).map((problem) => problem.sentence);
};

test("an empty or missing settings file gives the defaults", () => {
  assert.deepEqual(loadValid(""), defaultConfig);
  assert.deepEqual(loadValid("# nothing yet\n"), defaultConfig);
  assert.deepEqual(loadValid("spool:\n#  holdHours: 48\nterminals:\nbox:\n"), defaultConfig);
  assert.equal(defaultConfig.spool.holdHours, 168);
  assert.deepEqual(defaultConfig.listen.ipp, { host: "0.0.0.0", port: 8631 });
  assert.equal(defaultConfig.listen.ipps, undefined);
  assert.equal(defaultConfig.devices.simulated, false);
});

test("non-breaking spaces and old Mac line endings do not affect the settings", () => {
  const text = "box:\n  name: library\nspool:\n  holdHours: 48\n";
  for (const typed of [
    text.replaceAll(" ", "\u00a0"),
    text.replaceAll("\n", "\r"),
    text.replaceAll(": ", ":\u202f"),
  ])
    assert.deepEqual(loadValid(typed), loadValid(text));
});

test("a duration may have a decimal point or a decimal comma", () => {
  for (const typed of ["1.5 d", "1,5 d"])
    assert.equal(loadValid(`spool:\n  holdHours: ${typed}\n`).spool.holdHours, 36, typed);
});

test("settings in the file apply, and the others keep their defaults", () => {
  const config = loadValid(`version: 1
box: { name: library }
listen:
  ipps: "[::1]:0"
spool:
  maxBytes: 50 GB
  maxDocumentBytes: 1048576
terminals:
  - name: hall
    printers: [hall, hall-color]
    devices:
      - driver: serial-line
        port: /dev/serial/by-id/usb-reader
        vendorId: "09d8"
        options: { baudRate: 9600 }
`);
  assert.equal(config.box.name, "library");
  assert.deepEqual(config.listen.ipps, { host: "::1", port: 0 });
  assert.equal(config.spool.maxBytes, 50_000_000_000);
  assert.equal(config.spool.maxDocumentBytes, 1_048_576);
  assert.equal(config.spool.holdHours, defaultConfig.spool.holdHours);
  assert.deepEqual(config.terminals, [
    {
      name: "hall",
      printers: ["hall", "hall-color"],
      devices: [
        {
          driver: "serial-line",
          port: "/dev/serial/by-id/usb-reader",
          vendorId: 0x09d8,
          options: { baudRate: 9600 },
        },
      ],
    },
  ]);
});

test("an invalid setting is reported with its file, line, expected value and an example", () => {
  const text =
    "spool:\n  holdHours: tomorrow\n  maxBytes: -1\nlisten:\n  http: localhost\ncurrency: EURO\ninspect:\n  dpi: 50.5\nmail:\n  encryption: best\n";
  assert.deepEqual(loadProblems(text), [
    'quoin.yaml:2: spool.holdHours is "tomorrow"; it must be a time from 1 h to 365 d, with a unit, or in h. Write, for example, holdHours: 7 d',
    "quoin.yaml:3: spool.maxBytes is -1; it must be a size from 1 MiB to 16384 GiB, in bytes or with a unit. Write, for example, maxBytes: 20 GiB",
    'quoin.yaml:5: listen.http is "localhost"; it must be HOST:PORT, with port 0 for any free one. Write, for example, http: 127.0.0.1:8080',
    'quoin.yaml:6: currency is "EURO"; it must be three capital letters of ISO 4217. Write, for example, currency: EUR',
    "quoin.yaml:8: inspect.dpi is 50.5; it must be a whole number from 20 to 300. Write, for example, dpi: 50",
    'quoin.yaml:10: mail.encryption is "best"; it must be one of starttls, tls, none. Write, for example, encryption: starttls',
  ]);
});

test("a misspelt setting gets a suggestion, and an unknown one the list of valid names", () => {
  assert.deepEqual(loadProblems("lisen:\n  http: 127.0.0.1:1\n"), [
    'quoin.yaml:1: There is no setting "lisen". Did you mean listen?',
  ]);
  assert.deepEqual(loadProblems("box:\n  name: a\n  colour: blue\n"), [
    'quoin.yaml:3: In box there is no setting "colour". Take it out, or write one of: name.',
  ]);
  assert.deepEqual(loadProblems("terminals:\n  - name: a\n    printer: [x]\n"), [
    'quoin.yaml:3: In terminals[1] there is no setting "printer". Did you mean printers?',
  ]);
});

test("a missing setting is reported at the line of its parent section", () => {
  const [first] = loadProblems("terminals:\n  - name: a\n\n  - printers: [x]\n");
  assert.match(
    first ?? "",
    /^quoin\.yaml:4: terminals\[2\]\.name is missing; .* Write, for example, name: hall$/,
  );
});

test("a USB id that YAML reads as a number gets a hint to quote it", () => {
  const [first] = loadProblems(
    "terminals:\n  - name: a\n    devices:\n      - driver: wedge\n        vendorId: 0420\n",
  );
  assert.match(
    first ?? "",
    /^quoin\.yaml:5: .* in quotes, like "09d8"\. Write, for example, vendorId: "09d8"$/,
  );
});

test("a settings file with a simulated card reader is refused unless it also enables simulated devices", () => {
  const text = "terminals:\n  - name: hall\n    devices:\n      - driver: simulated-reader\n";
  assert.match(
    loadProblems(text)[0] ?? "",
    /^quoin\.yaml:4: The driver simulated-reader simulates a device, and simulated devices are off\./,
  );
  assert.equal(
    loadValid(`devices: { simulated: true }\n${text}`).terminals[0]?.devices[0]?.driver,
    "simulated-reader",
  );
});

test("conflicting settings are reported with a value that resolves the conflict", () => {
  assert.deepEqual(loadProblems("spool:\n  maxBytesPerPerson: 1 GiB\n"), [
    "quoin.yaml:2: One document may be larger than what one person may have waiting. Write at least maxBytesPerPerson: 2 GiB",
  ]);
  assert.deepEqual(loadProblems("spool:\n  maxBytes: 3 GiB\n"), [
    "quoin.yaml:2: One person may have more waiting than the whole box. Write at least maxBytes: 4 GiB",
  ]);
  assert.deepEqual(loadProblems("spool:\n  maxJobs: 10\n  maxJobsPerPerson: 1000\n"), [
    "quoin.yaml:2: One person may have more jobs waiting than the whole box. Write at least maxJobs: 1000",
  ]);
  assert.deepEqual(loadProblems("terminals:\n  - name: a\n  - name: a\n"), [
    'quoin.yaml:3: A second terminal is named "a". Give each terminal a name of its own.',
  ]);
});

test("an SNMP privacy password in use is refused without an authentication password", () => {
  const text = "snmp:\n  user: quoin\n  encryption: battery staple\n";
  assert.deepEqual(loadProblems(text), [
    'quoin.yaml:1: The SNMP user "quoin" has a privacy password and none for authentication; SNMP encrypts nothing without it. ' +
      "Write the authentication password, too, or leave encryption empty.",
  ]);
  loadValid(`${text}  password: correct horse\n`);
  loadValid(text.replace("quoin", '""'));
});

test("a malformed or too new settings file is refused with a line number", () => {
  assert.match(
    loadProblems("box:\n  name: a: b\n")[0] ?? "",
    /^quoin\.yaml:2: This is not YAML as Quoin reads it: /,
  );
  assert.match(
    loadProblems("- a\n")[0] ?? "",
    /^quoin\.yaml:1: This file is a list; it must hold settings by name\./,
  );
  assert.match(loadProblems("currency: EUR\ncurrency: CHF\n")[0] ?? "", /^quoin\.yaml:2: .*unique/);
  assert.match(
    loadProblems("box:\n  name: a\n---\nbox:\n  name: b\n")[0] ?? "",
    /^quoin\.yaml:\d: This is not YAML as Quoin reads it: /,
  );
  assert.match(
    loadProblems("currency: EUR\nversion: 9\n")[0] ?? "",
    /^quoin\.yaml:2: This file has version 9; this box reads versions up to 1\. Upgrade/,
  );
  const laugh = `a: &a [x,x,x,x,x,x,x,x,x,x]\n${["b", "c", "d", "e"].map((key, index) => `${key}: &${key} [${Array(10).fill(`*${"abcd"[index]}`).join(",")}]\n`).join("")}`;
  assert.match(loadProblems(laugh)[0] ?? "", /too many aliases/);
  assert.match(loadProblems("#".repeat(1_000_001))[0] ?? "", /is it the right file/);
});

test("any settings file either loads or gives errors with valid line numbers", async () => {
  const word = fc.constantFrom(
    "box",
    "name",
    "spool",
    "terminals",
    "listen",
    "http",
    "devices",
    "version",
    ": ",
    "\n",
    "\n  ",
    "- ",
    "[",
    "]",
    "{",
    "}",
    "&a ",
    "*a",
    "1",
    "null",
    "~",
    "!!binary ",
    '"',
    "#",
    "? ",
    "|",
    "\t",
    "é",
    "\0",
    "__proto__",
  );
  await fc.assert(
    fc.property(fc.array(word, { maxLength: 40 }), (words) => {
      const text = words.join("");
      const loaded = loadConfig(text, "f");
      if (!Array.isArray(loaded)) return;
      const lines = text.split("\n").length;
      assert.ok(loaded.length > 0);
      for (const { sentence, line } of loaded) {
        assert.ok(line >= 1 && line <= lines, `line ${line} of ${lines}`);
        assert.match(sentence, /^f:\d+: \S.* \S+$/s);
      }
    }),
    { numRuns: 2000 },
  );
});
