// The kinds of payment devices, and their options as the API takes and shows them.
import { z } from "zod";
import { currencyUnit } from "#domain/money/money.ts";
import { paymentKinds } from "#domain/printers/device-kinds.ts";
import { moneyOut } from "#http/schemas/shapes.ts";

export const paymentKind = z.enum(paymentKinds);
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
  const intake = z.union([z.literal(0), busAddress]).describe("ccTalk address; 0: none.");
  const byPosition = z
    .array(amount)
    .max(16)
    .describe("Values by position, if the device does not name them.");
  return z
    .strictObject({
      acceptor: intake.describe("The ccTalk address of the coin acceptor; 0: none."),
      validator: intake,
      validatorCheck: z.enum(["crc", "sum"]),
      coins: byPosition,
      notes: byPosition,
      refused: z.array(amount).max(32).describe("Coins and notes not to take."),
      hoppers: z.array(hopper).max(8),
      country: z
        .string()
        .regex(/^([A-Z]{2})?$/)
        .describe("In the coins' names; empty: from the currency."),
      cardMs: z.int().min(5_000).max(300_000).describe("Time to present a bank card."),
      price: amount,
      reader: z.string().max(64).describe("The reader at the dispenser's slot; empty: any."),
      give: contact.describe("The number of the relay that requests a card."),
      given: contact.describe("The number of the input that counts dispensed cards."),
      empty: contact.describe("The number of the input that signals an empty dispenser."),
      emptyWhen: z
        .enum(["closed", "open"])
        .describe("The state of the `empty` contact when no cards are left."),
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
  takes: z.array(moneyOut).describe("The coins and notes that it takes now."),
  gives: z.array(moneyOut).describe("The coins that it can give back now."),
});
export type PaymentDeviceView = z.output<typeof paymentDeviceView>;
