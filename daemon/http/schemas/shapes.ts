// Shapes that several routes share. Lengths limit what one request may store; the state checks the rest.
import { z } from "zod";
import { defined } from "../../domain/defined.ts";
import {
  type JobId,
  namePattern,
  type PriceName,
  type PrinterName,
  type QueueName,
  type TerminalName,
} from "../../domain/ids.ts";
import { loginOf, longestLogin, longestName } from "../../domain/login.ts";
import { type Money, money } from "../../domain/money.ts";
import { note } from "../route.ts";
import { optionNames } from "../../domain/option-choices.ts";

/** Longer than any real name or reason, short enough for one line of a report. */
export const longestText = 200;

export const text = z.string().trim().min(1).max(longestText);

/** Passphrase of a file: long, since its holder may guess without a limit. */
export const passphrase = z.string().trim().min(12).max(256);
/** Text that no person types: a path, or a token with the addresses of all voters. */
export const longText = z.string().trim().min(1).max(4_000);

/** Whole ten-thousandths of the currency unit. Below a billion units, so that sums stay exact. */
export const amount = z
  .int()
  .min(-1e13)
  .max(1e13)
  .transform((value): Money => money(value))
  .meta(note("ten-thousandths of the currency unit", "dix-millièmes de l'unité monétaire"));

/** An amount in an answer. */
export const moneyOut = z
  .int()
  .meta(note("ten-thousandths of the currency unit", "dix-millièmes de l'unité monétaire"));

const name = z.string().regex(namePattern);
export const printerName = name.transform((value) => value as PrinterName);
export const queueName = name.transform((value) => value as QueueName);
export const priceName = name.transform((value) => value as PriceName);
/** Reader profile. */
export const profileName = name;
export const terminalName = name.transform((value) => value as TerminalName);

/** Student, staff, visitor. Lists of them are typed with commas, their shares with an equals sign. */
export const groupName = z
  .string()
  .trim()
  .min(1)
  .max(64)
  .regex(/^[^,=]+$/);
const mostGroups = 50;
export const groupNames = z.array(groupName).max(mostGroups);

const unitWord = text.exactOptional();
/** Filter for the people or jobs of one unit, by the word that people hold. */
export const byUnit = { site: unitWord, group: unitWord, department: unitWord, activity: unitWord };

/** A login as it is kept. */
export const login = z.string().overwrite(loginOf).min(1).max(longestLogin);

/** User meant by a person: a login, also with its domain, or a mail address. */
export const typedLogin = z.string().trim().min(1).max(longestName);

/** Empty: none. */
export const email = z.union([z.literal(""), z.email().max(254)]);

/** A job's UUID, or its number on this box, or on another: `12@north`. */
export const jobRef = z.union([
  z.uuid().transform((id) => ({ id: id.toLowerCase() as JobId })),
  z
    .string()
    .regex(/^[1-9]\d{0,9}(@[^@]{1,64})?$/)
    .transform((typed) => {
      const [digits, box] = typed.split("@", 2);
      return { number: Number(digits), ...defined({ box }) };
    }),
]);

/** Cleans numbers that people type and paste: without spaces of any kind and invisible signs, with plain dashes. */
const typedNumber = (text: string): string =>
  text
    .normalize("NFKC")
    .trim()
    .replaceAll(/[^\S\r\n]|\p{Cf}/gu, "") // two lines are two numbers
    .replaceAll(/\p{Pd}/gu, "-");

/** Rejects 4,56E+15: a spreadsheet shows a long number like that when its last digits are lost. */
export const unroundedNumber = /^(?!\d([.,]\d+)?E\+\d+$)/i;

/** Card number from a reader, or copied from the card; normalised by the box. */
export const cardNumber = z
  .string()
  .overwrite(typedNumber)
  .min(4)
  .max(64)
  .regex(unroundedNumber)
  .regex(/^[\x21-\x7e]+$/);

/** A card as its owner knows it; `endsAt`: of one that is lent. */
export const cardView = z.object({
  id: z.string(),
  ends: z.string().exactOptional(),
  addedAt: z.int().exactOptional(),
  endsAt: z.int().exactOptional(),
});

/** A code or a PIN. */
export const digits = z
  .string()
  .overwrite(typedNumber)
  .regex(/^\d{4,16}$/);

/** Secret of a locked job: room for any password, and a limit for those that are slow to try. */
export const jobSecret = z.string().min(1).max(256);

/** A number in a query string. */
export const count = (most: number) => z.coerce.number().int().min(1).max(most);

/** Seconds in which a deletion can be taken back. */
export const undoSeconds = z.coerce.number().int().min(0).max(60);

/** A yes in a query string. */
export const yes = z.union([z.boolean(), z.enum(["true", "false"]).transform((value) => value === "true")]);

/** Version of a record, raised by every change. A change that names an older one is refused; 0: the record must not exist yet. */
export const version = z.int().min(0);

/** ms since 1970. */
export const time = z.int();

/** Result of stopping a job that was being printed. */
export const stopped = z
  .object({
    done: z.literal(true),
    /** Printer of the job; the other fields are absent until that printer has reported what came out. */
    printer: z.string().exactOptional(),
    impressions: z.int().exactOptional(),
    charged: moneyOut.exactOptional(),
    refunded: moneyOut.exactOptional(),
    /** Nothing had come out: the job waits again. */
    held: z.boolean().exactOptional(),
    /** The job is deleted after the seconds that were asked for, and can be kept until then. */
    pending: z.literal(true).exactOptional(),
    /** The same in the reader's words. */
    sentence: z.string().exactOptional(),
  })
  .meta({ id: "Stopped" });
export type StoppedView = z.output<typeof stopped>;

export const done = z.object({ done: z.literal(true) });

export const optionName = z.enum(optionNames);
