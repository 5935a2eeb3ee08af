// The closed set of the findings' codes, and the facts of each. Both follow from the English texts, so the core and
// the extras declare a finding by writing `doctor.CODE` and `doctor.CODE.remedy` in their own catalogues.
import type { Key, Words } from "./en.ts";
import type { Placeholders } from "./shape.ts";

type AfterDoctor<K> = K extends `doctor.${infer Rest}` ? Rest : never;
export type FindingCode = Exclude<AfterDoctor<Key>, `${string}.${string}`>;

/** A code that any box reports. The last member stands for those that only another release has. */
export type ReportedCode = FindingCode | "unknown-here";

type PlaceholdersOf<K> = K extends Key ? Placeholders<Words[K]> : never;

/** The placeholders of a finding's texts. Every remedy is given `box`, the name of the box that found it. */
export type FindingFactName<Code extends FindingCode> =
  | PlaceholdersOf<`doctor.${Code}`>
  | Exclude<PlaceholdersOf<`doctor.${Code}.remedy${"" | ".cluster"}`>, "box">;

type FirstWord<Code> = Code extends `${infer Word}-${string}` ? Word : Code;
export type FindingTopic = FirstWord<ReportedCode>;

/** The first word of a code. A finding that gets worse keeps it, as `certificate-ends` and `certificate-ended` do. */
export const topicOf = (code: string): FindingTopic => code.split("-")[0] as FindingTopic;

/** Some findings, each by its code, or all those of a topic, as in `backup-*`. */
export type FindingSet = readonly (FindingCode | `${FindingTopic}-*`)[];

export const isAmong = (code: string, set: FindingSet = []): boolean =>
  set.some((each) => each === code || each === `${topicOf(code)}-*`);
