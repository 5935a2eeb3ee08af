// The table of refusals: each code with the type of its facts. The facts fill the placeholders of its sentences, and
// are sent and stored with it, so they are strings and numbers, and never a secret.
import type { extraRefusals } from "./code-list.ts";
import type { AccountId, PrinterName, UserId } from "./ids.ts";
import type { Money } from "./money/money.ts";

/** Codes have IPP's names where those exist (RFC 8011, PWG 5100.x). Times are in ms since 1970. */
export interface RefusalFacts extends ExtraFacts {
  // The user is not allowed to do this.
  "account-authorization-failed": {
    // Each fact chooses a sentence. A string names the user, group or budget that is beyond the caller.
    above?: string;
    groups?: string;
    purses?: string;
    scans?: string;
    unlimited?: string;
    untrusted?: string;
    ownerOnly?: Flag;
    othersWaiting?: Flag;
    shared?: Flag;
    toOneself?: Flag;
    voucher?: Flag;
    wideRule?: Flag;
  };
  "account-closed": { balance?: Money };
  "account-info-needed": None; // the job has no owner yet
  // Not enough credit. With `ifBlack`, what is missing was counted for a print in black.
  "account-limit-reached": OrRecall<Shortfall & { spendable?: Money; ifBlack?: Flag }>;
  "account-suspended": { grounds?: string; on?: string }; // the operator's reason, and the last day
  "approval-needed": None; // a second administrator must approve
  "approval-then-repeat": None; // as `approval-needed`, but the request is sent again once it is approved
  // One change among several needs approval, and must be requested by itself.
  "approval-separate": {
    kind: "administrator" | "credit" | "unlimited";
    given: Money;
    user?: UserId;
    subject?: string;
  };
  "approval-own": { name?: string }; // administrators cannot approve their own actions
  "already-claimed": None; // the box already has an administrator
  "already-exists": Thing;
  "backup-not-made": Failure;
  "backup-under-way": None;
  "backup-unusable": Failure & { authority?: string; known?: string }; // it cannot be restored
  "bad-input": Partial<{ field: string; detail: string }> & DetailFacts; // `detail` says how `field` is invalid
  "box-cut-off": None; // this needs the other boxes, which are unreachable
  "box-quarantined": None; // the box's data does not match what its cluster has recorded
  "box-shut-out": None; // the cluster does not let this box back in, so it takes no money
  "ledger-damaged": None; // the box takes no money and gives no report until its ledger is repaired
  "ledger-no-room": None; // the box's disk is full, and nothing was booked
  "not-in-suspense": None; // the row never was on the suspense account, or has been cleared
  "payment-not-held": None; // the payment has been booked or dismissed already
  "box-needed": { name: string; names?: string }; // it is the only voter, is needed while `names` are silent, or handles this request
  "box-not-awaited": None; // the rejoining box belongs to another cluster
  "box-not-new": None; // joining would delete the box's data
  "box-observes": { names?: string }; // only a voting box of the cluster, one of `names`, may do this
  "box-expected": { name: string; day: number }; // upgrades cannot skip the box before `day`, because it reported recently
  "too-large-to-store": { parts?: "parts"; long?: "long" }; // a record, a key or the transaction is beyond what the store takes
  "box-outdated": None; // the box's software is too old for the features enabled in the cluster
  "box-removed": None; // the box was permanently removed from its cluster
  "box-ambiguous": { name: string; names: string }; // `name` fits the boxes `names`
  "box-silent": Named;
  "box-takes-no-more": { most: Money; left: Money }; // of what the box may take in a day
  "browser-needed": { openedAlone?: Flag }; // the request must come from an authorised user's browser session, not from a box alone
  // The budget still holds or owes money, or pays for a group.
  "budget-in-use": Named & { reserved?: Money; balance?: Money; debt?: Money; group?: string };
  "credit-at-copier": { total?: Money }; // the money is there, but sessions at copiers have reserved it
  "budget-reached": OrRecall<Shortfall & Either<BudgetShortage, { payer: string }>>;
  // A `term` of the budget keeps it from paying, whatever it holds. Its value is a day (`on`), an amount or a count.
  "budget-stopped": Named & { term: string; on?: string; most?: Money; n?: number; allowsCredit?: Flag };
  "card-needs-secret": None; // the reader is over its limit of failed attempts, so every card needs a PIN or password
  "reset-needs-mail": None; // the site has no mail server, so it cannot mail a reset link
  "slip-ended": None; // a slip's link was used, or the slip has ended
  "first-password": None; // a slip's password is right, but opens only the choice of a password in a browser
  "password-of-slip": { field: string }; // a new password is the one on the slip
  "slips-not-made": None; // slips were stored, but their PDF failed
  "slip-needs-mail": None; // links are to be mailed, and the box cannot send mail
  "password-common": { field: string }; // a new password is one that guessers try first
  "card-awaited": None; // the card's owner must first confirm it on a web page
  "card-blocked": None; // the card was removed from somebody, who may have lost it
  "card-ended": { until: number }; // the temporary card has expired
  "card-not-paid": None; // the card terminal did not approve the payment
  "card-unsure": None; // the payment was cut off, perhaps after the card was debited
  "card-no-number": None; // the reader finds no serial number on the card
  "card-random-number": None; // the card shows a different number at each tap
  "card-taken": { patron?: string; holder?: string }; // a library patron's login; the holder's name, for staff
  "card-not-given": None; // no card came out of the dispenser
  "card-unread": None; // the dispenser issued a card, but no reader read it
  "card-unknown": None; // the card is not registered; its owner can sign in to add it
  // An act stays as it is. A string names what was changed again, is in use or is gone, or whose money has moved.
  "cannot-undo": {
    changed?: string;
    used?: string;
    gone?: string;
    moved?: string;
    erased?: Flag;
    old?: Flag;
    partly?: Flag;
    spent?: Flag;
    corrected?: Flag;
    undone?: Flag;
  };
  "changed-meanwhile": Partial<Thing>; // someone else changed the record since the caller read it
  "cloud-access-ended": None; // the user revoked cloud access, or never granted it
  "cloud-address": None; // the address points to the box itself or to a metadata service
  "cloud-file-missing": None;
  "cloud-folder-too-large": { n: number }; // the folder has more than `n` files
  "cloud-not-told": None; // the cloud service could not be told to revoke the access
  "cloud-silent": None; // the cloud service does not answer, or answers invalidly
  "cluster-already": None; // this box is already in a cluster
  "cluster-answers": None; // the cluster is reachable, so no recovery is needed
  "takeover-unprepared": None; // the site has neither a recovery code nor a backup's passphrase
  "takeover-unproven": None; // the text is neither of them
  "cluster-none": None; // this box is not in a cluster
  "cluster-silent": None; // no box in the join token answers, or it is the wrong cluster
  "code-wrong": None; // wrong second-factor code
  "code-refused": { digits: number }; // the sign-in code is too short or taken (not revealed which); use `digits` digits
  "coin-refused": None; // the coin slot is closed or does not accept this coin
  "coin-line-silent": None; // no coin acceptor or bill validator answers on the chosen port
  "coins-not-ready": None;
  "device-kind-taken": None; // a terminal has one payment device of each kind
  "port-not-found": None; // the port is not among the unused ones that the box finds
  "terminal-in-use": None;
  "terminal-elsewhere": { box: string }; // the devices of the terminal are at another box
  "command-conflict": None; // the command id was already used with different content
  // The user to be erased still has money.
  "credit-left": {
    balance: Money;
    name?: string;
    debt?: Money;
    reserved?: Money;
    lent?: Money;
    /** An open payment of `total`. */
    payment?: string;
    total?: Money;
  };
  "currency-fixed": None; // the currency cannot change once money has moved
  "patron-blocked": None; // the patron has a block that the library lets stop printing
  "patron-needs-pin": None; // the number may be a library card's, which counts only with its PIN
  "patron-password": None; // a patron changes their PIN at the library
  "directory-away": None; // the directory that checks the password does not answer
  "directory-locked": None; // the directory has locked the account
  "directory-must-change": None; // the password is right, and the directory wants it changed first
  "directory-restricted": None; // the password is right, and the directory allows other hours or computers only
  "document-damaged": { page?: number };
  "document-dynamic-form": None; // an XFA form whose only page asks for another viewer
  "document-font-missing": None; // no font has some characters of the text
  "document-for-browser": None; // a web page, which should be printed from a browser
  "document-for-mail": None; // a mail message, which should be printed from a mail program
  "document-for-program": { drawing?: Flag }; // another file type that should be printed from its own program
  "document-empty": None;
  // `other` names a printer that accepts the format. `noPdf`: a PDF would be refused too.
  "document-format-not-supported": { name?: string; format?: string; other?: string } & RestStart &
    Flags<"noPdf" | "apple" | "archive" | "ebook" | "office" | "picture" | "recording">;
  "document-locked": None; // the document needs a password that cannot be asked for
  "document-lost": None; // the job waits, but its file is gone, as after a restore
  "document-password-error": None;
  "document-portfolio": None; // a PDF whose page is only the cover of the files in it
  "document-protected": None; // the content opens only with a certificate or a rights server
  "document-out-of-memory": None; // the box ran out of memory during inspection
  "document-too-large": Partial<
    Record<"limit" | "unpacked" | "maxPages" | "megapixels" | "squareMetres" | "seconds", number>
  >;
  // Inspection gave up; an administrator can review the document.
  "document-unreadable": Partial<Record<"colorSpace" | "colorOrder" | "bitsPerPixel", number>>;
  "join-token-expired": None;
  "join-token-unreadable": None;
  "join-token-unknown": None; // the token was already used or is from another cluster
  "journal-forked": None; // the box's record of offline work conflicts with what the cluster has recorded
  "etcd-missing": None; // a voting box needs the etcd binary
  "jobs-wait-here": { n: number }; // held jobs are stored only on this box
  "job-password-wait": { number?: number }; // the job needs its PIN; an operator is told its number
  "job-not-here": { box?: string }; // the document is stored on another box
  "rest-page-needed": { page: number; copy?: number }; // a person must choose where the rest of a stopped job begins
  "rest-begins-again": None; // the job has no page at which it could begin
  "rest-not-found": None; // the job left no rest, or that has ended
  "rest-not-ready": None; // the printer has not yet answered the cancellation
  "printer-not-stopped": None; // jobs are rerouted only from a printer that is stopped or offline
  "printer-not-available": None; // the printer cannot take the jobs of a stopped one
  "job-not-printing": None; // the job is not printing, so it cannot be stopped
  "job-prints-elsewhere": { box?: string; printer?: string }; // the job is printing at a box that does not answer
  // The job's state forbids this.
  "job-not-possible": {
    /** The reservation that was made under this command id, and has failed. */
    reservation?: string;
    job?: number;
    number?: number;
    jobs?: string;
    uncharged?: string | number;
    printing?: string;
    gone?: Flag;
  };
  "job-not-found": None;
  locked: { until: number }; // too many wrong attempts
  "mail-failed": Failure & { remedy?: string };
  "network-fixed": None; // the operating system manages the network settings
  "network-not-pending": None; // no network change is waiting for confirmation
  "no-such-thing": Partial<Thing> & { settings?: string; holder?: string }; // `settings` would make it exist; a card's `holder`
  "copier-closed": None; // no signed-in user may use that copier function
  "copier-unavailable": None; // a visitor's QR code is too old, or its copier is not offered now
  "terminal-busy": None; // somebody else is using the terminal
  "copier-elsewhere": { name: string; box: string }; // the copier's counters are read by another box
  "copier-silent": Named;
  "copier-codes-lower": None; // the imported file's counters are below the last readings
  "copier-codes-other": None; // the imported file's counters are far above the last readings
  "copier-codes-unknown": { codes: string }; // none of the imported file's codes belongs to a user
  "copier-counter-unknown": None; // the copier has no counter for the pages in this part of its test
  "copier-profile-unknown": { profiles: string }; // the copier profile is none of these
  "copier-trial-first": None; // the copier must be tested with black copies first
  "panel-off": None; // sign-in on the copier's panel is not set up
  "panel-needs-counters": None; // sign-in on the panel needs the interface `counters`
  "panel-no-sign-in": None; // nobody signed in during the panel's trial
  "panel-trial-first": None; // a sign-in must be tried before a refusal
  "copier-not-counted": Named; // the copier counted nothing when tested with real copies
  "order-file-away": { box?: string; failed?: Flag }; // the box with an order's file is away, or the fetch failed
  "orders-off": None; // the print room is not taking orders
  "order-state": None; // the order was accepted, printed or canceled meanwhile
  "update-by-system": None; // the operating system manages updates
  "update-under-way": None;
  "not-an-appliance": None;
  "disk-not-offered": None;
  "update-alone": None;
  "update-none": None;
  "update-voter-away": { names: string };
  "update-unusable": Failure; // the update cannot be installed
  "password-wrong": None; // wrong document password
  "pin-wrong": None; // wrong job PIN
  // `effect` is what the print rules now do, if that changed. `cutOff` says that a cut keeps offered pages away.
  "price-changed": { total: Money; effect?: string; purse?: string; cutOff?: Flag };
  "payment-credited": None; // the payment that an administrator was to review is already credited
  "payment-test-needless": None; // the provider's statuses are known without a test payment
  "payment-test-not-canceled": { until: number }; // the page to cancel still has its first status
  "payment-test-not-paid": None; // the page to pay has an error, or a status that was seen without money
  "payment-findings-full": None; // too many unbooked payment events wait for an administrator
  "payment-least": { total: Money }; // the provider's minimum amount
  "payment-off": None; // online payments are switched off
  "payment-refused": { name: string; told?: string }; // `told` is the provider's reply
  "payment-silent": Named & { told?: string }; // the payment provider does not answer
  "payments-open": None; // the user has too many open payments and must finish one first
  "transfers-off": None; // credit transfers are switched off
  "proof-needed": { most?: Money }; // the user must re-authenticate, for a large amount or a change of access
  "provider-off": None; // sign-in with the provider is switched off
  "provider-refused": Partial<Named>; // the provider's response proves no identity
  "provider-unapproved": None; // Google's administrator has not allowed the box for this account
  "provider-silent": Partial<Named>; // the identity provider does not answer
  "provider-other-account": None; // the user is bound to another account at this provider
  "provider-outsider": None; // the person belongs to another domain or tenant of the provider
  "provider-still-signed-in": None; // after a sign-out, the provider answered from its old session
  "provider-untrusted": None; // the user has a role that this provider does not open
  "provider-unknown-person": { login: string }; // the provider's login matches no user
  "public-name-needed": None; // the box needs a public host name for providers to redirect to
  "printer-busy": None;
  "printer-not-calibrated": { name: string; reason: string }; // calibration failed
  "printer-not-compatible": Named & {
    feature?: string;
    option?: string;
    /** A printer that could print the job. */
    other?: string;
    noQueue?: Flag;
  } & RestStart;
  "printer-unreachable": None;
  // The user may not charge budget `name`, a typed `account`, their credit, or the establishment.
  "purse-not-allowed": { name?: string } & Flags<"credit" | "establishment" | "typed"> & DoubtedAccount;
  "queue-closed": Named; // an administrator closed the queue to new jobs
  "queue-paused": Named; // an administrator paused the queue's printing
  "pool-stopped": Partial<Named> & Unprinted; // every suitable printer of the pool is stopped
  "quota-reached": OrRecall<QuotaShortage>;
  "registration-closed": None; // self-registration is switched off
  "registration-code": None; // the code differs from the one that was mailed
  "registration-domain": { domains: string }; // only mail addresses in these may register
  "registration-over": None; // the registration code has expired
  // Nobody paid, the charge is gone, or the new payer is the same or the establishment.
  "charge-not-movable": Flags<"gone" | "same" | "establishment" | "unnamed">;
  "month-not-closable": { running?: string; old?: string; next?: string }; // it is still running, too old, or not the next one
  "month-not-closed": { month: string }; // it has no statements yet
  "accounts-not-set": None; // the accounting export has no account numbers yet
  "not-a-fec-account": Named; // the account number does not begin with three digits
  "refunded-before": None; // a print can be refunded only once
  "restore-under-way": None;
  "field-synced": { field: string; name?: string }; // the user's field is synchronised from directory or list `name`; change it there
  "job-sent-twice": None; // the same document was sent just before
  "job-waited-too-long": Partial<Named> & Unprinted; // the box has given up printing the job; printer `name` stayed off
  "job-field-needed": { name: string; field: string }; // a required job field has no value
  // The user can charge several activities (projects), and chose none or typed an `account` that cannot be used.
  "activity-needed": { activities?: string } & DoubtedAccount;
  "pin-needed": Named; // the printer needs a PIN as well as the card
  "watermark-format": None; // the box cannot draw the document, so cannot stamp it
  "watermark-options": None; // stamping would change the price, or the printer could not print the result
  "watermark-raw-queue": None; // a raw queue cannot stamp
  "watermark-unavailable": None; // the box that prints lacks Ghostscript or its fonts
  "document-unchangeable": None; // the document can only be printed unchanged
  "size-changes": { resized: string; total: Money }; // nobody has agreed to the changes of size
  "locked-print-lost": None; // converting the job would drop its PIN protection
  "printer-not-cleared": Named; // the printer is not cleared for confidential documents
  "copier-code-missing": Named; // the printer needs the payer's copier code, and this user has none
  "printer-closed": Named & { opens?: string; out?: Flag }; // outside its opening hours, or out of service
  // Members of `group` may not use `function` at printer `name`. Its `never` overrules the yes of group `over`.
  "right-missing": { name?: string; function: string; group?: string; never?: "never"; over?: string };
  "right-is-never": { group: string; function: string }; // a change would replace a `never` without saying so
  "rule-refuses": { message?: string; conditions?: string }; // a print rule refuses the job
  "rule-asks": { total: Money; message?: string }; // a print rule needs the user to confirm
  "rule-approval-needed": Approval; // a print rule needs the yes of `manager`, who was not asked yet
  "rule-approval-awaited": Approval; // `manager` was asked and has not answered; with `cutOff` the answer cannot arrive
  "rule-approval-declined": Approval; // `manager` said no, or the job has had too many requests
  "rule-approval-over": Approval; // the request was answered, or its job was changed or has ended
  "rule-approver-missing": Approval; // nobody but the job's owner could approve it
  // A print rule suggests printer `name`, which is cheaper by `saved`. The job prints at `until`.
  "rule-suggests": Named & { saved: Money; printer?: PrinterName; until?: number };
  "rule-redirects": Named & { saved?: Money }; // a print rule redirects the job to that printer
  "source-unread": Named; // the user source could not be read for a preview
  "run-over": Named; // this synchronisation of the user source has ended or was replaced by a newer one
  "run-under-way": Named; // the user source is already being synchronised
  "setting-local": { setting: string }; // it can be changed only at its own box
  "settings-changed": { setting: string; by: string }; // it was changed since the caller read the settings
  "recovery-code-wrong": None;
  "recovery-no-administrator": None; // a recovery code opens only the account of an administrator of everything
  "recovery-stick-seen": None; // the code on a stick counts once
  "recovery-stick-off": None;
  "setup-code-wrong": None;
  "sign-in-failed": None; // does not reveal whether the login or the password was wrong
  "passkey-refused": None; // a passkey's answer is wrong, late or repeated
  "passkey-unknown": None; // the user has no such passkey, or none for this address
  "passkeys-unavailable": None; // the browser did not reach the box by HTTPS under one of its domain names
  "too-many-passkeys": None; // the user already has as many passkeys as are allowed
  "second-factor-needed": { app?: "yes" | "no"; hosts?: string; passkey?: string };
  "sign-in-over": None; // the sign-in has expired or was already used
  "spool-full": None;
  "spool-quota-reached": { limit?: number; jobs?: number };
  "scan-not-delivered": Failure;
  "scan-not-made": Partial<Failure>;
  "shuts-you-out": None; // the administrator would lose their own rights
  "logo-blank": None;
  "network-locks-out": Partial<Named>;
  "network-range": Named;
  "network-twice": Named;
  "public-address-unreadable": None;
  "public-address-needed": None;
  "network-open-to-all": None;
  "network-outside-printing": None;
  "logo-too-large": None;
  "logo-unreadable": None;
  // With `removed`, the thing is what uses it. `n` counts the documents that wait in a queue.
  "still-in-use": Thing & {
    titles?: string;
    removedKind?: string;
    removed?: string;
    n?: number;
    readsCard?: Flag;
  };
  // Each fact is the login of the account that stands in the way.
  "cannot-join": {
    closed?: string;
    role?: string;
    synced?: string;
    printing?: string;
    confidential?: string;
    own?: string;
    joined?: string;
  };
  "group-inherited": Named; // the person is in the group only through their department or another group
  // A group would be in itself (`circle`), in a `closed` group, or over `n` levels deep.
  "nesting-impossible": { circle?: string; closed?: string; n?: number };
  "not-at-printer": Named; // the user is outside the site's network and has not proven that they are there
  "strength-too-low": { atReader?: Flag };
  "title-word-needed": { common?: Flag; wrong?: Flag }; // a claim lacks a word of the job's title
  "test-page-not-printed": { name: string; reason: string };
  "receipt-counted": None; // the cashier may not reverse this receipt, because its till has been counted since
  "receipt-overtaken": None; // the till has already issued later receipt numbers
  "till-closed": Named;
  "till-elsewhere": { name: string; box: string; removed?: string }; // the till belongs to another box
  "till-keeps-cash": Named; // the till does not pay out cash
  "till-open": { name: string; by: string }; // a cashier has opened the till already
  "confirmation-too-weak": None; // a user confirms their cards, but somebody with fewer rights set how they sign in
  "uploads-busy": None; // the box is already receiving or reading as many files as it may
  "waiting-lists-full": None; // the lists that wait for a second approval fill their room on the disk
  "visits-full": None; // too many people are printing without an account at once
  "visits-off": None; // printing without an account is switched off
  "voucher-not-here": None; // the voucher is no change, or this terminal cannot give change
  "voucher-over": None; // the voucher has expired
  "voucher-owed": None; // a batch of change cannot be canceled
  "voucher-unknown": None;
  "voucher-used": { at: number };
  "time-differs": None; // the time given to confirm the box's clock differs too much from that clock
  "time-untrusted": None; // no day, month or year is closed while the box's clock could be wrong
  "too-many-addresses": { most: number }; // the user has as many personal print addresses as are allowed
  "upgrade-under-way": None; // not every box supports this feature yet
}

