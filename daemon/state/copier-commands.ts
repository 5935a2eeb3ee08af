// Commands about copiers.
import type { Copier, CopierReview, CopierService, FoundCounters } from "../domain/copier.ts";
import type { Tally } from "../domain/document.ts";
import type { CopierName, JobId, UserId } from "../domain/ids.ts";
import type { Money } from "../domain/money.ts";
import type { SeenVersion } from "./seen-version.ts";

export interface CopierCommandTypes {
  /** Adds or changes a copier. A field that is not given stays as it is; an empty text takes it away. */
  "set-copier": [
    { copier: Pick<Copier, "name"> & Partial<Omit<Copier, "version" | "movedAt" | "found">> } & SeenVersion,
    Copier,
  ];
  "remove-copier": [{ copier: CopierName }, { done: true }];
  /** Records the counters that were found at the copier as `version` set it up. A report about another version is dropped. */
  "report-copier": [{ copier: CopierName; version: number; found: FoundCounters }, { done: true }];
  /** Gives each user the first of their codes for copiers that is free, unless they have one. `indexes`: hashes of these codes. */
  "give-copier-codes": [
    { people: readonly { readonly user: UserId; readonly indexes: readonly string[] }[] },
    { done: true },
  ];
  /**
   * Books pages that a copier counted, once for each `job`. Without a `user` they are listed and not charged, for the reason in
   * `review`.
   */
  "book-copies": [
    {
      copier: CopierName;
      job: JobId;
      number: number;
      service: CopierService;
      /** The fax went by mail: its right is `ifax`. */
      isInternetFax?: true;
      /** Word for the pages in lists, in the language of the box. */
      title: string;
      sides: Tally;
      user?: UserId;
      /** Activity that the person chose at the terminal. */
      activity?: string;
      review?: CopierReview;
      /** Faxes that came in: counted for no user, without a price, and not listed. */
      received?: true;
      /** Time of the last page, ms since 1970, by which rules about hours are judged. Absent: now. */
      madeAt?: number;
    },
    CopiesAnswer,
  ];
}

export interface CopiesAnswer {
  readonly impressions: number;
  readonly charged: Money;
  readonly review?: CopierReview;
  /** True where it was booked before, whatever was charged then. */
  readonly isRepeat?: true;
}
