// Accounting codes: some printers delete every job that does not carry a code from their own list.

/** Printer makes whose accounting-code format is known. `other` sends the code only in IPP attributes. */
export const codeMakes = ["ricoh", "kyocera", "xerox", "sharp", "konica-minolta", "other"] as const;
export type CodeMake = (typeof codeMakes)[number];

/** A printer's setting for which accounting code its jobs carry. */
export interface PrinterAccounting {
  readonly make: CodeMake;
  /**
   * If set, each job carries the copier code of whoever pays for it. The printer's own code is then used only
   * for jobs without a payer.
   */
  readonly payers?: true;
  /** The printer's own {@link CodeSecret}, encrypted. */
  readonly sealed: string;
}

export interface CodeSecret {
  readonly code: string;
  /**
   * An account sent along with the code: Xerox's general account, Konica Minolta's account name, or IPP's
   * `job-account-id`.
   */
  readonly account?: string;
}

/** The accounting code that one job carries. It is secret and must never appear in logs or API responses. */
export interface AccountingCode extends CodeSecret {
  readonly make: CodeMake;
}

/** Whether `code` is a valid accounting code for this printer make. */
export const isValidCodeForMake = (make: CodeMake, code: string): boolean =>
  (make === "ricoh" || make === "kyocera" || make === "sharp" ? /^\d{1,8}$/ : /^[\w.@-]{1,32}$/).test(code);
