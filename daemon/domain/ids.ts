// Types of names and ids. Random ids are UUIDv7 from `daemon/runtime/random.ts`. Derived ids are built by
// joining the ids of what they refer to, such as `order.<order id>`. That makes retries idempotent, keeps
// dumps readable and needs no hashing.

declare const idBrand: unique symbol;
type Id<Name extends string> = string & { readonly [idBrand]: Name };

/** The id of a box, a UUIDv7. */
export type BoxId = Id<"box">;
export type UserId = Id<"user">;
export type JobId = Id<"job">;
/** A command's idempotency key: commands with the same id take effect only once. */
export type CommandId = Id<"command">;

/** A unique name chosen by the operator; see {@link isName}. */
export type QueueName = Id<"queue">;
export type PrinterName = Id<"printer">;
export type TerminalName = Id<"terminal">;
export type PriceName = Id<"price">;
export type CopierName = Id<"copier">;
/** Name of a scanner. If the machine is also a copier, it is the copier's name. */
export type ScannerName = Id<"scanner">;
/** A scan's id, a UUIDv7. */
export type ScanId = Id<"scan">;
/** Name of a till at the cash desk. */
export type TillName = Id<"till">;
/** Name of a directory or list from which users are imported. */
export type SourceName = Id<"source">;
/** Name of an identity provider. */
export type ProviderName = Id<"provider">;
/** Name of a contract with a payment provider. */
export type ContractName = Id<"contract">;
/** Id of an online payment. Only letters and digits, so that every provider accepts it as an order number. */
export type PaymentId = Id<"payment">;

/** Id of a print-room order. */
export type OrderId = Id<"order">;

/** `user.<UserId>`, `budget.<kind>.<name>`, or a contra account such as `revenue`, `cash`, `adjustment`. */
export type AccountId = Id<"account">;
export type ReservationId = Id<"reservation">;
export type RowId = Id<"row">;

/** Extracts the creation time from a UUIDv7, in ms since 1970. Returns 0 for any other id. */
export const uuidTimeOf = (id: string): number =>
  /^[0-9a-f]{8}-[0-9a-f]{4}-7/.test(id) ? Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16) : 0;

/**
 * Pattern for the names of queues, printers, terminals and price profiles. These names appear in URIs, files
 * and commands, so they are limited to letters, digits, dots, dashes and underscores.
 */
export const namePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;
/** Says whether a text may be the name of a queue, a printer, a terminal or a price profile. */
export const isName = (text: string): boolean => namePattern.test(text);

/** Stands for the user in a ledger row that concerns no user, such as an allocation to a budget. */
export const nobody = "" as UserId;

/** Id of the account that holds a user's credit. */
export const userAccount = (user: UserId): AccountId => `user.${user}` as AccountId;

export const isUserAccount = (account: AccountId): boolean => account.startsWith("user.");

/** Owner of a user's account. Meaningless for any other account. */
export const ownerOf = (account: AccountId): UserId => account.slice("user.".length) as UserId;

/** The account that charges are paid into. The accounts of other movements are named in `movement.ts`. */
export const revenueAccount = "revenue" as AccountId;
/** Contra account for the accountant, who provides the tills' float and receives their takings. */
export const accountantAccount = "accountant" as AccountId;
/** Contra account for surpluses and shortfalls found when a till is counted. */
export const tillDifferencesAccount = "till-differences" as AccountId;

/**
 * The account for amounts that a box recorded while cut off from the cluster and that cannot be charged to
 * anyone. An administrator must review them.
 */
export const suspenseAccount = "suspense" as AccountId;

/**
 * Derives a reservation's id from job, box, epoch and attempt, so that retrying an attempt yields the same
 * reservation.
 */
export const reservationId = (job: JobId, box: BoxId, epoch: number, attempt: number): ReservationId =>
  `${job}.${box}.${epoch}.${attempt}` as ReservationId;

/** Reservation id for a copier's pages, under which their charge is found and refunded. */
export const copyReservationId = (job: JobId): ReservationId => `copy.${job}` as ReservationId;

/**
 * Stands in for a reservation id when refunding a job that never had a reservation, such as a print-room
 * order finished by hand or a print imported from a log.
 */
export const unreservedChargeId = (job: JobId): ReservationId => `job.${job}` as ReservationId;

/** Extracts the job's id from a charge's id, which may begin with `copy.` or `job.`. */
export const jobOfCharge = (id: ReservationId): JobId =>
  id.replace(/^(copy|job)\./, "").split(".")[0] as JobId;

/** Command id of the charge that completes a print-room order. It is fixed, so that happens only once. */
export const orderChargeCommandId = (order: OrderId): CommandId => `order.${order}` as CommandId;

