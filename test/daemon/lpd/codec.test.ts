// Tests messages of old LPD clients, and some that no client should send.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { queueText, readCommand, readControl, readPart } from "../../../daemon/lpd/codec.ts";
import { controlFile } from "../../../daemon/printing/printers/drivers/lpd-messages.ts";

const control = (text: string, encoding: BufferEncoding = "utf8") => [
  ...readControl(Buffer.from(text, encoding)),
];

test("a line says what a client wants of which queue", () => {
  assert.deepEqual(readCommand("\x02hall"), { wants: "receive", queue: "hall" });
  assert.deepEqual(readCommand("\x04hall ann 12"), {
    wants: "state",
    queue: "hall",
    long: true,
    about: ["ann", "12"],
  });
  assert.deepEqual(readCommand("\x03hall "), { wants: "state", queue: "hall", long: false, about: [] });
  assert.deepEqual(readCommand("\x05hall ann 12"), { wants: "remove", queue: "hall" });
  for (const nonsense of ["", "\x02", "\x02  ", "GET / HTTP/1.1", "\x09hall"])
    assert.equal(readCommand(nonsense), undefined);
});

test("a file is announced with its length, or without one, as Windows and streams do", () => {
  assert.deepEqual(readPart("\x0263 cfA012pc"), { part: "control", name: "cfA012pc", bytes: 63 });
  assert.deepEqual(readPart("\x03125899906843000 dfA012pc"), {
    part: "document",
    name: "dfA012pc",
    bytes: undefined,
  });
  assert.deepEqual(readPart("\x030 dfA012pc\r"), { part: "document", name: "dfA012pc", bytes: undefined });
  assert.deepEqual(readPart("\x01"), { part: "abort" });
  for (const nonsense of ["", "\x02", "\x02-5 cfA", "\x03 dfA012pc", "\x0312", "\x0412 dfA"])
    assert.equal(readPart(nonsense), undefined);
});

test("a control file tells of whom, of what and how often", () => {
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
  const own = controlFile({ number: "007", title: "Report", user: "ann", copies: 3 });
  assert.deepEqual(control(own), [["dfA007quoin", { user: "ann", title: "Report", copies: 3 }]]);
});

test("no bytes break it", () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
      const line = Buffer.from(bytes).toString("latin1");
      readCommand(line);
      readPart(line);
      for (const [name, { copies }] of readControl(bytes)) assert.ok(name !== "" && copies >= 0);
    }),
  );
});

test("a queue is told in lines, as lpq shows them", () => {
  const jobs = [{ number: 12, state: "waiting", owner: "ann", title: "letter", bytes: 900 }];
  assert.equal(
    queueText({ queue: "hall", open: true, jobs: [], others: 0 }, false),
    "hall is ready\nno entries\n",
  );
  const short = queueText({ queue: "hall", open: true, jobs, others: 2 }, false).split("\n");
  assert.match(short[2] ?? "", /^waiting +ann +12 +letter +900 bytes$/);
  assert.equal(short[3], "2 of other people");
  assert.match(
    queueText({ queue: "hall", open: false, jobs, others: 0 }, true),
    /^hall is not ready.*\n\nann: waiting \[job 12\]\n {8}letter {2}900 bytes\n$/,
  );
});
