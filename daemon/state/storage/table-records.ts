// The records of tables (`tables.ts`): their heads, their pages, and what the pages of each table hold.

import type { Overrun } from "#domain/jobs/charges/overrun.ts";
import type { Ticks } from "#domain/limits/access-right.ts";
import type { OwnedPayerSetting } from "#domain/limits/purse.ts";
import type { Quota } from "#domain/limits/quota.ts";
import type { GrantPlan } from "#domain/money/grant-plan.ts";
import type { NestedGroup } from "#domain/people/group-nesting.ts";
import type { Incident } from "#domain/reports/mail-queue.ts";

/**
 * The entries of each table. Groups and departments are listed by their names without capitals and accents.
 */
export interface Tables {
  /** Quotas that apply to each member of a group. */
  "group-quotas": Quota;
  /** Who pays for the members of a group. */
  "group-payers": OwnedPayerSetting;
  "grant-plans": GrantPlan;
  /** Repeats the parents that a group's record names. */
  "group-parents": NestedGroup;
  /** Repeats, for a department, the groups whose records name it. */
  "department-groups": readonly string[];
  /** Problems that boxes report, by their ids. */
  incidents: Incident;
  overruns: Overrun;
  /** A group has one row for each way in which its name was spelled. */
  rights: readonly RightsRow[];
}

export type TableName = keyof Tables;

export type Page<T> = Readonly<Record<string, T>>;

export interface MapSize {
  readonly pages: number;
  readonly entries: number;
}

export interface TableHead extends MapSize {
  /** How often the table was changed. */
  readonly changes: number;
}

/** A group's rights without its cells, which have pages of their own (`rights.ts`). */
export interface RightsRow {
  readonly group: string;
  /** Names the pages of the row's cells. A later row has a higher id. */
  readonly id: number;
  readonly all: Ticks;
  readonly printers?: MapSize;
  readonly printerGroups?: MapSize;
  /** How many ticks the row has with all its cells, and how many of them are `never`. */
  readonly ticks: number;
  readonly nevers: number;
  /** Differs after every change of the row or of its cells. */
  readonly changed: string;
}

export type TableRecords = { [N in TableName as `/q/page/${N}/`]: Page<Tables[N]> } & {
  "/q/table/": TableHead;
  "/q/page/right-cells/": Page<Ticks>;
  /** A part of the text of a long record (`long-records.ts`). */
  "/q/page/part/": string;
};

export const isTableHead = (key: string): boolean => key.startsWith("/q/table/");

export const isTablePage = (key: string): boolean => key.startsWith("/q/page/");
