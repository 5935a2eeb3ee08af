// Records real programs and replays the file, and records a device through another box of a cluster.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { startCopier } from "#test/fakes/copiers/copier.ts";
import { startEsclScanner } from "#test/fakes/copiers/escl-scanner.ts";
import { scannedPage } from "#test/fakes/copiers/scanned-page.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { noIppeveprinter, startIppeveprinter } from "#test/fakes/printers/ippeveprinter.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { startRecordedAgent } from "#test/fakes/printers/recorded-agent.ts";
import { exercise, type PlayedDevice, startBoxFor } from "#test/recordings/exercise.ts";
import { tapIpp } from "#test/recordings/ipp-tap.ts";
import { collectLines, parseRecording, replay } from "#test/recordings/replay.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, hallConfig, type TestBox } from "../support/box-process.ts";
import { formCluster, startBoxes, until } from "../support/boxes.ts";
import { startHall } from "../support/hall.ts";

async function record(box: TestBox, kind: string, name: string): Promise<string> {
  const file = join(box.data, `${name}.json`);
  await box.quoin("record", kind, name, file);
  return readFile(file, "utf8");
}

const replayWithoutNotes = async (text: string): Promise<string[]> =>
  (await collectLines(replay(parseRecording(text)))).filter((line) => !line.startsWith("note"));

test("a box reads, sends and charges the same with snmpd and ippeveprinter as with their recording", {
  skip: needs("snmpd") || noIppeveprinter(),
  // Two calibrations, four trials and a recording run at the devices' own pace.
  timeout: 600_000,
}, async () => {
  await using stack = new AsyncDisposableStack();
  const copier = stack.adopt(await startCopier("ricoh"), (each) => each.close());
  const printer = stack.adopt(await startIppeveprinter({ duplex: true }), (each) => each.close());
  const counts = { copy: 12_000, "copy-a3": 0 };
  await copier.set(counts);
  const device: PlayedDevice = {
    snmpPort: copier.port,
    printer: { ...stack.use(await tapIpp(printer.uri)), isCalibrated: true },
    scanner: stack.use(await startEsclScanner(scannedPage)),
    copier: {
      profile: "ricoh",
      trials: [
        { part: "counted", made: 3, press: () => copier.advance({ copy: 3 }) },
        { part: "a3", made: 1, press: () => copier.advance({ "copy-a3": 1 }) },
      ],
      // The operator walks to the copier.
      awaitTrial: () => systemClock.sleep(4_000),
    },
  };
  const box = await startBoxFor(device, stack);
  const live = await collectLines(exercise(box, device));
  assert.match(live.join("\n"), /priced trial counted: copy completed, sides 3, in colour 0, charged 0\.12/);
  assert.match(live.join("\n"), /sent +2 two-sided copies: .*two-sided-long-edge/);

  await copier.set(counts);
  const text = await record(box, "printer", "hall");
  assert.doesNotMatch(text, /127\.0\.0\.1|localhost|urn:|:\/\/|SIM-100|4509a320|amelie|hall|public/);
  assert.deepEqual(parseRecording(text).unanswered, { pjl: "not-set-up" });
  assert.deepEqual(await replayWithoutNotes(text), live);
});

test("a PJL printer without SNMP is replayed as it answered, and its file says that SNMP was silent", async () => {
  await using stack = new AsyncDisposableStack();
  const printer = stack.adopt(await startPjlPrinter(), (each) => each.close());
  const device: PlayedDevice = {
    snmpPort: stack.use(await startRecordedAgent(undefined)).port,
    printer: { uri: `socket://127.0.0.1:${printer.port}`, isCalibrated: true, takeSent: () => [] },
    copier: undefined,
    scanner: undefined,
  };
  const box = await startBoxFor(device, stack);
  const live = await collectLines(exercise(box, device));
  const text = await record(box, "printer", "hall");
  assert.equal(parseRecording(text).unanswered["snmp"], "no-answer");
  assert.match(parseRecording(text).notice[0] ?? "", /SNMP/);
  const replayed = await replayWithoutNotes(text);
  const withoutSent = (lines: string[]) => lines.filter((line) => !line.startsWith("sent"));
  assert.deepEqual(withoutSent(replayed), withoutSent(live));
  assert.match(replayed.join("\n"), /SET QTY=2; SET DUPLEX=ON/);
});

test("a calibration and a trial that broke off are in the file of a device that is off", async (t) => {
  using agent = await startRecordedAgent(undefined);
  const { box, printer } = await startHall(t, {
    box: { config: `${hallConfig}snmp: { port: ${agent.port} }\n` },
  });
  const params = { copier: "cdi" };
  const body = { address: "127.0.0.1", interface: "counters", profile: "standard" } as const;
  await box.client.call("PUT /api/v1/copiers/{copier}", { params, body });
  await printer.close();
  await assert.rejects(box.client.call("POST /api/v1/copiers/{copier}/trial", { params, body: {} }));
  await assert.rejects(box.quoin("printer", "calibrate", "hall"));

  const copier = parseRecording(await record(box, "copier", "cdi"));
  assert.equal(copier.unanswered["snmp"], "no-answer");
  assert.equal(copier.trials.find(({ part }) => part === "counted")?.failure, "counters-unread");
  const { notice, trials } = parseRecording(await record(box, "printer", "hall"));
  assert.match(notice[0] ?? "", /gave no answer/);
  assert.ok(trials.find(({ part }) => part === "calibration")?.failure);
});

test("a voter records a printer and a scanner at the box that has them, and an observer may not", {
  skip: needs("etcd"),
}, async (t) => {
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await using boxes = await startBoxes(2, ["", "version: 1"]);
  await formCluster(boxes, 1);
  const [voter, observer] = [boxes.at(0), boxes.at(1)];
  const uriAt = ({ ready }: TestBox): string => `ipp://localhost:${printer.port}/ipp/print?box=${ready.box}`;
  await furnishBox(voter, uriAt(observer));
  await voter.quoin("printer", "add", "office", "--uri", uriAt(voter));
  await until(() => observer.quoin("printer", "show", "office"), "the observer knows the printers");
  await observer.quoin("printer", "calibrate", "hall");

  const { ipp, trials } = parseRecording(await record(voter, "printer", "hall"));
  assert.deepEqual(ipp?.attributes["color-supported"], [[0x22, true]]);
  assert.deepEqual(
    trials.map(({ part, counted }) => [part, counted]),
    [["calibration", 6]],
  );
  const unseen = { params: { printer: "hall" }, body: { answers: { cameOut: false } } };
  await assert.rejects(observer.client.call("POST /api/v1/printers/{printer}/calibration", unseen));
  await until(
    async () => parseRecording(await record(voter, "printer", "hall")).failedPrints,
    "the voter gathers the observer's failed print",
  );
  await assert.rejects(record(observer, "printer", "office"), /box-observes/);
  await using scanner = await startEsclScanner(scannedPage);
  await voter.client.call("PUT /api/v1/scanning/scanners/{scanner}", {
    params: { scanner: "glass" },
    body: { terminal: "hall", escl: scanner.address },
  });
  assert.ok(parseRecording(await record(voter, "scanner", "glass")).escl);
  await until(
    () => assert.rejects(record(observer, "scanner", "glass"), /box-observes/).then(() => true),
    "the observer leaves the scanner to the box of its terminal",
  );
  await observer.stop();
  await assert.rejects(record(voter, "printer", "hall"), /box-silent/);
});
