// Feature levels: each command has one, and is neither requested nor written before every box knows it.
import type { Meta } from "./keys.ts";

/**
 * Feature level of this code. A release that adds a kind of command, or a field that others must maintain, raises it by one and gives
 * the new command's entry that level. Later code still understands what a released level decided, and each journal entry of its boxes.
 */
export const ownLevel = 3;

/** Rows of the ledger have a salt for the hashes of their personal words. */
export const saltedFrom = 2;
/** Copiers keep trials of colour, scans and A3, and may have their scan counter ignored. */
export const fullCopierTrialFrom = 3;
/** Rows of jobs hold the facts that reports sum up. */
export const reportedFrom = 2;
/** Users have more fields than a name, a department, groups and a mail address. */
export const profiledFrom = 2;
/** People choose messages by mail. */
export const mailedFrom = 2;
/** Rows of attempts that brought no paper, and messages about documents deleted by another user than their owner. */
export const attemptsSince = 2;

/** Titles of documents are sealed in the state and in journals (`daemon/boxes/open-titles.ts`). */
export const sealedFrom = 2;

/** Join tokens may be of a box that a list names. */
export const invitedFrom = 2;

/** Queues that print without a card may have several printers. Earlier boxes would send every job to the first. */
export const poolsFrom = 3;
/** Printers may have an accounting code. Earlier boxes would send jobs without it, which such printers delete. */
export const accountingCodesFrom = 3;

/** Tickets name trays, paper types, bins and exact finishes; queues have defaults; finishes and paper types have prices. */
export const printOptionsFrom = 3;

/** Rows of jobs tell of paper that a life counter shows and no user pays. */
export const freePaperFrom = 3;

/** Queues are raw or tied to a driver, and overruns are recorded. */
export const originalsFrom = 3;

/** Imported vouchers have ends of their own. Earlier boxes would redeem them until their batch ends. */
export const voucherEndsFrom = 3;

/** The rule of VAT keeps its history, and credit the rates at which it was paid in. */
export const taxedCreditFrom = 3;

/** Accounts remember the grants that corrections took, and debts that were written off. */
export const debtsFrom = 3;
/** Accounts record the days for which they had a regular grant. */
export const grantRecordsFrom = 3;

/** Owners of quotas have usage records, and accepted orders of the print room set pages aside. */
export const quotaUsageFrom = 3;
/** Refunds name pages, and may be of jobs that cost nothing and of orders. */
export const pageRefundsFrom = 3;
/** Boxes reserve the numbers of receipts, and a voter refuses a request whose number was passed. */
export const reservedReceiptsFrom = 3;
/** The opening of a till names the cash that the accountant added. */
export const floatsFrom = 3;

/** The total that a provider took back of a payment can go down again. */
export const reinstatementsFrom = 3;

/** Feature level that every box has: a field of a later level is written only from it on. */
export const levelOf = (meta: Pick<Meta, "level"> | undefined): number => meta?.level ?? 1;
