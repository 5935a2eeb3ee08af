// Puts into words who pays and which quotas count, as sample jobs found it or as it is set.
import type {
  NextPage,
  Overruling,
  PayerTerms,
  PrintTerms,
  QuotaTerms,
  TermTopic,
} from "#domain/limits/print-terms.ts";
import { formatIsoDay, toLowerStart } from "../format.ts";
import type { Language } from "../say.ts";
import type { CopyWording } from "./photocopy-sentences.ts";

export type Wording = CopyWording & { readonly language: Language };

type Limits = Pick<QuotaTerms, "sheets"> & Partial<Record<"pages" | "color" | "amount", number | undefined>>;

/** Names the limits of a quota, such as "100 pages and €5.00". */
export function describeLimits(
  { say, money, language }: Wording,
  { pages, sheets, color, amount }: Limits,
): string {
  return new Intl.ListFormat(language).format([
    ...(pages === undefined ? [] : [say(sheets ? "may.quota.sheets" : "may.quota.pages", { n: pages })]),
    ...(color === undefined ? [] : [say("may.quota.color", { n: color })]),
    ...(amount === undefined ? [] : [money(amount)]),
  ]);
}

function describeOffer({ say }: Wording, { beyond, pages = 0, color = 0, amount }: QuotaTerms): string {
  if (!beyond) return say("may.quota.cap");
  return amount === undefined
    ? say("may.quota.offered", { n: Math.max(pages, color) })
    : say("may.quota.offered.amount");
}

/** Such as "5 pages a month, at most". */
export const describeQuota = (words: Wording, quota: QuotaTerms): string =>
  words.say("may.exception.quota.text", {
    limits: describeLimits(words, quota),
    span: words.say(`may.quota.${quota.span}`),
    offer: describeOffer(words, quota),
  });

/** Such as "100 offered pages a month, 20 of them in colour". */
export function nameQuota(words: Wording, quota: QuotaTerms): string {
  const { say } = words;
  const { pages, color, sheets, amount, beyond } = quota;
  // Colour pages are among the pages only where both count sides, and no amount stands between them.
  const among =
    pages !== undefined && !sheets && amount === undefined && (color ?? 0) <= pages ? color : undefined;
  const limits = describeLimits(words, among === undefined ? quota : { pages, sheets });
  const span = say(`may.quota.${quota.span}`);
  const text = beyond ? `${limits} ${describeOffer(words, quota)} ${span}` : `${limits} ${span}`;
  return among === undefined ? text : say("may.quota.with-color", { text, n: among });
}

/** Says whose a quota is, what it allows, and what follows its offered pages. */
export function quotaSentence(words: Wording, terms: QuotaTerms): string {
  const { say } = words;
  const { kind, title: name, beyond } = terms;
  const quota = describeQuota(words, terms);
  const sentence =
    name === undefined
      ? say(`may.quota.of.${kind}`, { quota })
      : say(kind === "group" ? "may.quota.named" : "may.quota.shared", { name, quota });
  return beyond ? `${sentence} ${say("may.beyond", { beyond: say(`may.beyond.${beyond}`) })}` : sentence;
}

/** Names a payer, such as "their department's budget". */
export function namePayer(words: Wording, { pays, title = "", isOnly, color }: PayerTerms): string {
  const { say } = words;
  const named =
    title || pays === "budget" ? say("may.named.budget", { name: title }) : say(`may.named.${pays}`);
  const payer = isOnly ? say("may.payer.only", { payer: named }) : named;
  return color ? say("may.payer.with-color", { payer, color: namePayer(words, color) }) : payer;
}

/** Completes "Prints…". */
export function describePayer(words: Wording, { pays, title = "", isOnly, color }: PayerTerms): string {
  const { say } = words;
  const named =
    title || pays === "budget" ? say("may.payer.budget", { name: title }) : say(`may.payer.${pays}`);
  const payer = isOnly ? say("may.payer.only", { payer: named }) : named;
  return color ? say("may.payer.with-color", { payer, color: describePayer(words, color) }) : payer;
}

/** Completes "3 people:". `total` is the number of printers. */
export function describeException(
  words: Wording,
  {
    about,
    terms,
    laterFrom,
  }: { readonly about: TermTopic; readonly terms?: Partial<PrintTerms>; readonly laterFrom?: string },
  total: number,
): string {
  const { say, language } = words;
  const { payer, quotas, printers } = terms ?? {};
  if (laterFrom) return say("may.except.later", { day: formatIsoDay(language, laterFrom) });
  if (payer) return `${describePayer(words, payer)}.`;
  if (quotas)
    return (
      toLowerStart(quotas.map((quota) => quotaSentence(words, quota)).join(" ")) ||
      `${say("may.quota.none")}.`
    );
  return printers === undefined
    ? say(`may.except.${about}`)
    : `${say("may.printers.some", { n: printers, total })}.`;
}

/** Completes "no effect:". */
export const describeWinner = (
  { say }: Wording,
  { by, winner: name = "" }: Pick<Overruling, "by" | "winner">,
): string => (by === "group" || by === "budget" ? say(`may.wins.${by}`, { name }) : say(`may.wins.${by}`));

/** Names who pays for a person's next black page, then lists what else there is to know. */
export function describeNextPages(
  words: Wording,
  { black, color }: { readonly black?: NextPage; readonly color?: NextPage },
): [payer: string, ...notes: string[]] {
  const { say } = words;
  const page = black ?? color;
  if (!page) return ["–"];
  const { pays, title, beyond, wayOut } = page;
  const isColorApart = color && (color.pays !== pays || color.title !== title);
  return [
    title ??
      say(
        pays === "free"
          ? "person.payer.free"
          : pays === "credit"
            ? "person.payer.self"
            : "payer.establishment",
      ),
    ...(pays === "credit" ? [say("person.payer.self.note")] : []),
    ...(beyond ? [say(`person.payer.beyond.${beyond}`)] : []),
    ...(isColorApart ? [say("person.payer.color", { payer: describePayer(words, color) })] : []),
    ...(wayOut ? [say("person.payer.way", { payer: describePayer(words, wayOut) })] : []),
  ];
}
