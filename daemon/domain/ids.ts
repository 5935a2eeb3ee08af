// Names and ids. Random ids are UUIDv7, made by `daemon/runtime/random.ts`. Derived ids join the parts that identify their subject: a retry
// finds the same thing, a dump stays readable, and pure code needs no hash function.

declare const idBrand: unique symbol;
type Id<Name extends string> = string & { readonly [idBrand]: Name };

/** UUIDv7. */
export type BoxId = Id<"box">;
export type UserId = Id<"user">;
export type JobId = Id<"job">;
/** The identity of one command: the same id is the same act, however often it is sent. */
export type CommandId = Id<"command">;

/** Name given by the operator, unique: see {@link isName}. */
export type QueueName = Id<"queue">;
export type PrinterName = Id<"printer">;
export type TerminalName = Id<"terminal">;
export type PriceName = Id<"price">;
export type CopierName = Id<"copier">;
/** Scanner: that of a copier, where the same machine copies. */
export type ScannerName = Id<"scanner">;
/** UUIDv7. */
export type ScanId = Id<"scan">;
/** Till of the cash desk. */
export type TillName = Id<"till">;
/** Directory or list that people come from. */
export type SourceName = Id<"source">;
/** Service where people sign in. */
export type ProviderName = Id<"provider">;
/** Contract with a provider of payments. */
export type ContractName = Id<"contract">;
/** Payment on the web: letters and digits that every provider takes for an order's number. */
export type PaymentId = Id<"payment">;

/** Order of the print room. */
export type OrderId = Id<"order">;

/** `user.<UserId>`, or a contra account such as `revenue`, `cash`, `adjustment`. */
export type AccountId = Id<"account">;
export type ReservationId = Id<"reservation">;
export type RowId = Id<"row">;

/** Time at which a UUIDv7 was made, ms since 1970; 0 for an id that is none. */
export const madeAt = (id: string): number =>
  /^[0-9a-f]{8}-[0-9a-f]{4}-7/.test(id) ? Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16) : 0;

/**
 * Names of queues, printers, terminals and price profiles: they appear in URIs, files and commands, so letters, digits, dot, dash,
 * underscore.
 */
export const namePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;
/** Says whether a text may be the name of a queue, a printer, a terminal or a price profile. */
export const isName = (text: string): boolean => namePattern.test(text);

/** Id of the account that holds a user's credit. */
export const userAccount = (user: UserId): AccountId => `user.${user}` as AccountId;

/** Owner of a user's account. Meaningless for a contra account. */
export const ownerOf = (account: AccountId): UserId => account.slice("user.".length) as UserId;

/** Account of what was charged. Those of the other movements are named in `movement.ts`. */
export const revenue = "revenue" as AccountId;
/** Accountant, who gives tills their float and gets what they took. */
export const accountant = "accountant" as AccountId;
/** Money that was too much or missing when a till was counted. */
export const tillDifferences = "till-differences" as AccountId;

/** Account for amounts of a box that was cut off which cannot be charged to anyone: an administrator has to look. */
export const suspense = "suspense" as AccountId;

/** One reservation per job, box, epoch of that box and attempt: a second try of the same attempt is the same reservation. */
export const reservationId = (job: JobId, box: BoxId, epoch: number, attempt: number): ReservationId =>
  `${job}.${box}.${epoch}.${attempt}` as ReservationId;

/** Id of the reservation for pages of a copier, by which their charge is found and refunded. */
export const copyingOf = (job: JobId): ReservationId => `copy.${job}` as ReservationId;

/** Id by which a job without a release is refunded: an order that was finished by hand, a print of a log. */
export const unreservedChargeOf = (job: JobId): ReservationId => `job.${job}` as ReservationId;

/** Extracts the job's id from a charge's id, which may begin with `copy.` or `job.`. */
export const jobOfCharge = (id: ReservationId): JobId =>
  id.replace(/^(copy|job)\./, "").split(".")[0] as JobId;

/** The only id under which an order of the print room is charged. */
export const chargingOf = (order: OrderId): CommandId => `order.${order}` as CommandId;

/** Reservation made while cut off: the number of its journal entry tells it from one that was requested and never answered. */
export const journalledReservation = (id: ReservationId, sequence: number): ReservationId =>
  `${id}.${sequence}` as ReservationId;

/** The only id under which a charge is refunded: once, for ever, at any box. */
export const refundOf = (reservation: ReservationId): CommandId => `refund.${reservation}` as CommandId;

/** The only id under which a payment on the web is credited: once, for ever, at any box. */
export const creditOf = (payment: PaymentId): CommandId => `payment.${payment}` as CommandId;

/** Stands for all reversals of a payment when the ledger is asked for an act's rows: their ids begin with it. */
export const reversalsOf = (payment: PaymentId): CommandId => `reversal.${payment}.` as CommandId;

/** Id under which a provider took back `total` of a payment in all. `round`: how often that total has gone down. */
export const reversalOf = (payment: PaymentId, total: number, round = 0): CommandId =>
  `${reversalsOf(payment)}${total}${round > 0 ? `.${round}` : ""}` as CommandId;

/** Says whether an id is one that {@link reversalsOf} makes. */
export const isAllReversals = (act: string): boolean => /^reversal\.\w+\.$/.test(act);

/** Returns the time at which a payment began, ms since 1970; 0 for an id that holds none. */
export const paymentTime = (id: string): number =>
  /^QN[\dA-F]{26}$/.test(id) ? Number.parseInt(id.slice(2, 14), 16) : 0;

/** Returns the prefix of the ids of payments that began at a time. Earlier ones sort before it. */
export const paymentPrefixAt = (at: number): string =>
  `QN${Math.max(0, Math.floor(at)).toString(16).padStart(12, "0").toUpperCase()}`;

/** Makes the id of a payment from a UUIDv7: PayFiP takes 6 to 30 letters and digits. */
export const paymentId = (uuid: string): PaymentId =>
  `QN${uuid.replaceAll("-", "").slice(0, 26).toUpperCase()}` as PaymentId;

/** The only id under which a payment is taken back. */
export const takenBackOf = (payment: RowId): CommandId => `back.${payment}` as CommandId;

/** The only id under which the VAT of a row is corrected. */
export const correctionOf = (row: RowId): CommandId => `correction.${row}` as CommandId;

/** The only id under which the number of a row's receipt is explained. */
export const receiptCorrectionOf = (row: RowId): CommandId => `receipt-correction.${row}` as CommandId;

/** Id of the approval of a charge without proof. */
export const approvalOf = (job: JobId): string => `approval.${job}`;

/** A row is identified by the act that made it and its place among that act's rows. */
export const rowId = (act: string, index: number): RowId => `${act}/${index}` as RowId;
