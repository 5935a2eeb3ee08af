// Mail settings: the outgoing servers, who is notified of problems, and the address for printing by mail.
import { z } from "zod";
import { isAddressOrNetwork } from "./addresses.ts";
import {
  booleanSetting,
  choiceSetting,
  integerSetting,
  listenSetting,
  ofBox,
  type SecretHolders,
  scopes,
  section,
} from "./entries.ts";

const serverSetting = (description: string, example: string) =>
  z
    .string()
    .regex(/^[A-Za-z0-9[][A-Za-z0-9.:\]-]{0,252}$/)
    .optional()
    .meta({ what: description, mustBe: "the name or address of a mail server", example });

const accountSetting = (description: string, example: string) =>
  z.string().max(254).default("").meta({ what: description, mustBe: "up to 254 characters", example });

const passwordSetting = (description: string, secret: SecretHolders) =>
  z
    .string()
    .max(254)
    .default("")
    .meta({ what: description, mustBe: "up to 254 characters", example: "correct horse", secret });

const addressSetting = (description: string, example: string) =>
  z.email().max(254).optional().meta({ what: description, mustBe: "a mail address", example });

const signInSetting = () =>
  choiceSetting(
    ["password", "oauth"],
    "password",
    "How the box signs in there; oauth: as the application of mail.oauth, which needs encryption.",
  );

const idSetting = (description: string, example: string) =>
  z
    .string()
    .regex(/^[\w.-]{0,100}$/)
    .default("")
    .meta({ what: description, mustBe: "up to 100 letters, digits, dots or dashes", example });

/** The application at Microsoft or Google as which the box sends and reads mail. */
const oauth = section({
  provider: choiceSetting(["microsoft", "google"], "microsoft", "Who gives the tokens for mail by OAuth."),
  tenant: idSetting("Microsoft's directory (tenant) ID, or a domain of the tenant.", "site.example"),
  clientId: idSetting("Microsoft's application (client) ID.", "3f2a9c1e-7b4d-4e08-9a65-d1c0b8e7f234"),
  secret: z.string().max(20_000).default("").meta({
    what: "Microsoft: the value of a client secret, or a key with its certificate (PEM). Google: the service account's key file (JSON).",
    mustBe: "up to 20000 characters",
    example: "correct horse",
    secret: "all-boxes",
  }),
  secretEndsOn: z.iso.date().optional().meta({
    what: "The day on which that secret expires, for a reminder; absent: none.",
    mustBe: "a day as YYYY-MM-DD",
    example: "2028-08-31",
  }),
});

/** Connection settings of an outgoing mail server. */
const connection = {
  port: integerSetting(1, 65_535, 587, "Its port: 587 with STARTTLS, 465 with TLS, 25 without either."),
  encryption: choiceSetting(
    ["starttls", "tls", "none"],
    "starttls",
    "How the connection is protected; none: passwords and codes can be read on the way.",
  ),
  signIn: signInSetting(),
  user: accountSetting(
    "The account as which the box signs in there; empty: none is needed, or with OAuth the sender's.",
    "print@site.example",
  ),
  password: passwordSetting("The password of that account.", "all-boxes"),
};

const fallbackServer = (description: string) =>
  section({
    server: serverSetting(description, "smtp.provider.example"),
    ...connection,
    sender: addressSetting(
      "The address from which mail comes through this server; absent: the same as through the first.",
      "print@site.example",
    ),
  });

export const mail = section({
  server: serverSetting(
    "The mail server that takes the box's mail; absent: the box sends none.",
    "smtp.site.example",
  ),
  ...connection,
  anomalies: z
    .array(
      z.union([z.email().max(254), z.enum(["administrator", "operator", "technician"])]).meta({
        what: "An address, or a role.",
        mustBe: "a mail address, administrator, operator or technician",
        example: "technician",
      }),
    )
    .max(20)
    .default(["administrator"])
    .meta({
      what: "Who is told by mail when a printer or a box needs somebody: addresses, and roles whose people have one.",
      mustBe: "a list of mail addresses and roles",
      example: "[technician, office@site.example]",
      entry: { kind: "list" },
    }),
  sender: addressSetting(
    "The address from which mail comes, and to which people answer.",
    "print@site.example",
  ),
  oauth: oauth.prefault({}),
  second: fallbackServer("The mail server that takes mail when the first one fails; absent: none."),
  third: fallbackServer("The mail server that takes mail when both others fail; absent: none."),
});

export const mailToPrint = section({
  address: addressSetting(
    "The address to which people mail documents that they want to print; absent: none.",
    "documents@site.example",
  ),
  visitors: booleanSetting(
    false,
    "Whether people without an account may mail documents too. Only a proven sender gets a visit and its code. It needs visits.open and a server that sends mail.",
  ),
  listen: listenSetting("Where mail for that address arrives by SMTP; absent: nowhere.", "0.0.0.0:2525")
    .optional()
    .register(scopes, ofBox),
  listenTls: listenSetting(
    "Where mail arrives by SMTP with TLS from the first byte, which copiers call SSL; absent: nowhere.",
    "0.0.0.0:465",
  )
    .optional()
    .register(scopes, ofBox),
  trustedService: z
    .string()
    .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,252}$/)
    .optional()
    .meta({
      what: "The site's own mail service, whose check of a mail's sender the box believes: microsoft, google, or the name that a mail server writes first in Authentication-Results; absent: none.",
      mustBe: "microsoft, google or the name of a mail server",
      example: "microsoft",
    }),
  trustedRelays: z
    .array(
      z
        .string()
        .trim()
        .refine((entry) => isAddressOrNetwork(entry) && !entry.endsWith("/0"))
        .meta({
          what: "The address from which that service connects to the box, or a network of its servers.",
          mustBe: "an address, or a network such as 192.0.2.0/28 other than the whole internet",
          example: "192.0.2.25",
        }),
    )
    .max(200)
    .default([])
    .meta({
      what: "The addresses from which that service delivers mail by SMTP. Its check counts only in mail from these and in the mailbox.",
      mustBe: "a list of addresses and networks",
      example: "[192.0.2.25]",
      entry: { kind: "list" },
    }),
  server: serverSetting(
    "The mail server whose mailbox the box reads by IMAP for that address; absent: none.",
    "imap.site.example",
  ),
  port: integerSetting(1, 65_535, 993, "Its port: 993 with TLS, 143 with STARTTLS or without either."),
  encryption: choiceSetting(
    ["tls", "starttls", "none"],
    "tls",
    "How the connection is protected; none: the mails can be read on the way.",
  ),
  signIn: signInSetting(),
  user: accountSetting("The account of that mailbox.", "documents@site.example"),
  password: passwordSetting("Its password.", "voters"),
});
