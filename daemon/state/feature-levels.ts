// Feature levels for rolling upgrades. A command or a field is not used until every box supports its level.
// The comment of each `…From` constant says what holds from that level on.
import { keys, type Meta } from "./storage/keys.ts";

/**
 * The feature level that this code supports. A software release raises it by one if it adds a command, or a
 * field that other boxes must maintain. A new command is given that level in its command table. Later code
 * must still understand the decisions and journal entries of every released level.
 */
export const ownFeatureLevel = 6;

/** The only release beside which this one works. */
export const previousRelease = { version: "0.5.0", level: 5 } as const;

/** Says whether data has yet to be raised to the previous release's level, before anything is decided on it. */
export const isOlderData = (meta: Pick<Meta, "level"> | undefined): boolean =>
  featureLevelOf(meta) < previousRelease.level;

/**
 * The one switch. Whatever this release adds to the shared data, and a box of the previous release would not
 * understand or maintain, is written only once this is true. The next release deletes every use.
 */
export const isEveryBoxUpdated = (state: { get(key: typeof keys.meta): Meta | undefined }): boolean =>
  featureLevelOf(state.get(keys.meta)) >= ownFeatureLevel;

/** Passwords are encrypted in a box's settings file and in webhooks' addresses. */
export const encryptedSettingsFrom = 3;

/** The site's and the boxes' settings stand in the state. */
export const sharedSettingsFrom = 4;

/** Observers get only the secrets that are listed for them. An older voter would not find those of records. */
export const listedSecretsFrom = 5;

/** The settings of this level can be set. An older box would not start with one of them in its file. */
export const furtherSettingsFrom = 5;

/** Ledger rows carry a salt for hashing their personal data. */
export const saltedRowsFrom = 2;
/**
 * The stored results of a copier's setup test include colour, scans and A3. A copier's scan counter can also
 * be set to be ignored.
 */
export const fullCopierTrialFrom = 3;
/** The ledger rows of jobs carry the fields that reports aggregate. */
export const reportFieldsFrom = 2;
/** Users have profile fields beyond name, department, groups and mail address. */
export const userProfilesFrom = 2;
/** Users can choose to get messages by mail. */
export const mailMessagesFrom = 2;
/**
 * Print attempts that produced no paper get a ledger row, and owners get a message when another user deletes
 * their document.
 */
export const attemptRowsFrom = 2;

/** Document titles are encrypted in the state and in journals (`daemon/boxes/keys/title-encryption.ts`). */
export const encryptedTitlesFrom = 2;

/** A token for joining the cluster can be tied to one box named in a list. */
export const invitedBoxesFrom = 2;

/** An invited box joins the site that its token names. An older voter would ignore that. */
export const invitedSitesFrom = 5;

/** The precautions of a cluster can be declined. An older voter would forget that. */
export const precautionsFrom = 5;

/** A box reports where its disk's key is, and a removal records what a stolen box held. */
export const theftsFrom = 5;

/**
 * A queue that prints without a card tap is allowed to have several printers. Older boxes would send every
 * job to the first printer.
 */
export const poolsFrom = 3;
/**
 * A job's print options can name trays, paper types, output bins and exact finishes. Queues can also have
 * default options, and finishes and paper types can have prices.
 */
export const printOptionsFrom = 3;

/** The ledger rows of jobs record paper that the printer's lifetime counter shows but no user pays for. */
export const freePaperFrom = 3;

/**
 * Queues can be raw or tied to a printer driver, and jobs that print more pages than were reserved are
 * recorded.
 */
export const originalsFrom = 3;

/** A queue keeps the commands of its driver. Older boxes would not enforce grey by them. */
export const driverCommandsFrom = 4;

/** Imported vouchers have their own expiry dates. Older boxes would redeem them until their batch expires. */
export const voucherEndsFrom = 3;

/** The VAT rule keeps its history, and credit records the rates at which it was paid in. */
export const taxedCreditFrom = 3;

/** The state also records how each debt stands with VAT. */
export const taxedDebtsFrom = 4;

/**
 * An account records how much granted credit was removed by balance corrections, and how much debt was
 * written off.
 */
