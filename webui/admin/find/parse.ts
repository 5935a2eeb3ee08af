// Parses commands that are typed into the search: "why amelie", "top up amelie 5 cash", "give amelie 2",
// "release 1042 hall", "delete 1042 sent twice".
import { readAmount, readFactor } from "../../../daemon/words/format.ts";
import { foldForSearch } from "../../../daemon/words/index.ts";

export type CommandKind = "why" | "top-up" | "grant" | "release" | "delete";

/** The verbs that start each command, in the user's language. */
export type Verbs = Readonly<Record<CommandKind, readonly string[]>>;

export type ParsedCommand =
  | {
      readonly act: "top-up" | "grant";
      readonly who: string;
      readonly amount: number;
      readonly reason: string;
    }
  | { readonly act: "release"; readonly number: string; readonly printer: string }
  | { readonly act: "delete"; readonly number: string; readonly reason: string }
  | { readonly act: "why"; readonly who: string }
  | {
      readonly act: CommandKind;
      readonly lacks:
        | "who"
        | "amount"
        | "wrong"
        | "positive"
        | "number"
        | "number-wrong"
        | "reason"
        | "person";
      readonly typed: string;
    };

/** Reasons are cut to this length to keep ledger lines readable. */
const maxReasonLength = 200;
/** Matches a job number, optionally with the name of another box: `12@north`. */
const jobNumberPattern = /^[1-9]\d{0,9}(@[^@\s]{1,64})?$/;

/** Parses typed text as a command. Returns undefined unless it begins with a command's verb and a space. */
export function parseCommand(verbs: Verbs, typed: string): ParsedCommand | undefined {
  const text = typed.normalize("NFC").trimStart();
  for (const act of Object.keys(verbs) as CommandKind[]) {
    const verb = verbs[act].find((each) => foldForSearch(text).startsWith(`${foldForSearch(each)} `));
    if (verb === undefined) continue;
    const words = text.slice(verb.length).trim().split(/\s+/).filter(Boolean);
    if (act === "why")
      return words.length === 0 ? { act, lacks: "person", typed: "" } : { act, who: words.join(" ") };
    return act === "top-up" || act === "grant" ? parseCredit(act, words) : parseJobCommand(act, words);
  }
  return undefined;
}

function parseCredit(act: "top-up" | "grant", words: readonly string[]): ParsedCommand {
  const [first] = words;
  if (first === undefined) return { act, lacks: "who", typed: "" };
  // Look for the amount from the second word on. The first word names the user, and a login that is all
  // digits would look like an amount.
  const amountIndex = words.findIndex((word, i) => i > 0 && readFactor(word) !== undefined);
  const last = words.at(-1) ?? "";
  if (amountIndex === -1)
    return words.length > 1 && /\d/.test(last)
      ? { act, lacks: "wrong", typed: last }
      : { act, lacks: "amount", typed: "" };
  // Join groups of digits, because "1 234,50 €" is one amount.
  let end = amountIndex + 1;
  while (/^\d{3}([.,]\d{1,4})?$/.test(words[end] ?? "") && /^\d{1,3}$/.test(words[amountIndex] ?? ""))
    end += 1;
  const amount = readAmount(words.slice(amountIndex, end).join(" "));
  if (amount === undefined) return { act, lacks: "wrong", typed: words.slice(amountIndex, end).join(" ") };
  if (amount <= 0) return { act, lacks: "positive", typed: words[amountIndex] ?? "" };
  if (/^\p{Sc}$/u.test(words[end] ?? "")) end += 1;
  return {
    act,
    who: words.slice(0, amountIndex).join(" "),
    amount,
    reason: words.slice(end).join(" ").slice(0, maxReasonLength),
  };
}

function parseJobCommand(act: "release" | "delete", words: readonly string[]): ParsedCommand {
  const [number = "", ...rest] = words;
  if (number === "") return { act, lacks: "number", typed: "" };
  // Reject "delete 10 42", a likely typo that would otherwise delete job 10.
  if (!jobNumberPattern.test(number) || (act === "delete" && jobNumberPattern.test(rest[0] ?? "")))
    return { act, lacks: "number-wrong", typed: words.join(" ") };
  if (act === "release") return { act, number, printer: rest.join(" ") };
  return rest.length === 0
    ? { act, lacks: "reason", typed: "" }
    : { act, number, reason: rest.join(" ").slice(0, maxReasonLength) };
}
