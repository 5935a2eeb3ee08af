// Interface of payment providers: the way to their page, and what they say of a payment. A provider is one file in `providers/` and one line
// in `registry.ts`.
import type { TrialNoteName } from "../../domain/contract-trial.ts";
import { type Money, zero } from "../../domain/money.ts";
import type { PaymentId } from "../../domain/ids.ts";
import type { PaymentMode, PaymentReport } from "../../domain/payment.ts";
import type { HttpRequest, HttpResponse } from "../../runtime/outgoing/http-client.ts";
import type { Language } from "../../words/index.ts";

/** Field of a contract's form. */
export interface ContractField {
  readonly name: string;
  readonly label: Readonly<Record<Language, string>>;
  readonly pattern: RegExp;
  /** Sealed, and never told again. */
  readonly secret?: true;
  readonly optional?: true;
  /** Only these, the first unless another is chosen. */
  readonly options?: readonly {
    readonly value: string;
    readonly label: Readonly<Record<Language, string>>;
  }[];
}

/** Contract with its secrets opened: all fields by their names. */
export type Account = Readonly<Record<string, string | undefined>>;

/** Payment that a person is to make at the provider. */
export interface PaymentOrder {
  readonly payment: PaymentId;
  readonly amount: Money;
  readonly currency: string;
  /** Text beside the amount. */
  readonly purpose: string;
  /** Mail address of who pays, where it is known. */
  readonly email?: string;
  readonly language: Language;
  /** Address to which the browser returns. */
  readonly back: string;
  /** Address for notifications. */
  readonly notification: string;
  /** Time until which people can pay, ms since 1970. */
  readonly until: number;
}

export interface PaymentPage {
  /** Address of the page where people pay. */
  readonly page: string;
  /** Provider's own id of the payment. */
  readonly reference: string;
}

export interface BegunPayment {
  readonly id: PaymentId;
  readonly reference: string;
}

/** One thing that a contract's trial proved, could not prove, or found wrong. */
export interface TrialNote {
  readonly name: TrialNoteName;
  readonly detail?: string;
}

/** Request with which a provider tells of a payment, as it came. */
export interface Notification {
  /** Without its question mark. */
  readonly query: string;
  readonly body: string;
  /** Header with the signature, where the provider sends one. */
  readonly signature: string;
}

/**
 * - `report`: signed, and to be believed.
 * - `reference`: a payment to ask for, by the provider's id or ours, since nothing is signed.
 * - `subject`: signed, and only a part of the story, such as one refund or dispute: `fetchSubject` gets the whole.
 * - `unreadable`: signed, and not understood; says what.
 * - `nothing`: signed, and of no interest.
 * - `forged`: not from the provider.
 */
export type NotificationResult =
  | { readonly report: PaymentReport }
  | { readonly reference: string }
  | { readonly subject: string }
  | { readonly unreadable: string }
  | "nothing"
  | "forged";

export interface ProviderTools {
  readonly http: (address: string, request: HttpRequest) => Promise<Pick<HttpResponse, "status" | "text">>;
  /** ms since 1970. */
  readonly now: () => number;
}

export interface PaymentProvider {
  /** Name as people know it. */
  readonly title: string;
  readonly fields: readonly ContractField[];
  /** Least amount that it takes. */
  readonly minAmount: (currency: string) => Money;
  /** Amounts have to be multiples of this. */
  readonly step: (currency: string, mode: PaymentMode) => Money;
  /** Currencies; absent: any. */
  readonly currencies?: readonly string[];
  /** Time for which its page can be used. */
  readonly openMs: number;
  /** Says how its notifications are proven. */
  readonly proof: "signature" | "question";
  /** Says that the address for notifications has to be entered at the provider. */
  readonly registersAddress: boolean;
  readonly modeOf: (account: Account) => PaymentMode;
  /** Throws `ProviderRefused` with the provider's words, or a network's error. So do the others. */
  createCheckout(tools: ProviderTools, account: Account, order: PaymentOrder): Promise<PaymentPage>;
  fetchStatus(tools: ProviderTools, account: Account, payment: BegunPayment): Promise<PaymentReport>;
  /** Checks the signature with the secret of this door, whatever the message says of itself. */
  hear(tools: Pick<ProviderTools, "now">, account: Account, notification: Notification): NotificationResult;
  /** Fetches the current report of the payment that a notification's `subject` belongs to. undefined: another program's payment. */
  fetchSubject?(tools: ProviderTools, account: Account, subject: string): Promise<PaymentReport | undefined>;
  /** Asks for something that only this contract may: its name there, or any text that shows it. */
  test(tools: ProviderTools, account: Account): Promise<string>;
  /** Ends a page that nobody has paid. Absent: the provider has no way to. */
  cancel?(tools: ProviderTools, account: Account, payment: BegunPayment): Promise<void>;
  /** Checks the settings at the provider that can be read. `address`: of notifications, where the boxes have a public one. */
  checkSetup(
    tools: ProviderTools,
    account: Account,
    address: string | undefined,
  ): Promise<readonly TrialNote[]>;
}

/** The provider answered, and does not do it. */
export class ProviderRefused extends Error {
  override readonly name = "ProviderRefused";
  /** The provider's own code; empty where it gave none. */
  readonly code: string;

  constructor(message: string, code = "") {
    super(message);
    this.code = code;
  }
}

/** The provider's answer is not understood: the payment stays as it is, and the contract shows the message. */
export class UnreadableAnswer extends ProviderRefused {
  readonly what: string;

  /** `value`: what stood in the field; absent where `field` says it all. */
  constructor(field: string, value?: unknown) {
    const what = value === undefined ? field : `${field} ${JSON.stringify(value).slice(0, 80)}`;
    super(`answer not understood: ${what}`);
    this.what = what;
  }
}

/** Looks up a provider's word. Throws `UnreadableAnswer` for one that is not in the table: no word has a meaning by default. */
export function meaningOf<T>(field: string, word: unknown, table: Readonly<Record<string, T>>): T {
  const meaning = typeof word === "string" && Object.hasOwn(table, word) ? table[word] : undefined;
  if (meaning === undefined) throw new UnreadableAnswer(field, word);
  return meaning;
}

/** Reads a notification whose signature holds, and names what is not understood. */
export function readSigned(read: () => NotificationResult): NotificationResult {
  try {
    return read();
  } catch (error) {
    if (error instanceof UnreadableAnswer) return { unreadable: error.what };
    throw error;
  }
}

/** Says whether an HTTP status means "try again later" rather than a refusal. */
export const isProviderAway = (status: number): boolean => status === 429 || status >= 500;

/** Report of a payment of which the provider has no transaction. */
export const reportWithoutMoney = (payment: string, mode: PaymentMode): PaymentReport => ({
  payment,
  state: "open",
  amount: zero,
  currency: "",
  mode,
});
