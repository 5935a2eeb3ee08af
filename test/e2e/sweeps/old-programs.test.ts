// Runs old programs against today's code: the script that wrote each release's sample, and the last release's
// end-to-end tests. QUOIN_PROGRAMS="data-2 money/coins" runs only those whose names contain one of the words.
import assert from "node:assert/strict";
import { cp } from "node:fs/promises";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { acceptedDifferences } from "#test/released/old-programs/accepted-differences.ts";
import { bundleNewCode, checkOutWithNewCode, type NewCode } from "#test/released/old-programs/checkout.ts";
import { listProblems, type Outcome } from "#test/released/old-programs/differences.ts";
import { runOldTests } from "#test/released/old-programs/old-tests.ts";
import { listOutsideTests } from "#test/released/old-programs/outside-tests.ts";
import { listSamples, runSampleScript } from "#test/released/old-programs/samples.ts";
import { needsHistory } from "#test/released/release-checkout.ts";
import { createPatchedCheckout } from "#test/rig/checkout.ts";
import { needs } from "#test/setup/tools.ts";

const words = process.env["QUOIN_PROGRAMS"]?.match(/[^\s,]+/g) ?? [];
const isWanted = (program: string): boolean =>
  words.length === 0 || words.some((word) => program.includes(word));
const options = { skip: needsHistory(), timeout: 60 * 60_000 };
const samples = [...listSamples("data"), ...listSamples("cluster")];
const lastSample = listSamples("data").at(-1) ?? "";

let bundled: Promise<NewCode> | undefined;
const getTodaysCode = (): Promise<NewCode> =>
  (bundled ??= bundleNewCode(join(import.meta.dirname, "../../..")));

function assertOnlyAccepted(outcome: Outcome): void {
  const problems = listProblems(outcome, acceptedDifferences);
  if (problems.length > 0) assert.fail(problems.join("\n"));
}

for (const sample of samples.filter(isWanted)) {
  const skip = options.skip || (sample.startsWith("cluster") && needs("etcd"));
  test(`the script that wrote ${sample} records the same results today`, { ...options, skip }, async () => {
    assertOnlyAccepted(await runSampleScript(sample, await getTodaysCode()));
  });
}

test("the last release's tests of routes, protocols and commands pass today", options, async (t) => {
  await using old = await checkOutWithNewCode(lastSample, await getTodaysCode());
  const files = listOutsideTests(old.root);
  const programs = [...samples, ...files];
  const strays = acceptedDifferences.filter(({ program }) => !programs.includes(program));
  assert.deepEqual(strays, [], "accepted differences of programs that do not run");
  const unknown = words.filter((word) => ![...programs, "planted"].some((name) => name.includes(word)));
  assert.deepEqual(unknown, [], "words in QUOIN_PROGRAMS that name no program");
  assert.ok(files.length > 0, "no test of the release was chosen");
  if (!files.some(isWanted)) return t.skip("QUOIN_PROGRAMS names none of them");
  const reports: string[] = [];
  for (const outcome of await runOldTests(old, files.filter(isWanted), (report) => reports.push(report))) {
    await t.test(outcome.program, () => assertOnlyAccepted(outcome));
    if (outcome.skipped > 0) await t.test(`${outcome.program}: ${outcome.skipped} tests`, { skip: true });
  }
  console.log(reports.join(""));
});

if (isWanted("planted"))
  test("old programs find the breaks that are planted in a box and in a command", options, async () => {
    const view = "daemon/features/people/user-view.ts";
    await using planted = await createPatchedCheckout([
      [view, "balance: userCredit?.balance ?? 0,", "balance: (userCredit?.balance ?? 0) + 1,"],
      [view, "    overdraft,\n    version,", "    mayOwe: overdraft,\n    version,"],
      ["daemon/features/people/routes/users.ts", "overdraft: moneyOut.", "mayOwe: moneyOut."],
      ["daemon/cli/index.ts", ")).budgetCommands,", ")).quotaCommands,"],
    ]);
    const root = dirname(dirname(planted.program));
    for (const folder of ["test/e2e/support", "test/fakes", "test/runner"])
      await cp(join(import.meta.dirname, "../../..", folder), join(root, folder), { recursive: true });
    const code = await bundleNewCode(root);

    // The script itself ends with 0.
    const { differences } = await runSampleScript("data-1", code);
    assert.match(differences.join("\n"), /^people\.0\.balance was 47000 and is 47001$/m);

    await using old = await checkOutWithNewCode(lastSample, code);
    const [outcome] = await runOldTests(old, ["test/e2e/money/typed-accounts.test.ts"]);
    const found = outcome?.differences.join("\n") ?? "";
    assert.match(found, /quoin budget .* ended with 2/);
    assert.match(found, /breaks its schema: POST \/api\/v1\/users 200: .* required property 'overdraft'/);
  });