export const debtsFrom = 3;
/** Accounts record the days for which they received recurring free credit. */
export const grantRecordsFrom = 3;
/** A closed account records its free credit, and gets it back on reopening. An older box would not give it back. */
export const suspendedGrantsFrom = 5;

/** Quota owners have usage records, and accepted print-room orders reserve pages. */
export const quotaUsageFrom = 3;
/** A quota can offer its pages. Older boxes would charge for them. */
export const offeredPagesFrom = 3;
/** Refunds state a number of pages, and free jobs and print-room orders can be refunded. */
export const pageRefundsFrom = 3;
/**
 * A till's box reserves a receipt number before it sends a request to the cluster. A voter refuses that
 * request if later receipt numbers have already been issued.
 */
export const reservedReceiptsFrom = 3;
/** Opening a till records the cash that the accountant added. */
export const floatsFrom = 3;
/** A count records the change that was put into a machine. An older box would book it as a surplus. */
export const refillsFrom = 5;
/** Coins that a hopper did not give count against the change. An older box would find such a closing wrong. */
export const undispensedFrom = 5;

/** A payment provider's reversal of a payment can be undone, wholly or in part. */
export const reinstatementsFrom = 3;

/**
 * A directory can have further servers and a client certificate, its logins can hold spaces, and scans can go
 * to people's own home folders. Older boxes could not use such settings or logins.
 */
export const widerDirectoriesFrom = 3;

/** Groups can be in groups and can name a department. Older boxes would ignore both. */
export const nestedGroupsFrom = 3;

/** A group can be marked as pupils or staff. Older boxes would treat somebody who is both as a pupil too. */
export const audiencesFrom = 5;

/** A right can be `never`. Older boxes would take it for a right that is not set. */
export const neverRightsFrom = 3;

/** A list says whether its balances were taken, offered or carried over. */
export const creditOriginsFrom = 3;

/** A part of a payment from a list can be taken back. An older voter would refuse it. */
export const partialReversalsFrom = 5;

/** Audit rows hold the values before and after a change. */
export const auditChangesFrom = 3;

/** Audit rows hold every field that an operator edits. Older boxes would not erase the typed texts among them. */
export const everyFieldAuditedFrom = 5;

/** A job's sender keeps its steps, and a claim teaches a name. Older boxes would not erase that name. */
export const senderStepsFrom = 4;

/** A personal address records when its first job came. */
export const addressUseFrom = 5;

/** Under a name that the boxes share, a queue has one UUID. Older boxes would each answer with their own. */
export const sharedUuidsFrom = 5;

/** A place can say which networks carry their users' own logins. Older boxes would believe every name. */
export const loginNetworksFrom = 5;

/** The notice to a job's owner names who else printed it. An older box cannot show that notice. */
export const releaserNamesFrom = 5;

/** A job's owner can say that it is not theirs. */
export const disowningFrom = 5;

/** A job's sender records whom its address does and does not stand for. */
export const senderAddressFrom = 3;

/**
 * The record of failed attempts names its subject, and tells apart the unknown cards and logins that were tried.
 */
export const markedTriesFrom = 3;

/**
 * Keys record their makers, users record who set their password or role, and new administrators wait for
 * approval.
 */
export const accountControlFrom = 3;

/** Budgets and the establishment can pay, and a job can name who does. */
export const budgetsFrom = 3;

/** Every box recalls lent credit when a booking of copies asks for that. */
export const copyRecallsFrom = 3;

/** Sessions at copiers reserve money, and a cut-off box charges copies in its journal. */
export const copierSlicesFrom = 4;

/** Periods and hours follow the place's calendar and its sites' time zones. Older boxes would count other days. */
export const placeTimeFrom = 4;

/** Every paper size can have a price, and large formats one by area or length. Older boxes would ignore them. */
export const largeFormatPricesFrom = 4;

/** A price profile can have a price for each size, colour and side. Older boxes would charge by its factors. */
export const tariffsFrom = 5;

/** A budget can limit each member to a share. Older boxes would ignore it. */
export const budgetSharesFrom = 4;

/** A budget can be kept for some groups of its unit. Older boxes would let everybody of the unit spend it. */
export const budgetGroupsFrom = 5;

