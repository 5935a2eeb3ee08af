// Cuts the power of a box in a virtual machine while users print. The box must restart by itself, its ledger
// must verify, and no user may be charged twice.
import assert from "node:assert/strict";
import { systemClock as clock } from "#runtime/clock.ts";
import type { Machine } from "./machine.ts";
import { pollSlowly, type Site, sendDocument, vmTimeoutMs } from "./site.ts";

/** Time under load before each cut. It varies, so that each cut hits a different point. */
const loadMs = (cut: number): number => 10_000 + ((cut * 1_700) % 5_000);

/**
 * Cuts the power once under load and starts the machine with `restart`. Checks that the ledger verifies and
 * that no accepted document is lost.
 */
export async function cutUnderLoad(site: Site, cut: number, restart: () => Promise<Machine>): Promise<void> {
  const { box } = site;
  let taken = 0;
  let isCut = false;
  const people = Array.from({ length: 4 }, async (_, person) => {
    for (let n = 1; !isCut; n++) {
      const isTaken = await sendDocument(site, `Cut ${cut}, ${person}.${n}`).then(
        () => true,
        () => false,
      );
      if (isTaken) taken++;
    }
  });
  await clock.sleep(loadMs(cut));
  await pollSlowly("a document to be taken", async () => (taken > 0 ? true : undefined));
  isCut = true;
  await site.machine.cutPower();
  await Promise.all(people);
  site.machine = await restart();
  await box.waitUntilUp(vmTimeoutMs);
  const startSeconds = ((clock.monotonic() - site.machine.startedAt) / 1000).toFixed(0);
  const { ok, sentence } = await box.sendRequest<{ ok: boolean; sentence?: string }>(
    "GET /api/v1/ledger/verification",
  );
  assert.ok(ok, sentence);
  const { jobs } = await box.sendRequest<{ jobs: { title: string }[] }>(
    "GET /api/v1/jobs?held=true&limit=1000",
  );
  const kept = jobs.filter(({ title }) => title.startsWith(`Cut ${cut},`)).length;
  assert.ok(kept >= taken, `${taken} documents were acknowledged, and ${kept} are there`);
  site.say(
    `cut ${cut}: ready ${startSeconds} s after power on, the ledger holds, and all ${taken} acknowledged documents are there`,
  );
}

/** Performs all power cuts but the last, which is part of moving the disk (disk.ts). */
export async function cutPower(site: Site, cuts: number): Promise<void> {
  for (let cut = 1; cut < cuts; cut++) await cutUnderLoad(site, cut, site.start);
}
