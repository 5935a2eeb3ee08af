// Queries about tills and their receipts.
import { maySeePrinter } from "#domain/access/role-permissions.ts";
import type { BoxId, TillName } from "#domain/ids.ts";
import type { Till, TillState } from "#domain/money/till.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { OperatorScope, QueryOf, QueryTable } from "../query-table.ts";

export interface TillQueries {
  /** All tills, by name. */
  tills: { input: object; answer: readonly TillView[] };
  till: { input: { till: TillName }; answer: TillView | undefined };
  /** The numbers of the lines whose shortage was explained. */
  "explained-till-lines": { input: { till: TillName }; answer: readonly number[] };
  /**
   * The issuer name that is printed on the receipts of `box` at the time `at` (ms since 1970). Defaults to
   * the establishment's name.
   */
  issuer: { input: { box: BoxId; at: number }; answer: string | undefined };
}

export interface TillView {
  readonly till: Till;
  /** Absent if the till was never opened. */
  readonly state?: TillState;
}

export const tillQueries: QueryTable<TillQueries> = {
  tills: {
    answer: (state) => [...state.scan("/q/till/")].flatMap(({ name }) => buildTillView(state, name) ?? []),
    scope: { filter: (all, scope) => all.flatMap((till) => tillInScope(till, scope) ?? []) },
  },
  till: { answer: (state, query) => buildTillView(state, query.till), scope: { filter: tillInScope } },
  "explained-till-lines": {
    answer: (state, { till }) => state.get(keys.explainedTillLines(till)) ?? [],
    scope: "unscoped",
  },
  issuer: { answer: issuerAt, scope: "unscoped" },
};

type Query<N extends keyof TillQueries> = QueryOf<TillQueries, N>;

function buildTillView(state: StateReader, name: Query<"till">["till"]): TillView | undefined {
  const till = state.get(keys.till(name));
  const tillState = state.get(keys.tillState(name));
  return till && { till, ...(tillState ? { state: tillState } : {}) };
}

function issuerAt(state: StateReader, { box, at }: Query<"issuer">): string | undefined {
  const issuers = state.get(keys.issuers(box)) ?? [];
  return (
    (issuers.find(({ since }) => since <= at) ?? issuers.at(-1))?.name || state.get(keys.establishment)?.name
  );
}

/** Hides a till of another site or at its box, and the receipts of people outside the scope. */
function tillInScope(found: TillView | undefined, scope: OperatorScope): TillView | undefined {
  if (!found || !isTillInScope(found.till, scope)) return undefined;
  if (!found.state) return found;
  const recent = found.state.recent.filter(({ user }) => scope.includesUser(user));
  return { ...found, state: { ...found.state, recent } };
}

export function isTillInScope({ box, within: { sites = [] } = {} }: Till, scope: OperatorScope): boolean {
  return (
    scope.includesBox(box) &&
    (sites.length === 0 || sites.some((site) => maySeePrinter(scope.reach, { site })))
  );
}
