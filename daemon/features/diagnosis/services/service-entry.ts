// Defines the interface that each service implements, so that the console can show it as a card.

import type { Actor } from "#domain/access/actor.ts";
import type { Key } from "#words/en.ts";
import type { FindingSet } from "#words/finding-codes.ts";
import type { Language } from "#words/say.ts";
import type { FindingFacts } from "../findings/finding.ts";

export interface TestOutcome {
  readonly passed: boolean;
  /** The box stores this sentence and keeps it when a person is erased, so it must not name anyone. */
  readonly describe: (language: Language) => string;
  /** What the test read about a person. It is shown once, and never stored. */
  readonly listRead?: (language: Language) => ServiceFact[];
}

export type ServiceFact = readonly [label: Extract<Key, `service.fact.${string}`>, text: string];

export interface ServiceEntry<Context> {
  /** The findings that concern the service. */
  readonly findings?: FindingSet;
  /** The findings that the service of an extra makes at this box. Those of the core are in `checks.ts`. */
  readonly check?: (language: Language) => Iterable<FindingFacts>;
  readonly isOn: (context: Context) => boolean;
  /** Says what a service that is off still lacks, if somebody has begun to set it up. */
  readonly findLack?: (context: Context) => Extract<Key, `service.lacks.${string}`> | undefined;
  /** Returns three facts. The console shows the last test instead of the third, if there can be one. */
  readonly listFacts: (context: Context, language: Language) => ServiceFact[] | Promise<ServiceFact[]>;
  /** Returns undefined if there is nothing to try. */
  readonly planTest: (context: Context) => TestPlan | undefined;
}

/** A patron's card, with which the library system is tested. */
export interface TrialCard {
  readonly barcode: string;
  readonly pin: string;
}

interface TestPlan {
  /** The settings under test. The box shows a stored result only while they are unchanged. */
  readonly setup: unknown;
  /** `by` is whoever asked for the test. */
  readonly run: (by: Actor, card?: TrialCard) => Promise<TestOutcome>;
}

export const pass = (describe: TestOutcome["describe"]): TestOutcome => ({ passed: true, describe });
export const fail = (describe: TestOutcome["describe"]): TestOutcome => ({ passed: false, describe });

const maxTitles = 3;

/** Lists the first few records by their titles. */
export const joinTitles = (records: readonly { readonly name: string; readonly title?: string }[]): string =>
  [
    ...records.slice(0, maxTitles).map(({ name, title = name }) => title),
    ...(records.length > maxTitles ? ["…"] : []),
  ].join(", ");
