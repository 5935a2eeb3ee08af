// Tests parsing the messages of old LPD clients, and some invalid ones.
import assert from "node:assert/strict";
import { test } from "node:test";
import { formatQueueState, parseControlFile, parseLpdCommand, parseLpdSubcommand } from "#lpd/codec.ts";
import { buildControlFile } from "#printing/printers/drivers/lpd/lpd-messages.ts";
import { fc } from "#test/runner/properties.ts";

const control = (text: string, encoding: BufferEncoding = "utf8") => [
  ...parseControlFile(Buffer.from(text, encoding)),
];

test("an LPD command line is parsed into its command and queue", () => {
  assert.deepEqual(parseLpdCommand("\x02hall"), { wants: "receive", queue: "hall" });
  assert.deepEqual(parseLpdCommand("\x04hall ann 12"), { wants: "state", queue: "hall" });
  assert.deepEqual(parseLpdCommand("\x03hall "), { wants: "state", queue: "hall" });
  assert.deepEqual(parseLpdCommand("\x05hall ann 12"), { wants: "remove", queue: "hall" });
  for (const nonsense of ["", "\x02", "\x02  ", "GET / HTTP/1.1", "\x09hall"])
    assert.equal(parseLpdCommand(nonsense), undefined);
});

test("an LPD file header is parsed with or without a length", () => {
  assert.deepEqual(parseLpdSubcommand("\x0263 cfA012pc"), { part: "control", name: "cfA012pc", bytes: 63 });
  assert.deepEqual(parseLpdSubcommand("\x03125899906843000 dfA012pc"), {
    part: "document",
    name: "dfA012pc",
    bytes: undefined,
  });
  assert.deepEqual(parseLpdSubcommand("\x030 dfA012pc\r"), {
    part: "document",
    name: "dfA012pc",
    bytes: undefined,
  });
  assert.deepEqual(parseLpdSubcommand("\x01"), { part: "abort" });
  for (const nonsense of ["", "\x02", "\x02-5 cfA", "\x03 dfA012pc", "\x0312", "\x0412 dfA"])
    assert.equal(parseLpdSubcommand(nonsense), undefined);
});

test("an LPD control file yields the user, the title and the number of copies", () => {
  const bsd =
    "Hpc\nPann\nJletter\nCpc\nLann\nfdfA012pc\nUdfA012pc\nN/home/ann/letter\nfdfB012pc\nfdfB012pc\nUdfB012pc\nNlist\n";
  assert.deepEqual(control(bsd), [
    ["dfA012pc", { user: "ann", title: "/home/ann/letter", copies: 1 }],
    ["dfB012pc", { user: "ann", title: "list", copies: 2 }],
  ]);
  assert.deepEqual(control("Hpc\r\nPZoé\r\nJMémoire\r\nldfA1\r\nUdfA1\r\nNx.prn\r\n", "latin1"), [
    ["dfA1", { user: "Zoé", title: "Mémoire", copies: 1 }],
  ]);
  assert.deepEqual(control("Hpc\nPann\nNlost\n"), []);
  const own = buildControlFile({ number: "007", token: "Q1", copies: 3 });
  assert.deepEqual(control(own), [["dfA007quoin", { user: "quoin", title: "Q1", copies: 3 }]]);
});

test("arbitrary bytes never crash the LPD parser", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
      const line = Buffer.from(bytes).toString("latin1");
      parseLpdCommand(line);
      parseLpdSubcommand(line);
      for (const [name, { copies }] of parseControlFile(bytes)) assert.ok(name !== "" && copies >= 0);
    }),
  );
});

test("a queue's status says whether it is ready, and how many jobs wait", () => {
  assert.equal(formatQueueState({ queue: "hall", open: true, waiting: 0 }), "hall is ready\nno entries\n");
  assert.match(
    formatQueueState({ queue: "hall", open: false, waiting: 3 }),
    /^hall is not ready.*\n3 waiting\n$/,
  );
});
