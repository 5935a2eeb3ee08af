// Runs the boxes' periodic background work, once at the start and once at the end of each simulated day.

import { finishAtOnce } from "#domain/long-work.ts";
import { isPeriodOver } from "#domain/money/till-bookkeeping.ts";
import { closeEndedUsersOnce } from "#features/people/account-closing.ts";
import { trimStore } from "#upkeep/expired-record-cleanup.ts";
import { boxActor } from "./actions/action.ts";
import type { SiteBox } from "./box.ts";
import { admin } from "./school.ts";
import type { Site } from "./site.ts";

/**
 * Runs the periodic housekeeping. It processes payment notifications, closes expired accounts (such as
 * visitors'), adds granted credit that is due and removes granted credit that has expired. It also refills
 * budgets, closes the tills' finished accounting periods and prunes the store.
 */
export async function runUpkeep(site: Site): Promise<void> {
  const { office, clock, ledger, boxes } = site;
  const [main] = boxes;
  for (const box of boxes) await box.request(({ payments }) => payments.workOff());
  await site.atOffice(() =>
    closeEndedUsersOnce({ accounting: office, box: main.id, log: { info: () => {} } }),
  );
  // What a stopped print leaves of an order stays reserved until the order ends.
  for (const { id: order, user, state } of office.query({ name: "orders" }))
    if (state === "accepted") await site.execute({ name: "answer-order", by: admin, user, order });
  const { users } = office.query({ name: "due-grants", limit: 100 });
  if (users.length > 0) await site.execute({ name: "book-grants", by: boxActor(main), users });
  for (const owner of finishAtOnce(office.query({ name: "due-refills" })))
    await site.execute({ name: "refill-budget", by: boxActor(main), owner });
  for (const box of boxes)
    for (const { till, state } of box.run?.accounting.query({ name: "tills" }) ?? [])
      if (till.box === box.id && state && isPeriodOver(state, till, site.now))
        await box.execute({ name: "close-till-periods", by: boxActor(box), till: till.name });
  await office.trimRows(office.rows(Number.POSITIVE_INFINITY));
  await trimStore({
    accounting: office,
    books: { findCommand: ledger.upTo(() => Number.POSITIVE_INFINITY) },
    clock,
    areJournalsBooked: boxes.every(({ link, run }) => link.up && run?.offline.status.undrained === 0),
  });
}

/** Cancels the jobs that are still waiting at a box. */
export async function clearJobs(box: SiteBox): Promise<void> {
  for (const { id: job, spoolBox } of box.run?.accounting.query({ name: "jobs" }) ?? [])
    if (spoolBox === box.id) await box.execute({ name: "cancel-job", by: admin, job, reason: "unwanted" });
}
