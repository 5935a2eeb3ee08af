// Acts of the console's search, each with the sentence that is read before it is done, and its notice and undo afterwards.
import type { JobPlace, JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { ask, newKey } from "../../shared/api.ts";
import type { Words } from "../../shared/words.tsx";
import { undoWithinS } from "../jobs/job-delete.tsx";
import { numberOf, titleOf } from "../jobs/job-words.ts";

export interface CommandResult {
  readonly sentence: string;
  readonly undo?: () => Promise<unknown>;
  readonly withinMs?: number;
}

export interface PaletteCommand {
  readonly id: string;
  readonly name: string;
  readonly more?: string;
  /** Everything that will be, exactly. */
  readonly sentence: string;
  /** Under one key it is done once. */
  readonly act: (key: string) => Promise<CommandResult>;
}

type Amount = UserView["balance"];

/** Builds the command that adds credit to a user's account; an empty reason becomes the default one. */
export function topUp({ say, money }: Words, user: UserView, amount: Amount, given: string): PaletteCommand {
  const { login, name, balance } = user;
  const reason = given === "" ? say("admin.find.top-up.reason") : given;
  const params = { login };
  return {
    id: `top-up ${user.id}`,
    name: say("admin.find.top-up.to", { name, amount: money(amount) }),
    more: login,
    sentence: say("admin.find.top-up.sure", {
      name,
      login,
      amount: money(amount),
      before: money(balance),
      after: money(balance + amount),
      reason,
    }),
    act: async (key) => {
      const now = await ask("POST /api/v1/users/{login}/top-ups", {
        params,
        body: { amount, reason } as never,
        key,
      });
      const undoing = newKey();
      return {
        sentence: say("admin.credit.top-up.done", {
          name,
          amount: money(amount),
          balance: money(now.balance),
        }),
        // Rows of the ledger stay: the undo is a row of its own.
        undo: () =>
          ask("POST /api/v1/users/{login}/adjustments", {
            params,
            body: { amount: -amount, reason: say("acts.undone") } as never,
            key: undoing,
          }),
      };
    },
  };
}

export type PricedPlace = JobPlace & { readonly price: number };

/** Builds the command that releases a job at a printer, for the price shown. */
export function release(
  words: Words,
  job: JobView & { readonly login: string },
  place: PricedPlace,
  state: string,
): PaletteCommand {
  const { say, money, printerName } = words;
  const number = numberOf(job);
  const { printer, price: shown } = place;
  return {
    id: `release ${job.id} ${printer}`,
    name: say("admin.find.release.on", { number, printer: printerName(printer), price: money(shown) }),
    more: job.login,
    sentence: say("admin.find.release.sure", {
      number,
      title: titleOf(words, job),
      login: job.login,
      printer: printerName(printer),
      state,
      price: money(shown),
    }),
    act: async (key) => {
      const body = { printer, shown };
      const { reserved } = await ask("POST /api/v1/jobs/{job}/release", {
        params: { job: job.id },
        body,
        key,
      });
      return {
        sentence: say("acts.jobs.released", { n: 1, printer: printerName(printer), amount: money(reserved) }),
      };
    },
  };
}

/** Builds the command that deletes a job, with an undo while the deletion is pending. */
export function remove(words: Words, job: JobView, reason: string): PaletteCommand {
  const { say } = words;
  const params = { job: job.id };
  const number = numberOf(job);
  return {
    id: `delete ${job.id}`,
    name: say("admin.find.delete.it", { number }),
    more: job.login ?? job.named,
    sentence: say("admin.find.delete.sure", {
      number,
      title: titleOf(words, job),
      login: job.login ?? job.named,
      reason,
    }),
    act: async () => {
      const { pending, sentence = say("acts.jobs.deleted", { n: 1 }) } = await ask(
        "DELETE /api/v1/jobs/{job}",
        {
          params,
          query: { reason, undo: undoWithinS },
        },
      );
      if (!pending) return { sentence };
      return {
        sentence,
        undo: () => ask("POST /api/v1/jobs/{job}/keep", { params }),
        withinMs: undoWithinS * 1_000,
      };
    },
  };
}
