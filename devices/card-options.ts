// Options that all readers share: their notation of a card's number, and the box's.
import { z } from "zod";
import type { CardRules } from "./card-number.ts";

/** Longer than any chip's serial number (10 bytes) or a badge's text. */
const mostDigits = 64;
/** The largest identifiers on cards are 16 bytes. */
const mostBits = 128;

const bits = z.int().min(4).max(mostBits);
const length = z.int().min(1).max(mostDigits);
const cut = z.int().min(0).max(mostDigits);

const shared = {
  prefix: z.string().max(16).default(""),
  suffix: z.string().max(16).default(""),
  cutStart: cut.default(0),
  cutEnd: cut.default(0),
  written: z.enum(["hex", "decimal", "facility", "text"]).default("hex"),
  /** Fewer digits are noise, or an accidental key. */
  least: length.default(4),
  most: length.default(mostDigits),
  /** Bank cards may come until the setting says that no stripe is read here. */
  magnetic: z.boolean().default(true),
  bits: bits.optional(),
  reverse: z.boolean().default(false),
  dropParity: z.boolean().default(false),
  keepBits: bits.optional(),
  write: z.enum(["hex", "decimal", "facility"]).optional(),
  digits: length.optional(),
};

/** Options of a reader: the shared ones and its own. */
export const readerOptions = <S extends z.ZodRawShape>(own: S) =>
  z.strictObject({ ...shared, ...own }).superRefine((given, context) => {
    for (const [path, message] of contradictions(given as unknown as CardRules))
      context.addIssue({ code: "custom", path: [path], message });
  });

/** Reason why these rules of a reader cannot be; undefined: they can. */
export function formProblem(form: object): string | undefined {
  const [issue] = readerOptions({}).safeParse(form).error?.issues ?? [];
  return issue && `${issue.path.join(".")} ${issue.message}`;
}

function* contradictions(rules: CardRules): Iterable<[keyof CardRules, string]> {
  const { written, bits, reverse, dropParity, keepBits, write, digits, least, most } = rules;
  const changed = reverse || dropParity || [bits, keepBits, write, digits].some((rule) => rule !== undefined);
  if (least > most) yield ["least", `cannot be more than most (${most})`];
  if (written === "text" && changed)
    yield ["written", "text is no number: it cannot be reversed, cut or written in another way"];
  if (written === "decimal" && (reverse || dropParity) && bits === undefined)
    yield [
      "bits",
      "must say how many bits the reader means (32 for a four-byte chip): decimal digits do not show leading zeros",
    ];
  if (reverse && bits !== undefined && bits % 8 !== 0)
    yield ["bits", "must be whole bytes (a multiple of 8) to be reversed"];
}
