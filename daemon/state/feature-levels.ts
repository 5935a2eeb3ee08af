// Feature levels for rolling upgrades: each command has a level, and is not used until every box supports
// that level.
import type { Meta } from "./keys.ts";

/**
 * Feature level of this code. A release that adds a command, or a field that other boxes must maintain,
 * raises it by one and gives the new command's entry that level. Later code must still understand the
 * decisions and journal entries of every released level.
 */
export const ownFeatureLevel = 3;

/** From this level, ledger rows carry a salt for hashing their personal data. */
export const saltedRowsFrom = 2;
/**
 * From this level, copiers store trial results for colour, scans and A3, and their scan counter can be
 * ignored.
 */
export const fullCopierTrialFrom = 3;
/** From this level, job rows carry the fields that reports aggregate. */
export const reportFieldsFrom = 2;
/** From this level, users have profile fields beyond name, department, groups and mail address. */
export const userProfilesFrom = 2;
/** From this level, users can choose to get messages by mail. */
export const mailMessagesFrom = 2;
/**
 * From this level, print attempts that produced no paper get a ledger row, and owners get a message when
 * another user deletes their document.
 */
export const attemptRowsFrom = 2;

/**
 * From this level, document titles are encrypted in the state and in journals
 * (`daemon/boxes/title-encryption.ts`).
 */
export const sealedTitlesFrom = 2;

/** From this level, a join token can be tied to a box named in a list. */
export const invitedBoxesFrom = 2;

/**
 * From this level, queues that print without a card may have several printers. Older boxes would send every
 * job to the first.
 */
export const poolsFrom = 3;
/**
 * From this level, printers may have an accounting code. Older boxes would send jobs without it, and such
 * printers delete those jobs.
 */
export const accountingCodesFrom = 3;

/**
 * From this level, tickets name trays, paper types, bins and exact finishes; queues have defaults; finishes
 * and paper types have prices.
 */
export const printOptionsFrom = 3;

/** From this level, job rows record paper that the printer's lifetime counter shows but no user pays for. */
export const freePaperFrom = 3;

/**
 * From this level, queues can be raw or tied to a printer driver, and jobs that print more pages than were
 * reserved are recorded.
 */
export const originalsFrom = 3;

/**
 * From this level, imported vouchers have their own expiry dates. Older boxes would redeem them until their
 * batch expires.
 */
export const voucherEndsFrom = 3;

/** From this level, the VAT rule keeps its history, and credit records the rates at which it was paid in. */
export const taxedCreditFrom = 3;

/**
 * From this level, accounts record granted credit that corrections removed, and debts that were written off.
 */
export const debtsFrom = 3;
/** From this level, accounts record the days for which they received a regular grant. */
export const grantRecordsFrom = 3;

/** From this level, quota owners have usage records, and accepted print-room orders reserve pages. */
export const quotaUsageFrom = 3;
/** From this level, refunds state a number of pages, and free jobs and print-room orders can be refunded. */
export const pageRefundsFrom = 3;
/**
 * From this level, boxes reserve receipt numbers, and a voter refuses a request once later numbers have been
 * issued.
 */
export const reservedReceiptsFrom = 3;
/** From this level, opening a till records the cash that the accountant added. */
export const floatsFrom = 3;

/** From this level, a payment provider's reversal of a payment can be undone, wholly or in part. */
export const reinstatementsFrom = 3;

/** Returns the feature level that every box supports. Fields of a higher level must not be written yet. */
export const featureLevelOf = (meta: Pick<Meta, "level"> | undefined): number => meta?.level ?? 1;
