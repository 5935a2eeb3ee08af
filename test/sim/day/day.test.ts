// Simulated days at a school: nobody sees the title of, gets, or pays for what is not theirs.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { TerminalName } from "#domain/ids.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { type PlantedDefect, simulateDay } from "./simulation.ts";

const replayed = process.env["QUOIN_DAY"];
const usualSeeds = isSweep ? Array.from({ length: 20 }, (_, index) => index + 1) : [2];

const expectedEvents = [
  "address passed on",
  ...["own address", "named NAT", "unnamed NAT", "terminal server", "library"].map(
    (place) => `job from ${place}`,
  ),
  ...["listed", "namesake", "first-name", "nickname", "generic", "common"].map((kind) => `job named ${kind}`),
  ...["by-windows-name", "name-not-believed", "trusted-computer", "personal-address"].map(
    (step) => `job ${step}`,
  ),
  ...["claimed", "printed at once", "sent again"].map((end) => `job ${end}`),
  // Not every day has these.
  ...(isSweep ? ["by-display-name", "taught", "shared-network", "given by the desk"] : []).map(
    (event) => `job ${event}`,
  ),
  ...(isSweep ? ["shared", "busy", "late"] : []).map((reason) => `job withheld: ${reason}`),
  ...(isSweep ? ["scan from its maker", "scan claimed"] : []),
  ...["without a name", "to its maker", "to a colleague"].map((names) => `scan ${names}`),
  ...["at once", "late", "under the next person", "given by the desk"].map((end) => `scan ${end}`),
];

/** Simulates the days, fails at a finding of the auditor, and returns how often each event happened. */
async function auditDays(t: TestContext): Promise<(event: string) => number> {
  const counts = new Map<string, number>();
  const count = (event: string): number => counts.get(event) ?? 0;
  for (const seed of replayed ? [Number(replayed)] : usualSeeds) {
    const { auditor, story } = await simulateDay(seed);
    assert.deepEqual(
      [...auditor.findings],
      [],
      [...auditor.findings, ...(replayed ? story : [`QUOIN_DAY=${seed} tells the day`])].join("\n"),
    );
    for (const [event, titles] of auditor.events) counts.set(event, count(event) + titles.size);
  }
  t.diagnostic(
    [...counts]
      .sort()
      .map((entry) => entry.join(": "))
      .join("\n"),
  );
  return count;
}

test("thirty people get their own jobs and scans, and nobody else's", async (t) => {
  const count = await auditDays(t);
  if (replayed) return;
  assert.deepEqual(
    expectedEvents.filter((event) => count(event) === 0),
    [],
  );
  assert.equal(count("job paid by its maker"), count("job sent"));
  // One day has too few jobs for a share of one in thirty.
  assert.ok(
    count("job given by the desk") < count("job sent") / (isSweep ? 30 : 15),
    "few jobs need the desk",
  );
  assert.ok(count("scan given by the desk") < 0.3 * count("scan sent"), "most scans need no desk");
});

const defects: Readonly<Record<string, PlantedDefect>> = {
  "believes a bare login from any network": {
    finding: /^owner: marie gets .* of maubert/,
    plant: (box) =>
      box.operate("PUT", "establishment", {
        networks: { named: [], elsewhere: "console", loginsElsewhere: true },
      }),
  },
  "drops the domain from a name": {
    finding: /^owner: pmartin .* of paul\.martin/,
    plant({ parts: { accounting } }) {
      const real = accounting.query;
      const query: Accounting["query"] = (asked) =>
        real(
          "sent" in asked && asked.sent === "SCHOOL\\pmartin"
            ? { ...asked, sent: "pmartin@school.example" }
            : asked,
        );
      Object.assign(accounting, { query });
    },
  },
  "gives a scan to whoever is signed in": {
    finding: /^owner: .* a scan/,
    plant: ({ parts, visits }) =>
      Object.assign(parts.scans.evidence, { judge: (name: TerminalName) => ({ owner: visits.now(name) }) }),
  },
};

for (const [name, defect] of Object.entries(defects).slice(0, isSweep ? undefined : 1))
  test(`the auditor finds a box that ${name}`, async () => {
    const isFound = async (seed: number): Promise<boolean> =>
      [...(await simulateDay(seed, defect)).auditor.findings].some((finding) => defect.finding.test(finding));
    for (let seed = 1; !(await isFound(seed)); seed++) assert.ok(seed < 10, "ten days show nothing");
  });
