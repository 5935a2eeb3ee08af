// Tests that low toner is reported in time and in both languages, and that other supplies are shown as the
// printer reports them.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import type { PrinterCondition } from "#printing/printers/printer-monitor.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import type { FakeCondition } from "#test/fakes/api/api-printers.ts";

const idle = { name: "hall", state: "idle", reasons: [] } as const;

async function fetchFindings(condition: FakeCondition, language = "en") {
  await using it = await startTestApi((box) => {
    box.world.must({
      name: "set-printer",
      by: { kind: "operator", name: "cli" },
      printer: "hall" as PrinterName,
      uri: "folder:/paper",
    });
    box.status = { printers: [condition as PrinterCondition] };
  });
  const { json } = await requestApi(it.socket, "GET", "/api/v1/findings", {
    headers: { "accept-language": language },
  });
  const view = await requestApi(it.socket, "GET", "/api/v1/printers/hall");
  const [found, stopped] = ["printer-supply", "printer-stopped"].map((code) =>
    json.findings.find((finding: { code: string }) => finding.code === code),
  );
  return { found, stopped, supplies: view.json.supplies };
}

test("low toner gives a notice and empty toner an urgent warning, both naming the cartridge", async () => {
  const supplies = [
    { name: "Black", level: 64, colors: ["#000000"] },
    { name: "Yellow", level: 7, low: true, colors: ["#ffff00"] },
    { name: "Waste", level: 95, low: true, waste: true, colors: [] },
  ] as const;
  const low = await fetchFindings({ ...idle, supplies });
  assert.deepEqual([low.found.level, low.found.subject], ["advice", "hall"]);
  assert.match(low.found.sentence, /hall: replace soon, Yellow \(7% left\), Waste \(95% full\)\.$/);
  assert.deepEqual(low.supplies, supplies);
  const empty = await fetchFindings(
    { ...idle, supplies: [{ name: "Noir", level: 0, low: true, colors: [] }] },
    "fr",
  );
  assert.equal(empty.found.level, "needs");
  assert.match(empty.found.sentence, /à remplacer bientôt, Noir \(reste 0\s%\)\.$/);
});

test("a printer's low-toner flag raises a warning even if it reports no level", async () => {
  const low = await fetchFindings({ ...idle, reasons: ["toner-low-report"] });
  assert.match(low.found.sentence, /replace soon, the toner is low\.$/);
  assert.equal(
    (await fetchFindings({ ...idle, supplies: [{ name: "Black", colors: [] }] })).found,
    undefined,
  );
  assert.equal(
    (await fetchFindings({ ...idle, state: "stopped", reasons: ["toner-empty-error"] })).found,
    undefined,
    "that is why it stopped, and told so",
  );
});

test("a printer's stop reason is shown in plain words, without protocol keywords", async () => {
  const jam = await fetchFindings(
    { ...idle, state: "stopped", reasons: ["media-jam-error", "printer-stopped", "resources-are-not-ready"] },
    "fr",
  );
  assert.match(jam.stopped.sentence, /hall est arrêtée\s: bourrage de papier\./);
  const odd = await fetchFindings({ ...idle, state: "stopped", reasons: ["fuser-over-temp"] });
  assert.match(odd.stopped.sentence, /fuser-over-temp/, "better than nothing");
});

test("a name reported by a printer is shown as plain text, whatever it contains", async () => {
  const name = "<img src=x onerror=alert(1)> {name}";
  const { found, supplies } = await fetchFindings({
    ...idle,
    supplies: [{ name, level: 1, low: true, colors: [] }],
  });
  assert.ok(found.sentence.includes(name));
  assert.equal(supplies[0].name, name);
});
