// Signs and checks what the QR codes of a photocopy carry: the ticket for a copier, and the key of a receipt.

import { timingSafeEqual } from "node:crypto";
import type { Core } from "#core.ts";
import type { BoxId, TerminalName, UserId } from "#domain/ids.ts";

type Signer = Pick<Core, "secrets">;

/** Which ledger rows of a visit make a receipt: the first `count`, of which those from `changeFrom` are change. */
export interface ReceiptRows {
  readonly user: UserId;
  readonly changeFrom: number;
  readonly count: number;
}

/** 96 bits, which keeps the code readable on a small screen. */
const signatureLength = 16;
/** A ticket changes this often, and serves for two more periods, since paying on a phone takes minutes. */
const ticketPeriodMs = 10 * 60_000;

const sign = ({ secrets }: Signer, kind: string, fields: readonly (string | number)[]): string =>
  [...fields, secrets.mac(`${kind} ${fields.join("~")}`).slice(0, signatureLength)].join("~");

function readSigned(signer: Signer, kind: string, text: string): readonly string[] {
  const fields = text.split("~").slice(0, -1);
  const [given, right] = [Buffer.from(text), Buffer.from(sign(signer, kind, fields))];
  return given.length === right.length && timingSafeEqual(given, right) ? fields : [];
}

const periodOf = ({ clock }: Pick<Core, "clock">): number => Math.floor(clock.now() / ticketPeriodMs);

export const createCopierTicket = (
  core: Signer & Pick<Core, "clock" | "box">,
  terminal: TerminalName,
): string => sign(core, "copier ticket", [terminal, periodOf(core), core.box]);

/** Returns the terminal and the box that showed a ticket, unless that was too long ago. */
export function readCopierTicket(
  core: Signer & Pick<Core, "clock">,
  ticket: string,
): { readonly terminal: TerminalName; readonly box: BoxId } | undefined {
  const [terminal, period, box] = readSigned(core, "copier ticket", ticket);
  return periodOf(core) - Number(period) <= 2
    ? { terminal: terminal as TerminalName, box: box as BoxId }
    : undefined;
}

export const createReceiptKey = (signer: Signer, { user, changeFrom, count }: ReceiptRows): string =>
  sign(signer, "visit receipt", [user, changeFrom, count]);

export function readReceiptKey(signer: Signer, key: string): ReceiptRows | undefined {
  const [user, changeFrom, count] = readSigned(signer, "visit receipt", key);
  return user === undefined
    ? undefined
    : { user: user as UserId, changeFrom: Number(changeFrom), count: Number(count) };
}

export const createVisitKey = (signer: Signer, user: UserId): string => sign(signer, "whole visit", [user]);

export const readVisitKey = (signer: Signer, key: string): UserId | undefined =>
  readSigned(signer, "whole visit", key)[0] as UserId | undefined;
