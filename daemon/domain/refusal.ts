// Refusals are expected rejections, returned as values and never thrown. `daemon/words/problems/refusals.ts` maps each
// code to an IPP status, an HTTP status and a message. If several apply, the first check in
// `daemon/state/decide/` wins.
import type { extraRefusals } from "./code-list.ts";

/**
 * All refusal codes, using IPP's names where they exist (RFC 8011, PWG 5100.x). Names in backticks below are
 * fields of the refusal's `with`.
 */
export type RefusalCode =
  | keyof typeof extraRefusals
  | "account-authorization-failed" // the user is not allowed to do this
  | "account-closed"
  | "account-info-needed" // the job has no owner yet
  | "account-limit-reached" // not enough credit; `missing` is the shortfall
  | "approval-needed" // a second administrator must approve (`n` users, amount `total`)
  | "approval-then-repeat" // as `approval-needed`, but the request is sent again once it is approved
  | "approval-separate" // one change among several needs approval, and must be requested by itself
  | "approval-own" // administrators cannot approve their own actions
  | "already-claimed" // the box already has an administrator
  | "already-exists"
  | "backup-not-made" // the backup failed; `detail` says why
  | "backup-under-way"
  | "backup-unusable" // the backup cannot be restored; `detail` says why
  | "bad-input" // `field` is invalid; `detail` says how
  | "box-cut-off" // this needs the other boxes, which are unreachable
  | "box-quarantined" // the box's data does not match what its cluster has recorded
  | "box-shut-out" // the cluster does not let this box back in, so it takes no money
  | "ledger-damaged" // the box takes no money until its ledger is repaired
  | "ledger-no-room" // the box's disk is full, and nothing was booked
  | "not-in-suspense" // the row never was on the suspense account, or has been cleared
  | "payment-not-held" // the payment has been booked or dismissed already
  | "box-needed" // box `name` is the only voter, is needed while `names` are silent, or handles this request
  | "box-not-awaited" // the rejoining box belongs to another cluster
  | "box-not-new" // joining would delete the box's data
  | "box-observes" // only a voting box of the cluster may do this
  | "box-expected" // upgrades cannot skip box `name` before `day`, because it reported recently
  | "too-large-to-store" // a record, a key or the transaction is beyond what the store takes
  | "box-outdated" // the box's software is too old for the features enabled in the cluster
  | "box-removed" // the box was permanently removed from its cluster
  | "box-ambiguous" // `name` fits the boxes `names`
  | "box-silent" // box `name` does not answer
  | "box-takes-no-more" // the box may take in `most` money a day, of which `left` remains
  | "browser-needed" // the request must come from an authorised user's browser session, not from a box alone
  | "budget-in-use" // budget `name` still holds or owes money, or pays for `group`
  | "credit-at-copier" // the money is there, but sessions at copiers have reserved `total` of it
  | "budget-reached" // budget `name`, or a `share` of it, has only `left`; with `allowsCredit` the user may pay instead
  | "card-needs-secret" // the reader is over its limit of failed attempts, so every card needs a PIN or password
  | "slip-ended" // a slip's link was used, or the slip has ended
  | "first-password" // a slip's password is right, but opens only the choice of a password in a browser
  | "password-of-slip" // a new password is the one on the slip
  | "slips-not-made" // slips were stored, but their PDF failed
  | "slip-needs-mail" // links are to be mailed, and the box cannot send mail
  | "password-common" // a new password is one that guessers try first
  | "card-awaited" // the card's owner must first confirm it on a web page
  | "card-ended" // the temporary card expired at `until`
  | "card-not-paid" // the card terminal did not approve the payment
  | "card-unsure" // the payment was cut off, perhaps after the card was debited
  | "card-no-number" // the reader finds no serial number on the card
  | "card-random-number" // the card shows a different number at each tap
  | "card-taken"
  | "card-not-given" // no card came out of the dispenser
  | "card-unread" // the dispenser issued a card, but no reader read it
  | "card-unknown" // the card is not registered; its owner can sign in to add it
  | "changed-meanwhile" // someone else changed the record since the caller read it
  | "cloud-access-ended" // the user revoked cloud access, or never granted it
  | "cloud-address" // the address points to the box itself or to a metadata service
  | "cloud-file-missing"
  | "cloud-folder-too-large" // the folder has more than `n` files
  | "cloud-not-told" // the cloud service could not be told to revoke the access
  | "cloud-silent" // the cloud service does not answer, or answers invalidly
  | "cluster-already" // this box is already in a cluster
  | "cluster-answers" // the cluster is reachable, so no recovery is needed
  | "takeover-unprepared" // the site has neither a recovery code nor a backup's passphrase
  | "takeover-unproven" // the text is neither of them
  | "cluster-none" // this box is not in a cluster
  | "cluster-silent" // no box in the join token answers, or it is the wrong cluster
  | "code-wrong" // wrong second-factor code
  | "code-refused" // the sign-in code is too short or taken (not revealed which); use `digits` digits
  | "coin-refused" // the coin slot is closed or does not accept this coin
  | "coin-line-silent" // no coin acceptor or bill validator answers on the chosen port
  | "coin-trial-needs-person" // a box without a vote has no visit to credit a trial coin to
  | "coins-not-ready"
  | "device-kind-taken" // a terminal has one payment device of each kind
  | "port-not-found" // the port is not among the unused ones that the box finds
  | "terminal-in-use"
  | "terminal-elsewhere" // the devices of the terminal are at another box, `box`
  | "command-conflict" // the command id was already used with different content
  | "credit-left" // the user to be erased still has a `balance`
  | "currency-fixed" // the currency cannot change once money has moved
  | "patron-blocked" // the patron has a block that the library lets stop printing
  | "patron-needs-pin" // the number may be a library card's, which counts only with its PIN
  | "patron-password" // a patron changes their PIN at the library
  | "directory-away" // the directory that checks the password does not answer
  | "directory-locked" // the directory has locked the account
  | "directory-must-change" // the password is right, and the directory wants it changed first
  | "directory-restricted" // the password is right, and the directory allows other hours or computers only
  | "document-damaged"
  | "document-dynamic-form" // an XFA form whose only page asks for another viewer
  | "document-font-missing" // no font has some characters of the text
  | "document-for-browser" // a web page, which should be printed from a browser
  | "document-for-mail" // a mail message, which should be printed from a mail program
  | "document-for-program" // another file type that should be printed from its own program
  | "document-empty"
  | "document-format-not-supported" // `other` names a printer that accepts the format
  | "document-locked" // the document needs a password that cannot be asked for
  | "document-lost" // the job waits, but its file is gone, as after a restore
  | "document-password-error"
  | "document-portfolio" // a PDF whose page is only the cover of the files in it
  | "document-protected" // the content opens only with a certificate or a rights server
  | "document-out-of-memory" // the box ran out of memory during inspection
  | "document-too-large"
  | "document-unreadable" // inspection gave up; an administrator can review the document
  | "join-token-expired"
  | "join-token-unreadable"
  | "join-token-unknown" // the token was already used or is from another cluster
  | "journal-forked" // the box's record of offline work conflicts with what the cluster has recorded
  | "etcd-missing" // a voting box needs the etcd binary
  | "jobs-wait-here" // `n` held jobs are stored only on this box
  | "job-password-wait" // the job needs its PIN; `number` identifies it when an operator releases it
  | "job-not-here" // the document is stored on another box
  | "rest-page-needed" // a person must choose where the rest of a stopped job begins; `page` is suggested
  | "rest-begins-again" // the job has no page at which it could begin
  | "rest-not-found" // the job left no rest, or that has ended
  | "rest-not-ready" // the printer has not yet answered the cancellation
  | "printer-not-stopped" // jobs are rerouted only from a printer that is stopped or offline
  | "printer-not-available" // the printer cannot take the jobs of a stopped one
  | "job-not-printing" // the job is not printing, so it cannot be stopped
  | "job-prints-elsewhere" // the job is printing at a box that does not answer
  | "job-not-possible" // the job's state forbids this, or the `reservation` made under this command id failed
  | "job-not-found"
  | "locked" // too many wrong attempts; locked until `until`
  | "mail-failed" // a mail was not sent; `detail` says why, `told` is the mail server's reply
  | "network-fixed" // the operating system manages the network settings
  | "network-not-pending" // no network change is waiting for confirmation
  | "no-such-thing" // there is no `kind` called `name`
  | "copier-closed" // no signed-in user may use that copier function
  | "copier-unavailable" // a visitor's QR code is too old, or its copier is not offered now
  | "terminal-busy" // somebody else is using the terminal
  | "copier-elsewhere" // the counters of copier `name` are read by another box, `box`
  | "copier-silent" // copier `name` does not answer
  | "copier-codes-lower" // the imported file's counters are below the last readings
  | "copier-codes-other" // the imported file's counters are far above the last readings
  | "copier-codes-unknown" // none of the imported file's `codes` belongs to a user
  | "copier-counter-unknown" // the copier has no counter for the pages in this part of its test
  | "copier-profile-unknown" // the copier profile is not one of the known `profiles`
  | "copier-trial-first" // the copier must be tested with black copies first
  | "panel-off" // sign-in on the copier's panel is not set up
  | "panel-needs-counters" // sign-in on the panel needs the interface `counters`
  | "panel-no-sign-in" // nobody signed in during the panel's trial
  | "panel-trial-first" // a sign-in must be tried before a refusal
  | "copier-not-counted" // copier `name` counted nothing when tested with real copies
  | "orders-off" // the print room is not taking orders
  | "order-state" // the order was accepted, printed or canceled meanwhile
  | "update-by-system" // the operating system manages updates
  | "update-under-way"
  | "not-an-appliance"
  | "disk-not-offered"
  | "update-alone"
  | "update-none"
  | "update-voter-away"
  | "update-unusable" // the update cannot be installed; `detail` says why
  | "password-wrong" // wrong document password
  | "pin-wrong" // wrong job PIN
  // The price is now `total`. `effect` is what the print rules now do, if that changed. `cutOff` says that a
  // cut keeps offered pages away.
  | "price-changed"
  | "payment-credited" // the payment that an administrator was to review is already credited
  | "payment-findings-full" // too many unbooked payment events wait for an administrator
  | "payment-least" // the provider's minimum amount is `total`
  | "payment-off" // online payments are switched off
  | "payment-refused" // provider `name` refused the payment; `told` is its reply
  | "payment-silent" // payment provider `name` does not answer
  | "payments-open" // the user has too many open payments and must finish one first
  | "transfers-off" // credit transfers are switched off
  | "proof-needed" // the user must re-authenticate, for a large amount or a change of access
  | "provider-off" // sign-in with provider `name` is switched off
  | "provider-refused" // the response of provider `name` proves no identity
  | "provider-unapproved" // Google's administrator has not allowed the box for this account
  | "provider-silent" // identity provider `name` does not answer
  | "provider-other-account" // the user is bound to another account at this provider
  | "provider-outsider" // the person belongs to another domain or tenant of the provider
  | "provider-still-signed-in" // after a sign-out, the provider answered from its old session
  | "provider-untrusted" // the user has a role that this provider does not open
  | "provider-unknown-person" // provider `name` returned `login`, which matches no user
  | "public-name-needed" // the box needs a public host name for providers to redirect to
  | "printer-busy"
  | "printer-not-calibrated" // calibration failed; `reason` says why
  | "printer-not-compatible"
  | "printer-unreachable"
  | "purse-not-allowed" // the user may not charge budget `name`, a typed `account`, their `credit`, or the `establishment`
  | "queue-closed" // an administrator closed the queue to new jobs
  | "queue-paused" // an administrator paused the queue's printing
  | "pool-stopped" // every suitable printer of the pool is stopped
  // the quota of `name` (of kind `owner`) has only `left` of `unit`; `missing` more are needed
  | "quota-reached"
  | "registration-closed" // self-registration is switched off
  | "registration-code" // the code differs from the one that was mailed
  | "registration-domain" // only mail addresses in `domains` may register
  | "registration-over" // the registration code has expired
  | "charge-not-movable" // nobody paid, the charge is `gone`, or the new payer is the `same` or the `establishment`
  | "month-not-closable" // the month is still `running`, too `old`, or not the `next` one
  | "month-not-closed" // `month` has no statements yet
  | "accounts-not-set" // the accounting export has no account numbers yet
  | "not-a-fec-account" // the account number `name` does not begin with three digits
  | "refunded-before" // a print can be refunded only once
  | "restore-under-way"
  | "field-synced" // the user's `field` is synchronised from directory or list `name`; change it there
  | "job-sent-twice" // the same document was sent just before
  | "job-waited-too-long" // the box has given up printing the job; printer `name` stayed off, or `printer` gave `causes`
  | "job-field-needed" // the required job field `name` has no value
  | "activity-needed" // the user can charge several activities (projects) and chose none
  | "pin-needed" // printer `name` needs a PIN as well as the card
  | "watermark-format" // the box cannot draw the document, so cannot stamp it
  | "watermark-options" // stamping would change the price, or the printer could not print the result
  | "watermark-raw-queue" // a raw queue cannot stamp
  | "watermark-unavailable" // the box that prints lacks Ghostscript or its fonts
  | "document-unchangeable" // the document can only be printed unchanged
  | "size-changes" // nobody has agreed to the changes of size in `resized`
  | "locked-print-lost" // converting the job would drop its PIN protection
  | "printer-not-cleared" // printer `name` is not cleared for confidential documents
  | "copier-code-missing" // printer `name` needs the payer's copier code, and this user has none
  | "printer-closed" // outside the printer's opening hours; it reopens at `opens`
  | "right-missing" // members of `group` may not use `function` at printer `name`, maybe by a `never`
  | "right-is-never" // a change would replace the `never` of `group` for `function` without saying so
  | "rule-refuses" // a print rule refuses the job with the administrator's `message`, or else for its `conditions`
  | "rule-asks" // a print rule needs the user to confirm `message`
  | "rule-approval-needed" // a print rule needs the yes of `manager`, who was not asked yet
  | "rule-approval-awaited" // `manager` was asked and has not answered; with `cutOff` the answer cannot arrive
  | "rule-approval-declined" // `manager` said no, or the job has had too many requests
  | "rule-approval-over" // the request was answered, or its job was changed or has ended
  | "rule-approver-missing" // nobody but the job's owner could approve it
  | "rule-suggests" // a print rule suggests printer `name`, which is cheaper by `saved`; the job prints at `until`
  | "rule-redirects" // a print rule redirects the job to printer `name`
  | "run-over" // this synchronisation of user source `name` has ended or was replaced by a newer one
  | "run-under-way" // user source `name` is already being synchronised
  | "setting-local" // `setting` can be changed only at its own box
  | "settings-changed" // `by` changed `setting` since the caller read the settings
  | "recovery-code-wrong"
  | "recovery-no-administrator" // a recovery code opens only the account of an administrator of everything
  | "recovery-stick-seen" // the code on a stick counts once
  | "recovery-stick-off"
  | "setup-code-wrong"
  | "sign-in-failed" // does not reveal whether the login or the password was wrong
  | "passkey-refused" // a passkey's answer is wrong, late or repeated
  | "passkey-unknown" // the user has no such passkey, or none for this address
  | "passkeys-unavailable" // the browser did not reach the box by HTTPS under one of its domain names
  | "too-many-passkeys" // the user already has as many passkeys as are allowed
  | "second-factor-needed"
  | "sign-in-over" // the sign-in has expired or was already used
  | "spool-full"
  | "spool-quota-reached"
  | "scan-not-delivered" // the scan was not delivered; `detail` says why, `told` is the server's reply
  | "scan-not-made" // the scan failed; `detail` says why
  | "shuts-you-out" // the administrator would lose their own rights
  | "logo-blank"
  | "network-locks-out"
  | "network-range"
  | "network-twice"
  | "public-address-unreadable"
  | "logo-too-large"
  | "logo-unreadable"
  | "still-in-use"
  | "group-inherited" // the person is in the group `name` only through their department or another group
  | "nesting-impossible" // a group would be in itself (`circle`), in a `closed` group, or over `n` levels deep
  // the user is outside the site's network and has not proven that they are at printer `name`
  | "not-at-printer"
  | "strength-too-low"
  | "test-page-not-printed" // the test page failed; `reason` says why
  | "receipt-counted" // the cashier may not reverse this receipt, because its till has been counted since
  | "receipt-overtaken" // the till has already issued later receipt numbers
  | "till-closed" // till `name` is not open
  | "till-elsewhere" // till `name` belongs to box `box`
  | "till-keeps-cash" // till `name` does not pay out cash
  | "till-open" // till `name` is already open, by cashier `by`
  | "confirmation-too-weak" // a user confirms their cards, but somebody with fewer rights set how they sign in
  | "uploads-busy" // the box is already receiving or reading as many files as it may
  | "waiting-lists-full" // the lists that wait for a second approval fill their room on the disk
  | "visits-full" // too many people are printing without an account at once
  | "visits-off" // printing without an account is switched off
  | "voucher-not-here" // the voucher is no change, or this terminal cannot give change
  | "voucher-over" // the voucher has expired
  | "voucher-owed" // a batch of change cannot be canceled
  | "voucher-unknown"
  | "voucher-used"
  | "time-differs" // the time given to confirm the box's clock differs too much from that clock
  | "time-untrusted" // no day, month or year is closed while the box's clock could be wrong
  | "too-many-addresses" // the user already has the maximum of `most` personal print addresses
  | "upgrade-under-way"; // not every box supports this feature yet

