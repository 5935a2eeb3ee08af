// Tests the layout of a box's own screen.
import assert from "node:assert/strict";
import { test } from "node:test";
import { renderUnicodeCompact } from "uqr";
import { renderMonitorPage } from "#features/terminals/cli/monitor-page.ts";

const link = "https://192.168.100.200/admin#code=ABCDE-23467";
const sentence =
  "This box has no administrator yet. Open https://192.168.100.200/admin and type this code: ABCDE-23467";
const fingerprint = `Your browser will show a warning. The box's fingerprint: ${"AB:".repeat(31)}AB`;
const page = { lines: ["Quoin", "", sentence, "", fingerprint], link };
const rowsOf = (text: string): readonly string[] => text.replaceAll(/\u001b\[\d*[A-Za-z]/g, "").split("\r\n");

test("a new box's setup screen fits every monitor, with an unbroken code and a QR code if there is room", () => {
  for (const [columns, rows, hasRoom] of [
    [120, 33, true],
    [80, 25, true],
    [64, 24, true],
    [50, 18, false],
  ] as const) {
    const shown = rowsOf(renderMonitorPage(page, { columns, rows }));
    assert.ok(shown.length <= rows && shown.every((row) => row.length <= columns), `${columns} × ${rows}`);
    assert.ok(shown.some((row) => row.includes("ABCDE-23467")));
    const hasPicture = renderUnicodeCompact(link, { border: 2 })
      .split("\n")
      .every((line) => shown.some((row) => row.includes(line)));
    assert.equal(hasPicture, hasRoom, `${columns} × ${rows}`);
  }
});

test("the box's monitor shows its addresses in the last row", () => {
  const shown = rowsOf(
    renderMonitorPage(
      { lines: ["Show your card", "or type a code"], foot: "https://10.1.2.3" },
      { columns: 80, rows: 25 },
    ),
  );
  assert.deepEqual([shown.length, shown.at(-1)?.trim()], [25, "https://10.1.2.3"]);
});

test("on a monitor under 80 columns, release terminal lines are narrowed without wrapping and missing characters are replaced", () => {
  const lines = [`${"Quoin".padEnd(59)}Amélie · Credit €5.00`, "─".repeat(80), "À bientôt…"];
  const shown = rowsOf(renderMonitorPage({ lines }, { columns: 64, rows: 3 })).map((row) => row.trim());
  assert.deepEqual(shown, [`${"Quoin".padEnd(36)}Amélie · Credit EUR 5.00`, "─".repeat(60), "A bientôt..."]);
});
