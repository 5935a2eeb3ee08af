// What a touch screen can ask of a session. A keypad steps through choices; a touch names the one that is meant.

export type Touch =
  | { readonly on: "leave" | "stop" }
  /** "photocopy" opens the copier. "stay" ends a countdown, and leads from a result or the copier to the list. */
  | { readonly on: "photocopy" | "stay" }
  /** "other-payer" lists all who can pay for copies. "not-mine" denies the copies that the screen asks about. */
  | { readonly on: "other-payer" | "not-mine" }
  /** "document" selects or deselects a job or brings back a printed one, and "options" opens its screen. */
  | { readonly on: "document" | "options"; readonly job: string }
  /** During a jam this stops the print, and offers its rest at that printer. */
  | { readonly on: "printer"; readonly printer: string }
  /** Prints only if `total` is still the price. `remedy` names the way out to take first. */
  | { readonly on: "print"; readonly total: number; readonly remedy?: string }
  /** Pays what the credit lacks, and prints all that is chosen. */
  | { readonly on: "bank-card" }
  | { readonly on: "payer"; readonly purse: string }
  | { readonly on: "copies"; readonly by: 1 | -1 }
  | { readonly on: "color" | "sides" | "finishing" | "layout"; readonly value: string };
