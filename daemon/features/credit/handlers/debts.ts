// Debts of guests and of people who left.
import { defined } from "../../../domain/defined.ts";
import type { CommandId } from "../../../domain/ids.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { sentence } from "../../../words/refusals.ts";
import type { DebtorView, debtRoutes } from "../routes/debts.ts";
import type { Handlers } from "../../../http/handler.ts";
import { noSuchUser } from "../../../http/find-user.ts";
import { sumOf } from "../../../http/approvals/act-size.ts";

/** People on one list; the smaller debts follow as the larger ones are settled. */
const maxListed = 1_000;

export const debtHandlers: Handlers<typeof debtRoutes> = {
  "GET /api/v1/debts": ({ accounting }, { query }) => {
    const { debtors, count, total } = accounting.ask({ name: "debtors", all: query.all, limit: maxListed });
    const people = debtors.flatMap(({ id, standing, amount, department }): DebtorView[] => {
      const user = accounting.ask({ name: "user", id });
      return user
        ? [
            {
              id,
              login: user.login,
              name: user.name,
              ...defined({ department }),
              standing,
              limited: user.limited,
              amount,
            },
          ]
        : [];
    });
    return { people, count, total };
  },

  "POST /api/v1/debts/settlements": {
    measure: (_, { body: { people } }) => ({
      kind: "credit",
      people: people.length,
      amount: sumOf(people.map(({ amount }) => amount)),
    }),
    amount: (_, { body }) => sumOf(body.people.map(({ amount }) => amount)),
    handle: async (deps, { body: { people, how, reason }, by, id, language }) => {
      const failed: { name: string; sentence: string }[] = [];
      const settled: number[] = [];
      for (const { id: user, amount } of people) {
        const name = deps.accounting.ask({ name: "user", id: user })?.name;
        const command = {
          name: "settle-debt",
          by,
          id: `${id}.${user}` as CommandId,
          user,
          amount,
          how,
          reason,
        } as const;
        const outcome = name === undefined ? noSuchUser(user) : await deps.accounting.propose(command);
        if (isRefusal(outcome))
          failed.push({ name: name ?? user, sentence: sentence(language, outcome, deps.currency) });
        else settled.push(amount);
      }
      return { settled: settled.length, amount: settled.reduce((sum, amount) => sum + amount, 0), failed };
    },
  },
};
