// The settings of a printer, as requests send them.
import { z } from "zod";
import { producibleFormats } from "#domain/jobs/conversion-plan.ts";
import { codeMakes } from "#domain/printers/accounting-code.ts";
import { snmpAuthentications } from "#domain/printers/printing.ts";
import { hours } from "#http/schemas/hours.ts";
import { priceName, printerName, version } from "#http/schemas/shapes.ts";

const maxGroupsOfPrinter = 20;

const maxPrintersOfChange = 5_000;

export const authentication = z.enum(snmpAuthentications);

export const titleIn = z
  .string()
  .trim()
  .max(64)
  .exactOptional()
  .describe("Display name; empty: the name in its URL.");

const snmpPassword = z.union([z.literal(""), z.string().min(8).max(64)]).default("");

export const printerSettings = z.strictObject({
  uri: z.string().trim().min(1).max(1000),
  keepsDevice: z.boolean().exactOptional().describe("true: accepts no other device at the same address."),
  price: priceName.exactOptional().describe("The name of the price profile."),
  title: titleIn,
  place: z.string().trim().max(64).exactOptional().describe("Where the printer stands."),
  comment: z.string().trim().max(200).exactOptional(),
  site: z.string().trim().max(200).exactOptional().describe("The printer's site; empty: none."),
  hours: z
    .array(hours)
    .max(maxGroupsOfPrinter)
    .exactOptional()
    .describe("Opening hours; empty: always open."),
  cleared: z.boolean().exactOptional().describe("May print confidential documents."),
  groups: z
    .array(z.string().trim().min(1).max(64))
    .max(maxGroupsOfPrinter)
    .exactOptional()
    .describe("Groups of printers that it is in, to which access rights apply."),
  outOfService: z.boolean().exactOptional().describe("Nothing is printed or copied here."),
  pinNeeded: z
    .boolean()
    .exactOptional()
    .describe("A card prints nothing here without its owner's PIN or password."),
  accounting: z
    .strictObject({
      make: z.enum([...codeMakes, "none"]),
      payers: z.boolean().exactOptional(),
      code: z.string().trim().max(32).exactOptional(),
      account: z
        .string()
        .trim()
        .regex(/^[\w .@-]{0,32}$/)
        .exactOptional(),
    })
    .exactOptional()
    .describe(
      "Accounting code sent with each job; with `payers`, jobs carry their user's copier code. Codes are never returned.",
    ),
  snmp: z
    .strictObject({
      user: z.string().trim().max(32),
      authentication: authentication.default("sha256"),
      password: snmpPassword,
      encryption: snmpPassword.describe("The password for encryption."),
    })
    .exactOptional()
    .describe(
      "SNMPv3 credentials; without a user, those of the settings apply. Passwords are never returned.",
    ),
  format: z
    .enum([...producibleFormats, ""])
    .exactOptional()
    .describe("The format to send, even if the printer does not list it; empty: the box chooses."),
  login: z
    .strictObject({
      user: z
        .string()
        .trim()
        .max(64)
        .regex(/^[^:\p{Cc}]*$/u),
      password: z.string().max(128).default(""),
    })
    .exactOptional()
    .describe(
      "What an IPP printer demands of whoever prints; an empty user removes it. The password is never returned.",
    ),
  kept: z
    .string()
    .max(10_000)
    .exactOptional()
    .describe("The `kept` of a removed printer, which restores its calibration and credentials."),
  version: version.exactOptional(),
});

export const printerPatch = printerSettings
  .omit({ keepsDevice: true, kept: true })
  .extend({ uri: printerSettings.shape.uri.exactOptional() });

/** An address, a name or a password belongs to one device, so it is never given to several. */
const sharedChange = printerSettings.pick({
  price: true,
  place: true,
  comment: true,
  site: true,
  hours: true,
  cleared: true,
  groups: true,
  outOfService: true,
  pinNeeded: true,
  format: true,
});
export type SharedPrinterChange = z.output<typeof sharedChange>;

export const printersChange = z.strictObject({
  printers: z.array(printerName).min(1).max(maxPrintersOfChange),
  copyFrom: printerName
    .exactOptional()
    .describe("The printer whose `price`, `groups`, `hours`, `pinNeeded` and `cleared` they get."),
  change: sharedChange.exactOptional().describe("Wins over what is copied."),
});