/** The members of an activity's budget are its own members. Older boxes would charge it every page of theirs. */
export const optionalActivitiesFrom = 5;

/** An operator can change a login. An older voter would not check that it is free. */
export const loginChangesFrom = 5;

/**
 * Users record when they had each login, when they came back and which source they left, and an erasure covers a
 * login that went to somebody else. An older box would not keep these up to date.
 */
export const loginSpansFrom = 5;

/** Every box can be asked to make a document that it keeps wait again. */
export const reprintsFrom = 5;

/** Print rules change the price of copies. Older boxes would show another. */
export const ruledCopyPricesFrom = 4;

/**
 * A run of copies is booked and priced as a whole, and reserves in quotas. A site can pay for what follows a lock,
 * and the lock of colour can be tested.
 */
export const copyRunsFrom = 5;

/** A stopped print of an order is charged at once. Older boxes would charge it again. */
export const orderPartsFrom = 4;

/** A stopped order keeps its rest. Older boxes would leave the order with the job that ended. */
export const orderRestsFrom = 5;

/** People are notified of a card that was added in their name. An older box has no sentence for it. */
export const cardNewsFrom = 4;

/** A new card can end its owner's other cards in the same command. An older voter would leave them valid. */
export const cardReplacementsFrom = 5;

/** A document can be refused as a dynamic form, a portfolio or protected. An older box has no sentence for it. */
export const placeholderProblemsFrom = 4;

/** A document can be held because the box ran out of memory. An older box has no sentence for it. */
export const memoryProblemFrom = 4;

/** A converted document prints from the PDF that was priced. An older box would hand over the original. */
export const keptPdfsFrom = 5;

/** A document that is too large keeps the limit that it exceeds. An older box would not retry a slow one. */
export const documentLimitsFrom = 5;

/** A scan can end as mailed without an answer. An older box has no sentence for it. */
export const unconfirmedScanMailsFrom = 4;

/** Every box that counts a copier can be notified of a scan at another box's terminal. */
export const scanNoticesFrom = 3;

/**
 * Users record their former logins, names and addresses, and a job's extra fields can be erased from the
 * ledger.
 */
export const widerErasureFrom = 3;

/** Texts deep inside a ledger row can be erased, or hidden in older rows. Older boxes would compute other hashes. */
export const innerTextErasureFrom = 4;

/**
 * Users have the keys by which a list without logins finds them again, and a synchronised list has settings
 * for how it is read.
 */
export const listKeysFrom = 3;

/** People can come from Microsoft, Google and SCIM, and sources can give aliases. */
export const cloudSourcesFrom = 3;

/**
 * Boxes have a SAML key, sessions keep what a sign-out at their provider needs, and sign-in services can read
 * metadata from an address, refuse other domains, and supply groups.
 */
export const federationsFrom = 3;

/** Users can get slips and links. */
export const slipsFrom = 3;

/** A slip's code for printers outlasts its first password. Older boxes would refuse it after 30 days. */
export const lastingSlipCodesFrom = 5;

/** A slip that expired by this time took its code with it. Such a code stays stored, and must not come back. */
export const slipCodeCutoffOf = (meta: Meta | undefined, now: number): number =>
  featureLevelOf(meta) < lastingSlipCodesFrom ? now : (meta?.lastingCodesSince ?? 0);

/** Scans can be made searchable, and go to clouds and to other addresses. */
export const searchableScansFrom = 3;

/** A stopped print leaves its rest. Older boxes would not find its document. */
export const restsFrom = 3;

/** People are told of a print that stopped without a count. An older box would say that no page came out. */
export const uncountedNewsFrom = 5;

/** The establishment describes the place, and may have no name. Older boxes would ignore the description. */
export const placeDescriptionFrom = 4;

/** A place has a region and a usual paper, and can charge nothing. Older boxes would go on charging. */
export const placeUsageFrom = 5;

/** A quota of the group `*` holds for everybody who has no other. An older box would ignore it. */
export const everybodyQuotaFrom = 5;

/** The state has the time of the last backup. An incident can end unsolved; older boxes would mail "Solved". */
export const sharedFindingsFrom = 4;

