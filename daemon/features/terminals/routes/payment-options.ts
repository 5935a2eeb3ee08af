// The kinds of payment devices, and their options as the API takes and shows them.
import { z } from "zod";
import { currencyUnit } from "#domain/money/money.ts";
import { note } from "#http/route.ts";
import { moneyOut } from "#http/schemas/shapes.ts";

export const paymentKind = z.enum(["cash", "card-terminal", "vending", "dispenser"]);
export type PaymentKind = z.output<typeof paymentKind>;

const busAddress = z.int().min(2).max(255);
const contact = z.int().min(0).max(15);

/** The API and the settings have the same options, but count an `amount` in different units. */
export function buildPaymentOptions(amount: z.ZodType<number, number>) {
  const hopper = z.strictObject({
    address: busAddress,
    coin: amount.exactOptional(),
    key: z.enum(["serial", "cipher"]).exactOptional(),
  });
  const intake = z
    .union([z.literal(0), busAddress])
    .meta(note("ccTalk address; 0: none", "adresse ccTalk ; 0 : aucun"));
  const byPosition = z
    .array(amount)
    .max(16)
    .meta(
      note(
        "values by position, if the device does not name them",
        "valeurs par position, si l'appareil ne les nomme pas",
      ),
    );
  return z
    .strictObject({
      acceptor: intake,
      validator: intake,
      validatorCheck: z.enum(["crc", "sum"]),
      coins: byPosition,
      notes: byPosition,
      refused: z
        .array(amount)
        .max(32)
        .meta(note("coins and notes not to take", "pièces et billets à refuser")),
      hoppers: z.array(hopper).max(8),
      country: z
        .string()
        .regex(/^([A-Z]{2})?$/)
        .meta(
          note(
            "in the coins' names; empty: from the currency",
            "dans le nom des pièces ; vide : selon la devise",
          ),
        ),
      cardMs: z
        .int()
        .min(5_000)
        .max(300_000)
        .meta(note("time to present a bank card", "délai pour présenter la carte bancaire")),
      price: amount,
      reader: z
        .string()
        .max(64)
        .meta(
          note(
            "the reader at the dispenser's slot; empty: any",
            "le lecteur à la fente du distributeur ; vide : tous",
          ),
        ),
      give: contact,
      given: contact,
      empty: contact,
      emptyWhen: z.enum(["closed", "open"]),
    })
    .partial();
}

export const paymentOptions = buildPaymentOptions(
  moneyOut
    .min(0)
    .max(10_000 * currencyUnit)
    .multipleOf(currencyUnit / 100),
);
export type PaymentOptions = z.output<typeof paymentOptions>;

export const paymentDeviceView = z.object({
  kind: paymentKind,
  simulated: z.boolean(),
  address: z.string().exactOptional(),
  options: buildPaymentOptions(moneyOut),
  takes: z
    .array(moneyOut)
    .meta(note("the coins and notes that it takes now", "les pièces et billets acceptés en ce moment")),
  gives: z
    .array(moneyOut)
    .meta(note("the coins that it can give back now", "les pièces qu'il peut rendre en ce moment")),
});
export type PaymentDeviceView = z.output<typeof paymentDeviceView>;
