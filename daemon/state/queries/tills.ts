// Queries about tills and their receipts.
import type { BoxId, TillName } from "../../domain/ids.ts";
import type { Till, TillState } from "../../domain/till.ts";
import { keys } from "../keys.ts";
import type { StateReader } from "../reader.ts";
import type { QueryOf, QueryTable } from "./query-table.ts";

export interface TillQueries {
  /** All tills, by name. */
  tills: { input: object; answer: readonly TillView[] };
  till: { input: { till: TillName }; answer: TillView | undefined };
  /** The issuer name that is printed on the receipts of `box` at the time `at` (ms since 1970). */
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
    scope: "unscoped",
  },
  till: { answer: (state, query) => buildTillView(state, query.till), scope: "unscoped" },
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
  return (issuers.find(({ since }) => since <= at) ?? issuers.at(-1))?.name || undefined;
}