type Extras = typeof extraRefusals;
type ExtraFacts = { [Code in keyof Extras]: Extras[Code] extends { facts: infer Facts } ? Facts : None };

/** An account that was typed in a print dialog, and why it cannot be used. */
export type DoubtedAccount = { account?: string } & Flags<"unknown" | "ambiguous" | "isClosed">;

type None = Record<never, never>;
type Named = { name: string };
type Thing = { kind: string; name: string | number };

/** A fact that is set or absent. It chooses a sentence without appearing in it. */
export type Flag = 1;
type Flags<Name extends string> = Partial<Record<Name, Flag>>;

/** One of two sets of facts, or both. */
type Either<A, B> = (A & Partial<B>) | (Partial<A> & B);

/** `recall` lists the accounts whose allowances the box must recall before it sends the command again. */
type OrRecall<Facts> = Either<Facts, { recall: string }>;

/** `detail` chooses the text `detail.NAME`, which says why. `told` is the reply of a server. */
type Failure = { detail: string; told?: string };

/** The placeholders of the texts `detail.NAME`. `label` is the name by which people know the field. */
export type DetailFacts = { n?: number; total?: Money; row?: number } & Partial<
  Record<
    | "box"
    | "code"
    | "day"
    | "directory"
    | "known"
    | "label"
    | "name"
    | "names"
    | "options"
    | "own"
    | "told"
    | "why",
    string
  >
