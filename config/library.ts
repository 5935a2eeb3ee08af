// The settings of the library system that checks patrons' barcodes and PINs by SIP2.
import { z } from "zod";
import { parseClientCertificate } from "./certificates.ts";
import { booleanSetting, durationSetting, type SecretHolders, section } from "./entries.ts";
import { parseListen } from "./values.ts";

export interface LibraryServer {
  readonly host: string;
  readonly port: number;
  readonly isEncrypted: boolean;
}

/** Reads `sip2://HOST:PORT` or `sip2s://HOST:PORT`. SIP2 has no registered port, so the address must name one. */
export function parseLibraryUrl(url = ""): LibraryServer | undefined {
  const [, secure, address = ""] = /^sip2(s?):\/\/(.+?)\/?$/.exec(url) ?? [];
  const server = parseListen(address);
  return server && server.port > 0 ? { ...server, isEncrypted: secure === "s" } : undefined;
}

/** SIP2 has no way to send a bar, which ends a field, or a control character, which may end the message. */
export const sipFieldPattern = /^[^|\p{Cc}]{0,255}$/u;

const fieldSetting = (what: string, example: string, more: { readonly secret?: SecretHolders } = {}) =>
  z
    .string()
    .regex(sipFieldPattern)
    .default("")
    .meta({ what, mustBe: "up to 255 characters on one line, without a vertical bar", example, ...more });

const entries = {
  url: z
    .string()
    .trim()
    .refine((url) => parseLibraryUrl(url) !== undefined)
    .optional()
    .meta({
      what: "The library system at which patrons sign in with barcode and PIN; absent: none.",
      mustBe: "sip2s://HOST:PORT, or sip2://HOST:PORT without encryption",
      example: "sip2s://catalogue.site.example:6443",
    }),
  institution: fieldSetting("The library's code in that system (field AO).", "MAIN"),
  user: fieldSetting("The box's SIP2 account; empty: the system asks for none.", "quoin"),
  password: fieldSetting("The password of that account.", "correct horse", { secret: "voters" }),
  location: fieldSetting("The location code of that account (field CP); empty: none.", "DESK"),
  certificate: z
    .string()
    .max(20_000)
    .refine((text) => text === "" || parseClientCertificate(text) !== undefined)
    .default("")
    .meta({
      what: "The client certificate that the box shows at a sip2s:// address; empty: none.",
      mustBe: "a certificate and its private key as PEM, without a passphrase",
      example: '"-----BEGIN CERTIFICATE----- … -----END PRIVATE KEY-----"',
      secret: "voters",
    }),
  cardAlone: booleanSetting(
    false,
    "Whether a card's number signs in with any PIN, at a system that checks none.",
  ),
  stopLost: booleanSetting(true, "Whether a card that is reported lost stops printing."),
  stopExpired: booleanSetting(false, "Whether a membership that has expired stops printing."),
  stopBarred: booleanSetting(false, "Whether a patron who may not borrow may not print either."),
  stopOverdue: booleanSetting(false, "Whether too many overdue items stop printing."),
  stopOwing: booleanSetting(false, "Whether too high fines or fees stop printing."),
  graceHours: durationSetting(
    "h",
    0,
    168,
    168,
    "While the library system is down, a box accepts the PINs that worked there within this time.",
  ),
};

export const librarySettings = section(entries);
export const librarySettingNames: readonly string[] = Object.keys(entries).map((name) => `library.${name}`);
