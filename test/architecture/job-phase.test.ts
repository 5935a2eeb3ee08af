// Keeps a job's raw state and marks to the files that write or translate them. All others ask `phaseOf` or
// `rulesOf` of `daemon/domain/jobs/job-phase.ts`. The test reads text, so it knows a job only by its name or type.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

const rawReads: readonly RegExp[] = [
  /"(pending-held|processing-stopped|job-incoming|job-queued|job-printing)"/,
  /\b(job|live|\w+Job)\??\.(reasons|leaving)\b/,
  /\b(job|live|\w+Job)\??\.state\b(?! [!=]== "(completed|aborted|canceled|[A-Z]\w+)")(?!")/,
  /\b(job|live|\w+Job)\??\.reservation [!=]== undefined/,
  /\{[^{}]*\b(state|reasons|leaving)\b[^{}]*\}(: Job\b| = job;)/,
  /isHeld\(\w+\) (&&|\|\|) \w+\.order\b/,
];

const readsRawState = (code: string): boolean => rawReads.some((pattern) => pattern.test(code));

/** IPP's states are the vocabulary of the IPP server, and of a printer's own jobs. */
const speaksIpp = /^daemon\/(ipp|ipp-protocol|printing\/printers|domain\/printers)\//;

const allowed: Readonly<Record<string, readonly string[]>> = {
  "says what the phase is": ["daemon/domain/jobs/job-phase.ts"],
  "writes a job": [
    "daemon/demo/history.ts",
    "daemon/domain/jobs/job.ts",
    "daemon/printing/jobs/submission.ts",
    "daemon/state/release/trial-job.ts",
  ],
  "sets or removes the mark of a deletion": [
    "daemon/features/jobs/job-stop.ts",
    "daemon/state/decide/jobs/job-rests.ts",
    "daemon/state/decide/jobs/jobs.ts",
    "daemon/state/decide/jobs/senders.ts",
  ],
  "hands the state to a client": [
    "daemon/features/jobs/job-view.ts",
    "daemon/features/jobs/listeners/ipp-print-adapter.ts",
  ],
  "checks that state and reservation agree": ["daemon/state/invariants.ts"],
};

test("only the files that write or translate a job's state and marks read them", () => {
  const root = join(import.meta.dirname, "../..");
  const readers = globSync(["daemon/**/*.ts", "webui/{admin,portal,kiosk,shared}/**/*.{ts,tsx}"], {
    cwd: root,
  })
    .filter((path) => !speaksIpp.test(path) && readsRawState(readFileSync(join(root, path), "utf8")))
    .sort();
  assert.deepEqual(readers, Object.values(allowed).flat().sort());
});

test("a raw read is recognised, and a question to the phase is not", () => {
  for (const code of [
    'if (view.state === "pending-held")',
    'if (job.state === "processing")',
    "job.reasons.includes(reason)",
    "live?.reservation !== undefined",
    "const { leaving } = job;",
    "({ state }: Job) => state",
    "isHeld(job) && job.order === undefined",
  ])
    assert.ok(readsRawState(code), code);
  for (const code of [
    'phaseOf(job) === "queued"',
    "job.reservation === reserved.id",
    'job.state === "completed"',
    "({ state }: JobView) => state",
  ])
    assert.ok(!readsRawState(code), code);
});
