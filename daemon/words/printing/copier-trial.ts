// Sentences for the result of a copier's setup test (its "trial"), the same in the console and on the command
// line.
import type { CopierControl } from "#domain/printers/copier.ts";
import type { Key } from "../en.ts";
import type { Values } from "../say.ts";

/**
 * A copier trial tests a copier's setup. These are, in order, the steps of the trial that compare the number
 * of pages made with what the copier counted.
 */
export const comparedParts = ["counted", "color", "scan", "a3"] as const;
export type ComparedPart = (typeof comparedParts)[number];

interface PartResult {
  readonly made: number;
  readonly counted: number;
  readonly alsoMoved?: readonly ("copy" | "copy-color" | "a3" | "scan" | "fax")[];
  readonly total?: number;
}

interface TriedCopier {
  readonly interface: string;
  readonly counters: Readonly<Record<"color" | "scans" | "sizes", string>>;
}

/** Lists the steps after the black copies that a copier allows. A coin-box interface shows A3 by its pulses. */
export function listFurtherParts({ counters, ...copier }: TriedCopier): readonly ("color" | "scan" | "a3")[] {
  const features = { color: counters.color, scan: counters.scans, a3: counters.sizes };
  return (["color", "scan", "a3"] as const).filter(
    (part) => features[part] !== "unknown" || (part === "a3" && copier.interface === "coin-box"),
  );
}

/** Says whether a copier has a second relay, whose lock needs a test of its own. */
export const hasColorLock = (copier: TriedCopier): boolean =>
  copier.interface === "coin-box" && copier.counters.color !== "unknown";

/** Returns the key that says how far a copier is controlled. "Locked" alone needs every relay tested. */
export const controlKeyOf = (
  copier: TriedCopier & {
    readonly control: CopierControl;
    readonly trial?: { readonly colorLocked?: boolean };
  },
): `copier.control.${CopierControl | "locked-black"}` =>
  copier.control === "locked" && hasColorLock(copier) && copier.trial?.colorLocked === undefined
    ? "copier.control.locked-black"
    : `copier.control.${copier.control}`;

type Say = <K extends Key>(key: K, ...values: Values<K>) => string;

/** Says whether a step of a copier's setup test passed, with the text to show the operator. */
export function describeTrial(
  say: Say,
  part: ComparedPart,
  result: PartResult,
): { readonly isRight: boolean; readonly text: string } {
  const { made, counted, alsoMoved, total = 0 } = result;
  if (alsoMoved) {
    const prices = alsoMoved.map((price) => say(`copier.price.${price}`)).join(", ");
    const remedy =
      part !== "scan" && alsoMoved.includes("scan") ? "copier.trial.ignore-scans" : "copier.trial.again";
    return { isRight: false, text: `${say("copier.trial.also", { prices })} ${say(remedy)}` };
  }
  if (part === "a3") {
    if (counted === 0 && total === 2 * made) return { isRight: true, text: say("copier.trial.double.a3") };
    const isRight = [counted, total].every((moved) => moved === made || moved === 2 * made);
    return { isRight, text: say(isRight ? "copier.trial.right.a3" : "copier.trial.wrong.a3") };
  }
  if (made === counted) return { isRight: true, text: say(`copier.trial.right.${part}`, { n: made }) };
  return {
    isRight: false,
    text: `${say("copier.trial.wrong", { made, counted })} ${say("copier.trial.again")}`,
  };
}