/** An administrator can get back in with a recovery code. */
export const recoveryCodesFrom = 4;

/** An etcd member also has the URL of its tunnel. Older voters would give a new voter only one of the URLs. */
export const etcdTunnelsFrom = 4;

/** A printer's record identifies its device. Older boxes would keep that when the address changes. */
export const deviceIdentitiesFrom = 4;

/** Sources and sign-in services give what Windows calls a person. */
export const windowsNamesFrom = 4;

/** A person can have another language than French or English. An older box would write to them in French. */
export const furtherLanguagesFrom = 4;

/** The role of the head of the establishment. An older box could not list a person who has it. */
export const directorsFrom = 4;

/** Users can add passkeys. */
export const passkeysFrom = 3;

/**
 * From this feature level on, leases have pools and minimums, invoices have kinds, and a period can have several.
 * Older boxes would take a credit note for an invoice.
 */
export const leaseAccountsFrom = 4;

/** What grows with the site is stored in tables (`daemon/state/storage/tables.ts`). */
export const tablesFrom = 3;

/** Returns the level of the data. An empty store begins at this release's, and the first release wrote none. */
export const featureLevelOf = (meta: Pick<Meta, "level"> | undefined): number =>
  meta ? (meta.level ?? 1) : ownFeatureLevel;

export const hasLevel = (state: { get(key: typeof keys.meta): Meta | undefined }, level: number): boolean =>
  featureLevelOf(state.get(keys.meta)) >= level;

/**
 * A job keeps the question for which it waits, and can print at a printer outside its queue that a rule suggests. An
 * older box would not wait for the answer, and has no sentence for the new questions.
 */
export const questionsFrom = 5;

/** The print room prints an order at any printer. An older box would keep to the job's queue. */
export const orderPrintersFrom = 5;

/** An order says what it has lost with a box. */
export const orderLossesFrom = 5;

/** The facts of an office document say where its layout differs from its author's. */
export const reflowFrom = 5;

/** Changes of size are part of what a release agrees to. An older box has no words for them. */
export const sizeChangesFrom = 4;

/** Slides and pictures are fitted without a question. An older box would refuse a release that was not asked. */
export const fittedSlidesFrom = 5;

/**
 * A box's record says that it was declared dead and when it returned, and a token readmits a box that was
 * removed.
 */
export const boxReturnsFrom = 3;

/**
 * Vouchers, mailed reports, tills, prices, groups and activities can belong to sites or departments. An older box
 * would ignore that.
 */
export const localRecordsFrom = 4;
/** A printer's address can state `color=yes`, and a USB printer's `color=no`. An older box would not open it. */
export const statedColorFrom = 4;
/** An observer's payment devices give change. An older voter would refuse it. */
export const observerChangeFrom = 4;

/**
 * Change is given under a code of digits, is taken at terminals and desks, and goes back to a payment's card. An older
 * box would show another code, and would pay out without spending the voucher.
 */
export const spendableChangeFrom = 5;

/** A visitor's prices are whole coins. An older box would settle at another price than was reserved. */
export const wholeCoinsFrom = 5;

/** Any box passes a phone's ticket on to the box of the copier. An older box would refuse it. */
export const copierTicketsFrom = 5;

/** A visit records its site. Older boxes would leave that on the account of a visitor who buys a card. */
export const visitSitesFrom = 5;

/** Visits can last longer than an hour, and be more. An older box could not show their longer codes. */
export const longVisitsFrom = 4;

/** The rules remember whom a leaver's login meant. An older box would keep that after the rule has changed. */
export const namingTimesFrom = 5;

/** Copies that were nobody's can be charged to a person. An older box would not find that charge. */
export const ownerlessChargesFrom = 5;

/** A single failed attempt can be taken back. An older box would forgive all the attempts of its count. */
export const singleForgivenTryFrom = 5;

/** A print whose job has ended otherwise becomes a job of its own. An older box would not accept its id. */
export const secondPrintsFrom = 5;

/** The decision of a refund request says how many pages were in colour. An older box would guess. */
export const requestColorFrom = 5;

/** A job can be reserved ahead of its turn. An older box would take it for one that is printing. */
export const reservedAheadFrom = 5;
