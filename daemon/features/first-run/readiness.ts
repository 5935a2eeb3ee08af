// Says who can print and who cannot, for the last step of the first run.
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { findSlipObstacle } from "#domain/people/slip.ts";
import { keepsPasswords } from "#domain/people/user-source.ts";
import { createServiceNeedCheck, hasWorkingProvider } from "#features/sign-in/index.ts";
import { maxActTargets } from "#http/schemas/bulk-actions.ts";
import { finishInTurns, flatMapInTurns } from "#runtime/event-loop.ts";
import type { ReadinessView, SchoolView } from "./routes/first-run.ts";
import type { FirstRunContext } from "./service.ts";

export async function describeReadiness(
  context: FirstRunContext,
  { pupils, staff }: SchoolView,
  caller: UserId | undefined,
): Promise<ReadinessView> {
  const { accounting, clock } = context;
  const groups = { pupils: pupils.groups, staff: staff.groups };
  const all = await finishInTurns(accounting.query({ name: "readiness", groups }));
  const findUser = (id: UserId) => accounting.query({ name: "user", id });
  const hasService = await hasWorkingProvider(context);
  const needsService = createServiceNeedCheck(context);
  const codeCutoff = accounting.query({ name: "slip-code-cutoff" });
  const shutOut = await flatMapInTurns(
    all.flatMap(({ people }) => people),
    (id) => {
      const user = findUser(id);
      if (!user || id === caller) return [];
      const hasDirectory = (user.sources ?? []).some(({ name }) =>
        keepsPasswords(accounting.query({ name: "source", source: name })),
      );
      const circumstances = { hasDirectory, byMail: false, replaces: "nothing", now: clock.now() } as const;
      const takesSlip = !findSlipObstacle(user, { ...circumstances, codeCutoff });
      return takesSlip || (!hasService && needsService(user)) ? [{ id, login: user.login, takesSlip }] : [];
    },
  );
  const waiting = new Set(shutOut.map(({ id }) => id));
  const lines = all
    .map((line) => ({
      ...line,
      people: line.people.filter((id) => id !== caller && (line.obstacle || !waiting.has(id))),
    }))
    .filter(({ people }) => people.length > 0);
  return {
    lines: lines.map(({ people, obstacle, ...line }) => ({
      ...line,
      ...defined({ obstacle }),
      people: people.length,
      users: people
        .slice(0, obstacle ? maxActTargets : 0)
        .map((id) => ({ id, login: findUser(id)?.login ?? "" })),
    })),
    canCallerPrint: all.some(({ people, obstacle }) => !obstacle && people.some((id) => id === caller)),
    withoutPassword: shutOut.flatMap(({ login, takesSlip }) => (takesSlip ? login : [])),
    withoutSignIn: shutOut.filter(({ takesSlip }) => !takesSlip).length,
  };
}
