// The words by which French and English invoices name their counters, columns, devices and days.
import { type ClickKind, clickKinds } from "./rules/lease.ts";

/** Reduces a text to lower-case words without accents or punctuation. "N&B" and "B/W" become `noir`. */
const toWords = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .replace(/(?<=[a-z])(?=[A-Z])/g, " ")
    .toLowerCase()
    .replace(/\bn ?(?:[&/]|et) ?b\b|\bb ?[&/\\] ?w\b/g, "noir")
    .replace(/[^a-z0-9]+/g, " ")
    // In "Nb copies", the same two letters mean "nombre".
    .replace(/\bnb(?= (?:de|d|copies|pages|clics|impressions)\b)/g, "nombre")
    .trim();

const anyOf = (words: string): RegExp => new RegExp(`\\b(?:${words.replaceAll(" ", "|")})\\b`);

const kindWords: Readonly<Record<ClickKind, RegExp>> = {
  black: anyOf("noire?s? nb mono monochromes? black bw blk"),
  color: anyOf("couleurs? coul colou?rs? clr quadri"),
};
const oldWords = anyOf(
  "anc ancien ancienne prec precedente? anterieur debut depart initial old previous prev prior begin beginning start opening from du",
);
const newWords = anyOf(
  "nouv nouvel nouveau nouvelle actuel fin final new current present end ending closing to au",
);
const meterWords = anyOf("index compteurs? cpt releves? meters? read readings? counters?");
const pageWords = anyOf(
  "copies? pages? clics? clicks? impressions? prints volume conso consommations? usage",
);
const quantityWords = anyOf("quantite qte quantity qty nombre difference realise facturee?s billed");
const dayWords = anyOf("date periode? day");
const moneyWords = anyOf("prix pu tarif cout montant ht ttc tva eur price rate cost amount charges? vat tax");
/** Such a quantity is only a part of the period's clicks. */
const partWords = anyOf(
  "sup supp suppl supplementaires? depassements? forfait incluse?s? engagement regularisation avoir overage excess billable covered included allowance credits?",
);
const rentWords = anyOf("loyers? location abonnement redevance rent rental base");
const feeWords = anyOf(
  "assurances? frais depot caution penalites? interets? remise avoir regularisation revision indexation ttc tva insurance fees? deposit interest discount credit adjustment vat tax",
);
const otherWords = anyOf(
  "toners? cartouches? encre papier agrafes scans? numerisations? cartridges? ink paper staples a3 large",
);
const serialWords = anyOf("serie serial matricule sn s\\sn");
const deviceHeads = /^(?:imprimante|copieur|machine|materiel|appareil|printer|copier|device|equipment)$/;
const numberHeads = /^(?:(?:no?|num|numero) (?:de )?)?(?:facture|invoice)(?: (?:no?|number))?$/;
const bareKind = /^(?:\w+|noir et blanc|black (?:and )?white|full colou?r)(?: a4)?$/;

/** Lists the kinds of clicks that a text names. */
export function findKinds(text: string): ClickKind[] {
  const words = toWords(text);
  return clickKinds.filter((kind) => kindWords[kind].test(words));
}

export const figureRoles = ["oldIndex", "newIndex", "clicks"] as const;
export type ColumnRole =
  (typeof figureRoles)[number] | "from" | "to" | "serial" | "device" | "number" | MoneyRole;
type MoneyRole = "price" | "thousandPrice" | "amount" | "rent";

/** Recognises a column of prices, amounts or rent. One that includes VAT is skipped: leases are before VAT. */
function findMoneyRole(head: string): MoneyRole | undefined {
  const words = toWords(head).replace(
    /\b(?:ex|excl|excluding|before|hors) (?:vat|tva|tax|taxes?)\b|\bh t\b/,
    "ht",
  );
  if (
    feeWords.test(words) ||
    otherWords.test(words) ||
    dayWords.test(words) ||
    /\bt t c\b|\bgross\b/.test(words)
  )
    return undefined;
  if (/\b(?:loyer|rent|rental)\b/.test(words))
    return oldWords.test(words.replace(" du ", " ")) ? undefined : "rent";
  if (/\b(?:montant|amount|total (?:ht|price|cost)|(?:prix|cout|line|net) total)\b/.test(words))
    return "amount";
  if (!/\b(?:prix|p ?u|puht|tarif|price|rate|cout (?:unitaire|copie|page)|unit cost|cost per)\b/.test(words))
    return undefined;
  return /\b(?:mille|thousand|1 ?000)\b/.test(words) ? "thousandPrice" : "price";
}