export interface Refusal {
  readonly refused: RefusalCode;
  /**
   * Values for the message's placeholders, such as `missing` (Money), `name` or `until` (ms). Never a secret.
   */
  readonly with?: Readonly<Record<string, string | number>>;
}

/** Creates a refusal; `facts` fill the placeholders in its message. */
export const refuse = (code: RefusalCode, facts?: Refusal["with"]): Refusal =>
  facts ? { refused: code, with: facts } : { refused: code };

/** Refuses the value of `field`. `detail` says what is wrong with it, and `facts` fill its placeholders. */
export const badInput = (field: string, detail: string, facts?: Refusal["with"]): Refusal =>
  refuse("bad-input", { field, detail, ...facts });

/** Refuses because there is no `kind`, such as a printer, called `name`. */
export const notFound = (kind: string, name: string | number): Refusal =>
  refuse("no-such-thing", { kind, name });

/** Says whether an outcome is a refusal. */
export const isRefusal = (value: unknown): value is Refusal =>
  typeof value === "object" && value !== null && "refused" in value && typeof value.refused === "string";

/** Whether only the right or the approval to print in colour is missing, so that black might be allowed. */
export const lacksOnlyColorRight = (refusal: Refusal): boolean =>
  (refusal.refused === "right-missing" && refusal.with?.["function"] === "print-color") ||
  refusal.with?.["inBlack"] !== undefined;

/** Returns what a refusal becomes once the approval that it needs has been requested. */
export const afterRequest = (refusal: Refusal): Refusal =>
  refusal.refused === "rule-approval-needed" ? { ...refusal, refused: "rule-approval-awaited" } : refusal;

/** Whether the purse that pays, a user's credit or a budget, has too little. */
export const lacksMoney = ({ refused }: Refusal): boolean =>
  refused === "account-limit-reached" || refused === "budget-reached";

/** Whether a command was refused only because the store would not take its transaction. */
export const isStoreLimitRefusal = ({ refused }: Refusal): boolean => refused === "too-large-to-store";

/**
 * Refuses the administrator of a site or department something that also concerns others. There are sentences of
 * their own for a rule, and for a queue where the documents of others wait.
 */
export const refuseAsShared = (reason: "shared" | "wideRule" | "othersWaiting" = "shared"): Refusal =>
  refuse("account-authorization-failed", { [reason]: 1 });
