// Tests `job release --pay`, which accepts a price that a cut has raised.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { quotaAccountOf, quotaLimitsFor } from "#state/limits/remaining-quota.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { must } from "#test/daemon/http/safeguards-fixture.ts";
import { setQuota } from "#test/daemon/state/limits/counted-jobs.ts";
import { byBox } from "#test/daemon/state/school.ts";

test("`job release` needs --pay to charge a user whose free pages are reserved by an unreachable box", async (t) => {
  await using it = await startFurnishedApi();
  const { world, deps } = it.box;
  const ann = deps.accounting.query({ name: "user-by-login", login: "ann" }) as User;
  setQuota(world, { kind: "user", name: ann.id }, { pages: 2 }, { offered: { beyond: "credit" } });
  const records = { get: world.get.bind(world) } as Pick<View, "get">;
  const limit = quotaLimitsFor(records, ann, undefined)[0]!;
  const account = quotaAccountOf(records, world.now, limit.owner, limit).id;
  world.must({ name: "grant-allowance", by: byBox, box: deps.box, account, wanted: money(2) });
  // A box marks a release as `recalled` once it has asked in vain for the lent pages.
  const execute = world.execute.bind(world);
  t.mock.method(world, "execute", (command: Parameters<typeof execute>[0]) =>
    execute(command.name === "reserve" ? { ...command, recalled: true } : command),
  );
  const job = it.box.hold("Essay", ann.id).id;
  const release = (...options: string[]) =>
    runQuoinInProcess(["job", "release", job, "--printer", "hall", ...options, "--data", it.data]);
  const readBalance = async (): Promise<number> => (await must(it.socket, "GET /users/ann")).balance;

  const refused = await release();
  assert.match(refused.stderr, /too few free pages are available here\. Printing now costs €0\.10/);
  assert.deepEqual([refused.code, await readBalance()], [1, 50_000]);
  assert.deepEqual([(await release("--pay")).code, await readBalance()], [0, 49_000]);
});