/** Says what a column holds, from its head. */
export function findRole(head: string): ColumnRole | undefined {
  const moneyRole = findMoneyRole(head);
  if (moneyRole) return moneyRole;
  const words = toWords(head);
  if (/\p{Sc}/u.test(head) || [moneyWords, partWords, otherWords].some((each) => each.test(words)))
    return undefined;
  if (serialWords.test(words)) return "serial";
  if (deviceHeads.test(words)) return "device";
  if (numberHeads.test(words)) return "number";
  if (/\bcontra/.test(words)) return undefined;
  const hasKind = findKinds(head).length > 0;
  const isDay = dayWords.test(words) || /^(?:du|au|from|to)$/.test(words);
  if (newWords.test(words)) return isDay ? "to" : "newIndex";
  if (oldWords.test(words)) return isDay ? "from" : "oldIndex";
  if (isDay || meterWords.test(words) || /\btype\b/.test(words)) return undefined;
  return pageWords.test(words) || quantityWords.test(words) || (hasKind && bareKind.test(words))
    ? "clicks"
    : undefined;
}

/** Whether a label names all the pages of a kind, unlike "colour copier" or "additional colour pages". */
export function namesAllPages(label: string): boolean {
  const words = toWords(label);
  return (
    !partWords.test(words) &&
    !rentWords.test(words) &&
    [pageWords, meterWords, bareKind].some((each) => each.test(words))
  );
}

export const namesPages = (label: string): boolean =>
  [pageWords, meterWords].some((each) => each.test(toWords(label)));

/** Whether a label names the rent, unlike "insurance of the rental" or "rental: colour pages". */
export function namesRent(label: string): boolean {
  const words = toWords(label).replace(/\b(?:ex|excl|before|hors) (?:vat|tva|tax)\b/, "");
  const isAboutPages = namesPages(label) && !/^(?:loyer|rent)\b.*\binclu/.test(words);
  return /\b(?:loyers?|location|rent|rental)\b/.test(words) && !feeWords.test(words) && !isAboutPages;
}

/** Whether a cell is the title of a credit note. */
export const namesCreditNote = (text: string): boolean =>
  /^(?:(?:facture d )?avoir|note de credit|credit (?:note|memo))(?:$| (?:no?|numero|number)\b| [a-z]{0,3} ?\d)/.test(
    toWords(text),
  );

/** Whether a label is only a kind, such as "Colour", and leaves it to other cells to say of what. */
export const isBareKind = (label: string): boolean => bareKind.test(toWords(label));

/** Whether a text names included or additional pages. */
export const namesPart = (text: string): boolean => partWords.test(toWords(text));

/** Whether a row under the heads "Black" and "Colour" holds indexes, prices or a part of the clicks. */
export const namesOtherFigures = (label: string): boolean =>
  [meterWords, moneyWords, partWords].some((each) => each.test(toWords(label)));

/** Whether a label names supplies, scans, or a counter of large paper alone. */
export const namesOtherGoods = (label: string): boolean =>
  otherWords.test(toWords(label).replace(/a4 a3|a3 a4/, ""));

/** Rent is billed in advance and a contract lasts years, so their days are not those of the clicks. */
export function namesOtherDays(text: string): boolean {
  const words = toWords(text);
  return rentWords.test(words) || (/\bcontra/.test(words) && !/\bperiode?\b/.test(words));
}

const day = String.raw`\b(?:\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/.]\d\d?[-/.](?:\d{4}|\d\d)|\d\d?(?:er)?[ -]\p{L}{3,9}\.?[ -](?:20\d\d|(?<=-)\d\d)|\p{L}{3,9}\.? \d\d?, 20\d\d)(?!\d)`;
const anyDay = new RegExp(day, "gu");
const dayRange = new RegExp(`(${day}) ?(?:au|à|to|through|[-–→]) ?:? ?(${day})`, "iu");

export const findDays = (text: string): string[] => text.match(anyDay) ?? [];
export const findDayRange = (text: string): string[] | undefined => dayRange.exec(text)?.slice(1);

/** Finds the numbers of devices in a text, each with the word that introduces it. */
export const findSerials = (text: string): (readonly [label: string, serial: string])[] =>
  [
    ...text.matchAll(
      /\b(s[ée]rie|serial|matricule|s\/n)(?: (?:number|no|n°))?[ .:#]{1,4}(?=[a-z-]{0,30}\d)([\w-]{4,40})/gi,
    ),
  ].map(([, label = "", serial = ""]) => [toWords(label), serial]);

export const findInvoiceNumber = (text: string): string | undefined =>
  /(?:(?:facture|invoice) ?(?:n[°ºo]|num[ée]ro|number|#)|(?:n[°ºo]|num[ée]ro) (?:de )?facture|^facture|^invoice)[ .:]{0,4}(?=[a-z/-]{0,30}\d)([\w/-]{3,40})/i.exec(
    text,
  )?.[1];
