// Tests that every problem that the console reports (a finding) links to an existing page or offers a command
// to copy.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { loadConsolePages } from "./console-pages.ts";

const { pages, findFix } = await loadConsolePages();
const root = join(import.meta.dirname, "../..");
const source = (path: string): Promise<string> => readFile(join(root, path), "utf8");

/**
 * Collects the codes of all problems that the box can report, from the files in
 * `daemon/features/diagnosis/findings/`. There is a separate code for each reason to distrust the system clock.
 */
async function codes(): Promise<string[]> {
  const folder = "daemon/features/diagnosis/findings";
  const files = (await readdir(join(root, folder))).map((name) => join(folder, name));
  const texts = await Promise.all([...files, "daemon/features/terminals/device-finding.ts"].map(source));
  const text = texts.join("\n");
  const written = [
    ...text.matchAll(
      /code: "([a-z-]+)"|return "(device-[a-z-]+)"|\? "(device-[a-z-]+)" : "(device-[a-z-]+)"/g,
    ),
  ];
  const found = written.flatMap((match) => match.slice(1)).filter((code) => code !== undefined);
  return [...new Set([...found, "time-unset", "time-stepped", "time-back"])];
}

test("every problem that the box's health check can report links to a console page or suggests a CLI command", async () => {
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
  // Add by hand the problem codes that this test cannot trigger. The box never reports them together with the
  // other problems of the same kind.
  for (const code of ["no-poppler", "office-incomplete", "sandbox-limits", "sandbox-network"])
    commands.set(code, "");
  const all = await codes();
  assert.ok(all.length > 35, `${all.length} codes were read`);
  const lost = all.filter((code) => findFix(code, "hall") === undefined && !commands.has(code));
  assert.deepEqual(lost, []);
});

test("every page that a reported problem links to exists in the console", async () => {
  for (const code of await codes()) {
    const path = findFix(code, "hall")?.at.split(/[?#]/)[0];
    // Map the page of a user, a printer or a box to its list, which is its parent route.
    const listed = path?.replace(/^(\/admin\/(?:accounts|printers|boxes))\/.*/, "$1");
    assert.ok(listed === undefined || pages.some(({ at }) => at === listed), `${code} leads to ${listed}`);
  }
});
