// The options that all card readers share: the format in which the reader sends a card's number, and the
// format to which the box converts it.
import { z } from "zod";
import { type CardRules, notations } from "./card-number.ts";

/** Longer than any chip's serial number (10 bytes) or a badge's text. */
const maxDigits = 64;
/** The largest identifiers on cards are 16 bytes. */
const maxBits = 128;

const bits = z.int().min(4).max(maxBits);
const length = z.int().min(1).max(maxDigits);
const cut = z.int().min(0).max(maxDigits);

const sharedOptions = {
  prefix: z.string().max(16).default(""),
  suffix: z.string().max(16).default(""),
  cutStart: cut.default(0),
  cutEnd: cut.default(0),
  written: z.enum([...notations, "text"]).default("hex"),
  /** Anything shorter is noise or an accidental key press. */
  least: length.default(4),
  most: length.default(maxDigits),
  /** Assume that bank cards may be swiped, unless the settings say that this reader reads no stripes. */
  magnetic: z.boolean().default(true),
  bits: bits.optional(),
  reverse: z.boolean().default(false),
  dropParity: z.boolean().default(false),
  keepBits: bits.optional(),
  write: z.enum(notations).optional(),
  digits: length.optional(),
};

/** Builds a reader's options schema from the shared options and its own. */
export const readerOptions = <S extends z.ZodRawShape>(ownOptions: S) =>
  z.strictObject({ ...sharedOptions, ...ownOptions }).superRefine((options, context) => {
    for (const [path, problem] of findContradictions(options as unknown as CardRules))
      context.addIssue({ code: "custom", path: [path], message: contradictions[problem] });
  });

/** What the check of a settings file says of rules that contradict each other. */
const contradictions = {
  lengths: "cannot be more than most",
  text: "text is no number: it cannot be reversed, cut or written in another way",
  bits: "must say how many bits the reader means (32 for a four-byte chip): decimal digits do not show leading zeros",
  bytes: "must be whole bytes (a multiple of 8) to be reversed",
};
type Contradiction = keyof typeof contradictions;
export type CardFormProblem = Contradiction | "range";

/** Returns a keyword for why a reader's rules are invalid, or undefined if they are valid. */
export function findCardFormProblem(form: object): CardFormProblem | undefined {
  const { data } = z.strictObject(sharedOptions).safeParse(form);
  return data ? [...findContradictions(data as CardRules)][0]?.[1] : "range";
}

function* findContradictions(rules: CardRules): Iterable<[keyof CardRules, Contradiction]> {
  const { written, bits, reverse, dropParity, keepBits, write, digits, least, most } = rules;
  const changed = reverse || dropParity || [bits, keepBits, write, digits].some((rule) => rule !== undefined);
  if (least > most) yield ["least", "lengths"];
  if (written === "text" && changed) yield ["written", "text"];
  if (written === "decimal" && (reverse || dropParity) && bits === undefined) yield ["bits", "bits"];
  if (reverse && bits !== undefined && bits % 8 !== 0) yield ["bits", "bytes"];
}