>;

/** From where the rest of a stopped job could be printed. */
type RestStart = { page?: number; copy?: number };

/** A purse has too little. */
type Shortfall = {
  missing: Money;
  account?: AccountId;
  /** Who would pay a charge that is moved. */
  payer?: string;
  /** What is set aside at boxes, if that would be enough. `toRecall` of it must come back, or else `missing`. */
  lent?: Money;
  toRecall?: Money;
  /** What can be spent at this box while it is cut off. */
  here?: Money;
};

/** The budget, or a member's `share` of it, has only `left`. With `allowsCredit` the user may pay instead. */
type BudgetShortage = Named & {
  left: Money;
  share?: Money;
  span?: string;
  renews?: string;
  manager?: string;
} & Flags<"allowsCredit" | "hasOffered" | "afterOthers">;

/** The quota of `name`, of kind `owner`, has only `pages`, `color` or `left`. `missing` more of `unit` are needed. */
type QuotaShortage = Record<"owner" | "unit" | "span", string> & {
  missing: number;
  pages?: number;
  color?: number;
  left?: Money;
  account?: AccountId;
  name?: string;
  manager?: string;
  renews?: string;
} & Flags<"cutOff" | "afterOthers">;

/** Nothing came out of `printer`, which gave `causes`. `confirmed`: somebody expects the pages. */
type Unprinted = { printer?: string; causes?: string } & Flags<"confirmed" | "printRoom">;

/** `inBlack` is the price in black, if that needs no approval. An order is told for which `printer` it needs one. */
type Approval = { manager?: string; cutOff?: Flag; inBlack?: Money; printer?: PrinterName };
