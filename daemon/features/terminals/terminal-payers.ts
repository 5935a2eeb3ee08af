// The part of a terminal's service that lists who can pay, and saves the user's choice of payer and options.
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import { isHeld } from "#domain/jobs/job.ts";
import { isSameTicket } from "#domain/limits/print-approval.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Copiers } from "#features/copiers/index.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import { placeCharges } from "#words/place-usage.ts";

export const createPayerService = (
  accounting: Accounting,
  copiers: Pick<Copiers, "purseOf">,
): Pick<TerminalService, "payers" | "choosePayer" | "saveOptions"> => ({
  payers: (user, place) => {
    if (!placeCharges()) return undefined;
    const { choices = [], hasMore = false } = accounting.query({ name: "purses", user }) ?? {};
    const isShared = choices.some(({ purse }) => purse !== "credit");
    // A job can name a budget that its owner may not charge. "Myself" is then the way to print it.
    const isNamed = () => {
      const allowed = new Set<string>();
      return accounting.query({ name: "jobs", user, held: true }).some(({ id, purse, activity }) => {
        const choice = JSON.stringify([purse, activity]);
        if ((purse ?? activity) === undefined || allowed.has(choice)) return false;
        const quote = accounting.query({ name: "quote", job: id });
        if (!isRefusal(quote)) allowed.add(choice);
        return isRefusal(quote) && quote.refused === "purse-not-allowed";
      });
    };
    return isShared || isNamed()
      ? { choices, hasMore, ...defined({ copies: isShared ? copiers.purseOf(place, user) : undefined }) }
      : undefined;
  },
  choosePayer: async (jobs, purse, by) => {
    for (const job of jobs) {
      const changed = await accounting.execute({ name: "change-job", by, job, purse });
      if (isRefusal(changed)) return changed;
    }
    return undefined;
  },
  saveOptions: async (request, before) => {
    const job = accounting.query({ name: "job", id: request.job });
    if (job && isHeld(job) && isSameTicket(job.ticket, before))
      await accounting.execute({ name: "change-job", ...request });
  },
});
