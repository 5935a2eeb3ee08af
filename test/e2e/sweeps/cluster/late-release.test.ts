// Tests a release whose first request waits at a stalled leader, while its repeat is refused by another voter.
import assert from "node:assert/strict";
import { test } from "node:test";
import { printJob } from "#test/e2e/support/box-process.ts";
import { pagesPdf } from "#test/fixtures/pdf-documents.ts";
import { History } from "#test/rig/history.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site, until } from "#test/rig/site.ts";
import { furnishSite, printerName } from "#test/rig/workload.ts";
import { needs } from "#test/setup/tools.ts";

test("a refused release that arrives again after a top-up prints nothing, and its credit comes back", {
  skip: needs("etcd"),
  timeout: 300_000,
}, async () => {
  await using site = await Site.start({ boxes: 3, links: proxyLinks() });
  await site.formCluster(3);
  await furnishSite(site, new History());
  await site.sendWithRetries(0, "POST", "users", { login: "ann", name: "Ann", limited: true });
  const leader = await site.findLeader();
  assert.ok(leader !== undefined);
  const here = (leader + 1) % 3;
  await site.sendWithRetries(here, "GET", "users/ann");
  await printJob(site.at(here).ipp, await pagesPdf([{}, {}]), "ann", "essay");
  const findJob = async () => {
    const { jobs } = await site.sendWithRetries(here, "GET", "jobs?held=true");
    return (jobs as { id: string; price?: number }[]).find(({ price }) => price !== undefined);
  };
  const { id } = await until(findJob, "the job is priced");

  site.signal(leader, "daemon", "SIGSTOP");
  const release = { once: "release-of-ann", body: { printer: printerName } };
  assert.equal(
    (await site.sendRequest(here, "POST", `jobs/${id}/release`, release)).code,
    "account-limit-reached",
  );
  await site.sendWithRetries(
    here,
    "POST",
    "users/ann/top-ups",
    { amount: 5_000, reason: "cash" },
    "top-up-of-ann",
  );
  site.signal(leader, "daemon", "SIGCONT");

  const isVoided = async () => site.running(here).log().includes("reservation voided, job held again");
  await until(isVoided, "the first request reserves the price, and recovery frees it");
  assert.equal((await until(findJob, "the job waits again")).id, id);
  const { balance, reserved } = await site.sendWithRetries(here, "GET", "users/ann");
  assert.deepEqual({ balance, reserved }, { balance: 5_000, reserved: 0 });
  assert.deepEqual(site.printer.paper, []);
});
