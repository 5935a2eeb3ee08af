// Tests that every problem that the console reports (a finding) links to an existing page or offers a command
// to copy.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { en } from "#words/en.ts";
import type { FindingCode } from "#words/finding-codes.ts";
import { loadConsolePages } from "./console-pages.ts";

const { pages, findFix } = await loadConsolePages();

/** The codes of all findings, read from the texts as `FindingCode` is. */
const codes = Object.keys(en).flatMap((key) => /^doctor\.([^.]+)$/.exec(key)?.[1] ?? []);

/** The findings that no page of the console fixes. The inbox shows their remedy instead of a link. */
const fixedElsewhere: readonly FindingCode[] = [
  "books-in-review",
  "clock-unsynchronised",
  "clock-wrong",
  "config-invalid",
  "data-open",
  "data-readonly",
  "data-unmirrored",
  "data-unreadable",
  "name-dangles",
  "name-needed",
  "no-answer",
  "no-engine",
  "no-poppler",
  "node-old",
  "not-running",
  "office-incomplete",
  "port-taken",
  "sandbox-limits",
  "sandbox-network",
  "sandbox-none",
  "store-full",
  "store-large",
];

test("a finding about a missing package suggests the command that installs it", async () => {
  await using it = await startTestApi((box) => {
    const device = {
      name: "hall/reader",
      kind: "reader",
      state: "failed",
      debianPackage: "udev",
      problem: "udevadm",
    } as const;
    box.status = { engines: [], sandbox: "none", devices: [device] };
  });
  const { json } = await requestApi(it.socket, "GET", "/api/v1/findings");
  const commands = new Map<string, string>(
    json.findings.flatMap(({ code, command }: { code: string; command?: string }) =>
      command === undefined ? [] : [[code, command]],
    ),
  );
  commands.delete("office-incomplete"); // depends on what this machine has installed
  assert.deepEqual(Object.fromEntries(commands), {
    "device-package": "apt install udev",
    "no-engine": "apt install poppler-utils",
    "sandbox-none": "apt install util-linux",
  });
});

test("every finding links to the console page that fixes it, or is listed as having none", () => {
  const unlinked = codes.filter((code) => findFix(code, "hall") === undefined);
  assert.deepEqual(unlinked.toSorted(), fixedElsewhere);
});

test("every sentence that replaces a remedy in the inbox belongs to a finding", () => {
  const explained = Object.keys(en).flatMap((key) => /^home\.why\.(.+)$/.exec(key)?.[1] ?? []);
  assert.deepEqual(
    explained.filter((code) => !codes.includes(code)),
    ["machine"],
  );
});

test("every page that a reported problem links to exists in the console", async () => {
  for (const code of codes) {
    const path = findFix(code, "hall")?.at.split(/[?#]/)[0];
    // Map the page of a user, a printer or a box to its list, which is its parent route.
    const listed = path?.replace(/^(\/admin\/(?:accounts|printers|boxes))\/.*/, "$1");
    assert.ok(listed === undefined || pages.some(({ at }) => at === listed), `${code} leads to ${listed}`);
  }
});
