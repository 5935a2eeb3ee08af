// Accounting codes: some printers delete every job that does not carry a code from their own list.

/** Makes whose way of writing a code is known. `other` has it in the attributes of IPP alone. */
export const codeMakes = ["ricoh", "kyocera", "xerox", "sharp", "konica-minolta", "other"] as const;
export type CodeMake = (typeof codeMakes)[number];

/** The setting by which the jobs of a printer get their code. */
export interface PrinterAccounting {
  readonly make: CodeMake;
  /** Jobs carry the copier code of the person who pays. The printer's own code is then for prints without a payer. */
  readonly payers?: true;
  /** The printer's own {@link CodeSecret}, sealed. */
  readonly sealed: string;
}

export interface CodeSecret {
  readonly code: string;
  /** Xerox's general account, Konica Minolta's account name, or `job-account-id`. */
  readonly account?: string;
}

/** The code that one job carries. It is a secret: no log and no answer has it. */
export interface AccountingCode extends CodeSecret {
  readonly make: CodeMake;
}

/** Says whether the printers of a make can have such a code. */
export const fitsMake = (make: CodeMake, code: string): boolean =>
  (make === "ricoh" || make === "kyocera" || make === "sharp" ? /^\d{1,8}$/ : /^[\w.@-]{1,32}$/).test(code);
