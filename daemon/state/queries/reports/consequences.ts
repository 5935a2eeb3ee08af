// Queries about what a change does, before it is made or afterwards.
import type { Consequences } from "#domain/consequences.ts";
import type { LongWork } from "#domain/long-work.ts";
import { listChangeLines } from "#state/consequences/change-lines.ts";
import {
  compareWithEarlier,
  compareWithRehearsed,
  type EarlierRecords,
} from "#state/consequences/compared-states.ts";
import { listCreditLines } from "#state/consequences/credit-line.ts";
import { findEndedAccounts } from "#state/consequences/ended-accounts.ts";
import { HarmList } from "#state/consequences/harm-list.ts";
import { findHarmedPeople } from "#state/consequences/harmed-people.ts";
import { findLostApprovers } from "#state/consequences/lost-approvers.ts";
import { findLostPasswords } from "#state/consequences/lost-passwords.ts";
import {
  findStrandedDocuments,
  findStrandedMoney,
  findStrandedTerminals,
} from "#state/consequences/stranded.ts";
import { PersonKinds } from "#state/people/person-kinds.ts";
import { SampleSite } from "#state/release/sample-site.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { OperatorScope, QueryOf, QueryTable } from "../query-table.ts";

export interface ConsequenceQueries {
  /** Asked of a rehearsal, it says what all its commands would do. With `earlier` or `since`, what has happened. */
  consequences: {
    input: {
      /** The records that have changed. */
      earlier?: EarlierRecords;
      /** The time at which the earlier state is judged. */
      since?: number;
      scope?: Pick<OperatorScope, "reach" | "includesUser">;
    };
    answer: LongWork<Consequences>;
  };
  /** Those of the units whose members have other rights, prices, quotas or payers than people outside them. */
  "deciding-units": {
    input: { kind: "department" | "group"; units: readonly string[] };
    answer: LongWork<ReadonlySet<string>>;
  };
}

export const consequenceQueries: QueryTable<ConsequenceQueries> = {
  // The lines need no scope, because an operator can rehearse only what they may change.
  consequences: { answer: findConsequences, scope: { narrow: (query, scope) => ({ ...query, scope }) } },
  "deciding-units": { answer: findDecidingUnits, scope: "unscoped" },
};

function* findDecidingUnits(
  state: StateReader,
  { kind, units }: QueryOf<ConsequenceQueries, "deciding-units">,
): LongWork<ReadonlySet<string>> {
  const kinds = new PersonKinds(new SampleSite(state), () => ({}));
  const outside = kinds.imagine({});
  const deciding = new Set<string>();
  for (const name of units) {
    if (kinds.imagine(kind === "group" ? { groups: [name] } : { department: name }) !== outside)
      deciding.add(name);
    yield;
  }
  return deciding;
}

function* findConsequences(
  state: StateReader,
  { earlier, since, scope }: QueryOf<ConsequenceQueries, "consequences">,
): LongWork<Consequences> {
  const isPast = earlier !== undefined || since !== undefined;
  const states = isPast ? compareWithEarlier(state, earlier, since) : compareWithRehearsed(state);
  if (states.changed.size === 0 && since === undefined) return { harms: [], lines: [] };
  const harms = new HarmList();
  const inScope = scope?.includesUser ?? (() => true);
  yield* findEndedAccounts(states, inScope, harms);
  yield* findHarmedPeople(states, scope?.reach ?? "everywhere", harms);
  yield* findLostPasswords(states, scope?.reach ?? "everywhere", harms);
  yield* findLostApprovers(states, scope?.reach ?? "everywhere", harms);
  yield* findStrandedDocuments(states, inScope, harms);
  findStrandedTerminals(states, inScope, harms);
  yield* findStrandedMoney(states, inScope, harms);
  return {
    harms: harms.list(),
    lines: [...(yield* listChangeLines(states)), ...(yield* listCreditLines(states))],
  };
}
