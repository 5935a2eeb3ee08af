// Says what became of a request for a refund: what came back, and where it went.
import { type Language, say } from "../say.ts";

interface RefundedPrint {
  readonly pages: number;
  readonly purse?: string;
  readonly offered?: true;
}

interface Reader {
  readonly language: Language;
  readonly money: (amount: number) => string;
}

interface Decision {
  readonly amount: number;
  readonly pages?: number;
  readonly granted?: true;
}

export const isGranted = ({ amount, granted }: Decision): boolean => amount > 0 || granted === true;

export function describeDecision(
  reader: Reader,
  request: RefundedPrint & { readonly decision?: Decision },
): string {
  const { decision } = request;
  if (decision && isGranted(decision)) return describeRefund(reader, request, decision);
  return say(reader.language, decision ? "refunds.refused" : "refunds.waiting");
}

function describeRefund(
  { language, money }: Reader,
  { purse = "credit", offered, pages: requestedPages }: RefundedPrint,
  { amount, pages = requestedPages }: Decision,
): string {
  if (amount === 0) return say(language, offered ? "refunds.to.quota" : "refunds.given-pages", { n: pages });
  const payer = purse === "credit" || purse === "establishment" ? purse : "budget";
  return say(language, `refunds.to.${payer}`, { amount: money(amount) });
}
