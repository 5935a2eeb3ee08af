// Fuzzes PayFiP's responses and notifications, which are unsigned. A payment may be credited only if the
// response says that it was paid in full.

import { paymentId } from "#domain/ids.ts";
import { judgePayment } from "#domain/money/payment.ts";
import { fromMinorUnits } from "#features/payments/minor-units.ts";
import { ProviderRefused } from "#features/payments/provider-interface.ts";
import { payfip } from "#features/payments/providers/payfip.ts";
import { answerWith, fault, payfipClient } from "#test/fakes/payments/payfip-server.ts";
import { Chance } from "./chance.ts";
import { mutateBytes } from "./mutate.ts";

const account = { numcli: payfipClient, saisie: "W", mel: "regie@ada.example" };
const reference = "4f1c1f2e-8a52-4c1b-9a3e-0d6c5a7b8e90";

const mutateText = (text: string, chance: Chance, whole: number): string =>
  Buffer.from(mutateBytes(Buffer.from(text), chance, whole)).toString();

/** Tells whether the document contains an element with exactly this text. */
const hasElement = (document: string, [name, text]: readonly [string, string]): boolean =>
  new RegExp(`<(?:[\\w.-]+:)?${name}(?:\\s[^>]*)?>\\s*${text}\\s*</`).test(document);

export async function fuzzPayfipAnswers(seed: number, index: number): Promise<boolean> {
  const chance = new Chance(seed, index);
  const id = paymentId(String(index).padStart(26, "0"));
  const cents = 100 + chance.below(9_900);
  const paid = { montant: String(cents), numcli: payfipClient, refdet: id, resultrans: "P", saisie: "W" };
  const other = chance.pick([
    {},
    {},
    {},
    { resultrans: "R" },
    { montant: String(cents + 100) },
    { saisie: "T" },
    { numcli: "000000" },
  ]);
  const fields = {
    dattrans: "05112026",
    exer: "2026",
    heurtrans: "1432",
    idOp: reference,
    ...paid,
    ...other,
  };
  const { body } = chance.once(8)
    ? fault("P5", "Résultat inconnu")
    : answerWith("recupererDetailPaiementSecurise", fields);
  const text = mutateText(body, chance, 4);
  const http = async () => ({ status: 200, text });
  try {
    const report = await payfip.fetchStatus({ http, now: () => 0 }, account, { id, reference });
    const payment = { id, amount: fromMinorUnits(cents, 2), mode: "live" } as const;
    // P is a payment by card, and V one by direct debit.
    const isProven = Object.entries({ ...paid, resultrans: "[PV]" }).every((field) =>
      hasElement(text, field),
    );
    if (judgePayment(payment, report, "EUR").state === "paid" && !isProven)
      throw new Error(`credited by ${text}`);
    return true;
  } catch (error) {
    if (error instanceof ProviderRefused) return false;
    throw error;
  }
}

/** Checks that a parsed notification yields either a payment reference that appears in it, or nothing. */
export function fuzzPayfipNotifications(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const [query, body] = chance.once(2) ? [`idop=${reference}`, ""] : ["", `idop=${reference}`];
  const given = { query: mutateText(query, chance, 4), body: mutateText(body, chance, 4), signature: "" };
  const parsed = payfip.parseNotification({ now: () => 0 }, account, given);
  if (typeof parsed === "string") return false;
  if (!("reference" in parsed)) throw new Error(`believed ${JSON.stringify(parsed)}`);
  const plain = `${given.query}&${given.body}`.replaceAll(/%([\da-f]{2})/gi, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
  if (!/^[\w-]{8,64}$/.test(parsed.reference) || !plain.includes(parsed.reference))
    throw new Error(`heard ${parsed.reference} in ${JSON.stringify(given)}`);
  return true;
}