/**
 * Builds the id of a credit reservation that a box makes on its own while cut off from the cluster. The
 * sequence number from the box's offline journal is appended. The box may have already requested the same
 * reservation from the cluster without getting an answer, and the two ids must differ.
 */
export const journalledReservationId = (id: ReservationId, sequence: number): ReservationId =>
  `${id}.${sequence}` as ReservationId;

/** Command id for refunding a charge. It is fixed, so the charge is refunded only once across all boxes. */
export const refundCommandId = (reservation: ReservationId): CommandId =>
  `refund.${reservation}` as CommandId;

/**
 * Command id for crediting an online payment. It is fixed, so the payment is credited only once across all
 * boxes.
 */
export const paymentCreditCommandId = (payment: PaymentId): CommandId => `payment.${payment}` as CommandId;

/**
 * The prefix of all of a payment's reversal ids. Passing it to the ledger as a command id returns the rows of
 * all those reversals.
 */
export const reversalIdPrefix = (payment: PaymentId): CommandId => `reversal.${payment}.` as CommandId;

/**
 * Command id for the reversal that brings a payment's reversed amount to `total`. That amount can fall and
 * later reach the same value again. `round` counts how often it has fallen, which keeps the ids unique.
 */
export const reversalCommandId = (payment: PaymentId, total: number, round = 0): CommandId =>
  `${reversalIdPrefix(payment)}${total}${round > 0 ? `.${round}` : ""}` as CommandId;

/**
 * Whether an id is the common prefix of the command ids that reverse one payment (see
 * {@link reversalIdPrefix}).
 */
export const isReversalIdPrefix = (actionId: string): boolean => /^reversal\.\w+\.$/.test(actionId);

/** Extracts a payment's start time from its id, in ms since 1970. Returns 0 if the id has another format. */
export const paymentTime = (id: string): number =>
  /^QN[\dA-F]{26}$/.test(id) ? Number.parseInt(id.slice(2, 14), 16) : 0;

/** Returns the id prefix of payments started at a given time. Ids of earlier payments sort before it. */
export const paymentPrefixAt = (at: number): string =>
  `QN${Math.max(0, Math.floor(at)).toString(16).padStart(12, "0").toUpperCase()}`;

/** Builds a payment id from a UUIDv7, shortened because PayFiP accepts only 6 to 30 letters and digits. */
export const paymentId = (uuid: string): PaymentId =>
  `QN${uuid.replaceAll("-", "").slice(0, 26).toUpperCase()}` as PaymentId;

/** Command id for taking back a payment. It is fixed, so that happens only once. */
export const takeBackCommandId = (payment: RowId): CommandId => `back.${payment}` as CommandId;

/** The id under which a till payment that went to the wrong person is booked for the right one. */
export const movedPaymentId = (payment: RowId): CommandId => `moved.${payment}` as CommandId;

/** Returns the payment that a row books again for the right person, if it is such a row. */
export const movedFrom = (row: RowId): RowId | undefined =>
  /^moved\.(.+)\/\d+$/.exec(row)?.[1] as RowId | undefined;

/** Returns the row with which a payment's money came in, however often it was moved since. */
export function firstPaymentOf(row: RowId): RowId {
  const earlier = movedFrom(row);
  return earlier ? firstPaymentOf(earlier) : row;
}

/** Command id for correcting a row's VAT. It is fixed, so that happens only once. */
export const vatCorrectionCommandId = (row: RowId): CommandId => `correction.${row}` as CommandId;

/** Command id for the entries that take what a row left with its payer. It is fixed, so they are booked once. */
export const creditCorrectionCommandId = (row: RowId): CommandId => `credit-correction.${row}` as CommandId;

/** Command id for the entry that explains a row's receipt number. It is fixed, so there is only one. */
export const receiptCorrectionCommandId = (row: RowId): CommandId => `receipt-correction.${row}` as CommandId;

/** Id for an administrator's approval of a job's unverified charge. */
export const chargeApprovalId = (job: JobId): string => `approval.${job}`;

/**
 * Builds a ledger row's id from the id of the action that wrote it and its index among that action's rows.
 */
export const rowId = (actionId: string, index: number): RowId => `${actionId}/${index}` as RowId;

/** The id of the command that undoes the booking of the command `id`. */
export const undoIdOf = (id: string): CommandId => `${id}.back` as CommandId;

/** The id of the command of an API request, from its caller's name and its idempotency key. */
export const requestCommandId = (caller: string, key: string): CommandId =>
  `http.${caller}.${key}` as CommandId;

/**
 * The id under which the ledger records that a command was executed, if it wrote no row under its own id. The
 * ledger holds only a hash of the command's id.
 */
export const executedCommandId = (id: CommandId): CommandId => `executed.${id}` as CommandId;
