// Refusals: values that are returned, never thrown. One registry (`daemon/words/refusals.ts`) maps each code to IPP, HTTP and a sentence.
// Where several apply, the order of the checks in `daemon/state/decide/` is their precedence.

/** Closed list. IPP's own names where IPP has one (RFC 8011, PWG 5100.x). */
export type RefusalCode =
  | "account-authorization-failed" // this person may not do this
  | "account-closed"
  | "account-info-needed" // the job has no owner yet
  | "account-limit-reached" // not enough credit; `missing` says how much
  | "approval-needed" // of another administrator; `n` people, `total`
  | "approval-own" // an administrator cannot approve their own act
  | "already-claimed" // the box has its administrator
  | "already-exists"
  | "backup-not-made" // `detail` says why
  | "backup-under-way"
  | "backup-unusable" // `detail` says why it cannot be restored
  | "bad-input" // `field` and `detail` say what
  | "box-cut-off" // from the others, and this needs them
  | "box-quarantined" // its disk is not the one its cluster knows
  | "box-needed" // `name` decides alone, or is the one that is asked
  | "box-not-awaited" // it is one of another cluster
  | "box-not-new" // joining would delete the data there
  | "box-observes" // only a voter may do this
  | "box-expected" // `name` said something lately: an upgrade waits for it until `day`
  | "box-outdated" // its software is older than what its cluster has agreed on
  | "box-removed" // from its cluster, for ever
  | "box-silent" // `name` does not answer
  | "box-takes-no-more" // money, of which it may take `most` a day; `left` is what it still may
  | "browser-needed" // of an authorised user: this box's own word is not enough
  | "card-awaited" // its owner, at a page, is to say yes
  | "card-ended" // lent until `until`
  | "card-not-paid" // the reader approved nothing
  | "card-no-number" // a reader finds no serial number on it
  | "card-random-number" // it shows another number at each tap
  | "card-taken"
  | "card-not-given" // no card came out of the dispenser
  | "card-unread" // one came out, and no reader knew it
  | "card-unknown" // its owner can add it by signing in now
  | "changed-meanwhile" // another person changed it since the caller saw it
  | "cloud-access-ended" // its owner took the permission back, or never gave one
  | "cloud-address" // leads to the box itself, or to what configures a machine
  | "cloud-file-missing"
  | "cloud-folder-too-large" // more than `n` files
  | "cloud-not-told" // that its permission has ended
  | "cloud-silent" // or its answer is none that a cloud gives
  | "cluster-already" // this box is in one
  | "cluster-answers" // so that no box has to go on alone
  | "cluster-none" // this box is in none
  | "cluster-silent" // no box of the token answers, or it is not that cluster
  | "code-wrong" // of a second factor
  | "code-refused" // too short, or taken: never says which; `digits` would do
  | "coin-refused" // the slot is closed, or it is no coin of the device's
  | "command-conflict" // same command id, other content
  | "credit-left" // `balance` of a person who is to be erased
  | "currency-fixed" // money has moved in it
  | "directory-away" // it knows the password, and does not answer
  | "document-damaged"
  | "document-font-missing" // for letters of its text
  | "document-for-browser" // a web page, which only a browser shows as it is meant
  | "document-for-mail" // a message
  | "document-for-program" // another file whose source is not worth printing
  | "document-empty"
  | "document-format-not-supported" // `other` names a printer that takes it
  | "document-locked" // by a password that cannot be asked for
  | "document-password-error"
  | "document-too-large"
  | "document-unreadable" // the engine gave up; a person can look
  | "join-token-expired"
  | "join-token-unreadable"
  | "join-token-unknown" // used already, or of another cluster
  | "journal-forked" // the cluster has another history in its place
  | "etcd-missing" // a voter needs it
  | "jobs-wait-here" // `n` of them, which only this box can print
  | "job-password-wait" // for the PIN it was sent with; `number`: of a job that is released for another user
  | "job-not-here" // its bytes are in another box
  | "job-not-printing" // there is nothing to stop
  | "job-prints-elsewhere" // at a box that does not answer
  | "job-not-possible" // its state does not allow this; `reservation`: the one under this command id came to nothing
  | "job-not-found"
  | "locked" // too many wrong tries; `until` says when it ends
  | "mail-failed" // `detail` says why, `told` is what the mail server said
  | "network-fixed" // the machine's own system sets it
  | "network-not-pending" // no change of the network waits to be confirmed
  | "no-such-thing" // `kind` and `name`
  | "copier-closed" // no user is signed in who may use that function
  | "copier-elsewhere" // `name` is counted by `box`
  | "copier-silent" // `name` does not answer
  | "copier-codes-lower" // a file has counters below those that were read last
  | "copier-codes-other" // a file has counters far above them
  | "copier-codes-unknown" // no row of a file has the code of a user: `codes`
  | "copier-counter-unknown" // it has no counter for this part of the trial
  | "copier-profile-unknown" // the profile is none of `profiles`
  | "copier-trial-first" // black copies come before the other parts
  | "copier-not-counted" // `name` counted nothing in its trial
  | "orders-off" // the print room takes none
  | "order-state" // it was accepted, printed or canceled since
  | "update-by-system" // the machine's own system brings new versions
  | "update-under-way"
  | "update-unusable" // `detail` says why it cannot be installed
  | "password-wrong" // of a document
  | "pin-wrong" // of a job
  | "price-changed" // `total` is the price now; `effect` that of the rules, where it is not the one that was shown
  | "payment-credited" // the payment of a finding is credited already
  | "payment-findings-full" // too many findings wait for an administrator
  | "payment-least" // the provider takes `total` at least
  | "payment-off" // payments on the web are off here
  | "payment-refused" // the provider `name` does not take it; `told` is what it said
  | "payment-silent" // the provider `name` does not answer
  | "payments-open" // too many of one person, who should end one of them first
  | "transfers-off" // transfers of credit are off here
  | "proof-needed" // of who sits at the page: the amount is large, or a second factor changes
  | "provider-off" // sign-in with `name` is off
  | "provider-refused" // what came back from `name` proves no identity
  | "provider-silent" // `name` does not answer
  | "provider-unknown-person" // `name` calls them `login`
  | "public-name-needed" // providers send people back to a name
  | "printer-busy"
  | "printer-not-calibrated" // `reason` says why
  | "printer-not-compatible"
  | "printer-unreachable"
  | "queue-closed" // an administrator lets it take nothing
  | "queue-paused" // an administrator lets nothing of it be printed
  | "pool-stopped" // every printer of the pool that could print it stands still
  | "quota-reached" // of `owner` `name`: `left` of its `unit`s, `missing` more
  | "registration-closed" // people cannot make their own account here
  | "registration-code" // another one than in the mail
  | "registration-domain" // only addresses of `domains`
  | "registration-over" // its code is too old
  | "refunded-before" // a print is given back once
  | "restore-under-way"
  | "field-synced" // `name` gives `field`: it is changed there
  | "job-field-needed" // `name` has no value
  | "activity-needed" // the person has several, and chose none
  | "pin-needed" // beside the card, at the printer `name`
  | "document-unchangeable" // it can be printed only as it came
  | "locked-print-lost" // a conversion would print it without its PIN
  | "printer-not-cleared" // `name`, for confidential documents
  | "copier-code-missing" // `name` prints under its payers' codes, and this one has none
  | "printer-closed" // at this hour; `opens` is when it can be used again
  | "right-missing" // `function` at `name`, which the group `group` does not have
  | "rule-refuses" // `message`, in an administrator's own words
  | "rule-asks" // the person has to say yes; `message`
  | "rule-redirects" // to the printer `name`
  | "run-over" // another run of the source `name` has taken its place
  | "run-under-way" // of the source `name`
  | "settings-changed" // `setting` by `by`, since they were looked at
  | "setup-code-wrong"
  | "sign-in-failed" // never says which half was wrong
  | "second-factor-needed"
  | "sign-in-over" // late, or used before
  | "spool-full"
  | "spool-quota-reached"
  | "scan-not-delivered" // `detail` says why, `told` is what the server said
  | "scan-not-made" // `detail` says why
  | "shuts-you-out" // an administrator would lose their own rights
  | "still-in-use"
  | "not-at-printer" // `name`: its user is outside the site's network, and nothing says that they are there
  | "strength-too-low"
  | "test-page-not-printed" // `reason` says why
  | "receipt-counted" // its till was counted since
  | "receipt-overtaken" // the request arrived after its till had given later numbers
  | "till-closed" // `name` is not open
  | "till-elsewhere" // `name` belongs to `box`
  | "till-keeps-cash" // `name` pays nothing out
  | "till-open" // `name`, by the cashier `by`
  | "visits-full" // too many people without an account at once
  | "visits-off" // printing without an account is off here
  | "voucher-over" // its time has ended
  | "voucher-unknown"
  | "voucher-used"
  | "time-differs" // two clocks that were compared say another time
  | "time-untrusted" // nothing is closed by a clock that may be wrong
  | "too-many-addresses" // a person has `most` already
  | "upgrade-under-way"; // not every box knows this yet

export interface Refusal {
  readonly refused: RefusalCode;
  /** Facts the sentence needs, such as `missing` (Money), `name`, `until` (ms). Never a secret. */
  readonly with?: Readonly<Record<string, string | number>>;
}

/** Makes a refusal; `facts` fill in its sentence. */
export const refuse = (code: RefusalCode, facts?: Refusal["with"]): Refusal =>
  facts ? { refused: code, with: facts } : { refused: code };

/** Says whether an outcome is a refusal. */
export const isRefusal = (value: unknown): value is Refusal =>
  typeof value === "object" && value !== null && "refused" in value && typeof value.refused === "string";

/** Says whether the same print in black could be allowed: only the right to colours is missing. */
export const isOnlyColor = (refusal: Refusal): boolean =>
  refusal.refused === "right-missing" && refusal.with?.["function"] === "print-color";
