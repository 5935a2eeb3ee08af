// States, inputs and effects of a terminal. Types and time limits only. PURE.
import type { Ticket } from "../domain/document.ts";
import type { JobFieldValues } from "../domain/job-field.ts";
import type { JobId, PrinterName, QueueName, TerminalName, UserId } from "../domain/ids.ts";
import type { Message } from "../domain/message.ts";
import type { Money } from "../domain/money.ts";
import type { OptionName } from "../domain/option-choices.ts";
import type { Refusal } from "../domain/refusal.ts";
import type { ActivityChoice } from "../domain/unit.ts";
import type { Progress } from "../printing/printers/drivers/contract.ts";
import type { FaultCode } from "../domain/fault-code.ts";
import type { SettlementAnswer } from "../state/decide/settle.ts";
import type { CreditView } from "../state/queries/credit.ts";
import type { Ask, ListedJob, OtherPrinter, Person, PricedOffer, Visit } from "./visit.ts";

/** A digit, or one of the two keys that every pad has under one name or another. */
export type TerminalKey = "0" | "1" | "2" | "3" | "4" | "5" | "6" | "7" | "8" | "9" | "enter" | "back";

/** Business said no, or the world failed. */
export type Problem = Refusal | { readonly fault: FaultCode };

/** One job as it was confirmed. */
export interface Order {
  readonly job: JobId;
  readonly title: string;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
  /** The price the person saw and accepted; undefined: automatic release shows none. */
  readonly shown?: Money;
  /** Effect of the rules that they saw with it. */
  readonly effect?: string;
  readonly impressions: number;
  /** Answer to a question about this document. */
  readonly said?: JobAnswer;
  /** Dearer printer that the user was about to use. */
  readonly instead?: PrinterName;
}

/** A yes to what a rule asks, the activity that a document is for, or its extra fields. */
export interface JobAnswer {
  readonly agreed?: true;
  readonly activity?: string;
  readonly fields?: JobFieldValues;
}

/** Activities that a digit chooses, a page of those that were found. */
export interface ActivitySearch {
  readonly found: readonly ActivityChoice[];
  readonly total: number;
  /** Place of the first one among all. */
  readonly from: number;
  readonly search: string;
  /** The newest search: an older answer is too late. */
  readonly id: number;
}

/** User who chooses an activity: the owner of a job, or a user for their copies. */
export type ActivityOwner = { readonly job: JobId } | { readonly user: UserId };

/** Result of an order. `kept`: not tried, the job waits as before. */
export type OrderEnd = { readonly order: Order } & (
  | { readonly settled: SettlementAnswer }
  | { readonly problem: Problem }
  | { readonly kept: true }
);

/** Orders of one person, one after the other. It outlives the visit: printing goes on after sign-out. */
export interface PrintRun {
  readonly person: Person;
  readonly left: readonly Order[];
  readonly current?: CurrentOrder;
  readonly ended: readonly OrderEnd[];
  /** Ordered by the card alone, without a key. */
  readonly byCard?: true;
}

export interface CurrentOrder {
  readonly order: Order;
  /** The release effect's id. */
  readonly id: number;
  readonly progress?: Progress;
  /** The printer was asked to stop, once. */
  readonly stopping?: true;
}

export type State =
  // No user is signed in.
  | { readonly name: "idle" }
  /** A client asked where its queue's printers are. */
  | { readonly name: "identify"; readonly queue: QueueName; readonly until: number }
  | { readonly name: "code"; readonly digits: string; readonly touchedAt: number }
  /** `whole`: what was shown proves the person, PIN or no PIN. */
  | {
      readonly name: "checking";
      readonly id: number;
      readonly since: number;
      readonly whole?: true;
      /** Price of the card that is wanted. */
      readonly price?: Money;
    }
  | {
      readonly name: "pin";
      readonly person: Person;
      readonly digits: string;
      readonly touchedAt: number;
      readonly problem?: Problem;
    }
  | { readonly name: "checking-pin"; readonly person: Person; readonly id: number; readonly since: number }
  | { readonly name: "message"; readonly problem: Problem; readonly until: number }
  | SignedInState
  | { readonly name: "countdown"; readonly under: SignedInState; readonly until: number };

export type SignedInState =
  | { readonly name: "opening"; readonly visit: Visit; readonly since: number; readonly automatic: boolean }
  /** The first of the visit's messages, shown `since` then. */
  | { readonly name: "told"; readonly visit: Visit; readonly of: number; readonly since: number }
  /** The copier beside the terminal waits for the activity that copies are for. */
  | {
      readonly name: "copy-activity";
      readonly visit: Visit;
      readonly activities: ActivitySearch;
      readonly since: number;
    }
  /** `unchosen`: print was pressed, and several documents were possible. */
  | { readonly name: "list"; readonly visit: Visit; readonly unchosen?: true }
  /** `more`: a screen without room for all that can be changed shows the rest. */
  | { readonly name: "job"; readonly visit: Visit; readonly job: JobId; readonly more?: boolean }
  | { readonly name: "copies"; readonly visit: Visit; readonly job: JobId; readonly digits: string }
  /** The first page to be printed is typed; `from`: that is known, and the last one is. */
  | {
      readonly name: "pages";
      readonly visit: Visit;
      readonly job: JobId;
      readonly digits: string;
      readonly from?: number;
    }
  /** A page of the job's print options; `option`: a page of that option's values. */
  | {
      readonly name: "choices";
      readonly visit: Visit;
      readonly job: JobId;
      readonly option?: OptionName;
      readonly page: number;
    }
  /** The secret of a locked job is typed; `waiting`: it is being checked. */
  | {
      readonly name: "secret";
      readonly visit: Visit;
      readonly job: JobId;
      readonly digits: string;
      readonly waiting?: number;
      readonly since: number;
      readonly problem?: Problem;
    }
  | { readonly name: "basket"; readonly visit: Visit }
  /** Change is coming; then the code for the rest. */
  | {
      readonly name: "change";
      readonly visit: Visit;
      readonly waiting?: number;
      readonly code?: string;
      readonly amount?: Money;
      /** Reason why a card was not sold. */
      readonly problem?: Problem;
      readonly since: number;
    }
  /** A person without an account buys a card. `waiting`: it is coming; `sold`: it opens this account. */
  | {
      readonly name: "card-sale";
      readonly visit: Visit;
      readonly price: Money;
      readonly waiting?: number;
      readonly sold?: { readonly login: string; readonly credit: Money };
      readonly since: number;
    }
  /** A card is asked for what these orders cost beyond the credit. */
  | {
      readonly name: "paying";
      readonly visit: Visit;
      readonly orders: readonly Order[];
      readonly amount: Money;
      readonly id: number;
      readonly since: number;
    }
  | {
      readonly name: "deleting";
      readonly visit: Visit;
      readonly jobs: readonly JobId[];
      readonly waiting: readonly number[];
      readonly since: number;
      readonly problem?: Problem;
    }
  | { readonly name: "notice"; readonly visit: Visit; readonly problem: Problem }
  | { readonly name: "releasing"; readonly visit: Visit; readonly run: PrintRun }
  | { readonly name: "stopped"; readonly visit: Visit; readonly run: PrintRun; readonly since: number }
  | {
      readonly name: "price-changed";
      readonly visit: Visit;
      readonly run: PrintRun;
      readonly order: Order;
      readonly total: Money;
      /** Present where the rules do something else than was shown. */
      readonly effect?: string;
      readonly since: number;
    }
  /** `text`: the words of a rule, to which # is a yes. */
  | {
      readonly name: "question";
      readonly visit: Visit;
      readonly run: PrintRun;
      readonly order: Order;
      readonly text: string;
      readonly activities?: ActivitySearch;
      /** Extra field that is asked for, by its name; `text` is its title. */
      readonly field?: string;
      readonly since: number;
    }
  | {
      readonly name: "result";
      readonly visit: Visit;
      readonly run: PrintRun;
      readonly since: number;
      readonly automatic: boolean;
    };

/** Says whether a state belongs to a visit. */
export const isSignedIn = (state: State): state is SignedInState => "visit" in state;

export type StateName = State["name"];
export type StateNamed<N extends StateName> = Extract<State, { readonly name: N }>;

export type Input =
  | { readonly name: "card"; readonly number: string }
  /** A phone or card without a lasting number was held to a reader. */
  | { readonly name: "unusable-card"; readonly problem: Problem }
  | { readonly name: "key"; readonly key: TerminalKey }
  /** Typed on a screen with letters. */
  | { readonly name: "login"; readonly login: string; readonly secret: string }
  /** The same, of a job that is locked. */
  | { readonly name: "secret"; readonly secret: string }
  /** A word of an activity, typed on a screen with letters. */
  | { readonly name: "search"; readonly text: string }
  /** This message was read, said on a screen with a button for it. */
  | { readonly name: "read"; readonly message: string }
  | { readonly name: "tick" }
  /** A scan that the user waits for goes on: a quiet visit does not end before it. */
  | { readonly name: "stay" }
  /** Fell in, and is on the disk. `returnable`: coins can be given back here. */
  | { readonly name: "coin"; readonly amount: Money; readonly returnable: boolean }
  /** The copier beside the terminal is open; `pages` were made in this visit, for `amount`. */
  | { readonly name: "copied"; readonly pages: number; readonly amount: Money }
  /** The coins of this visit are asked back, by the lever of the device or on the screen. */
  | { readonly name: "give-back" }
  | { readonly name: "identify"; readonly queue: QueueName }
  /** A person wants one of the cards that are sold here. */
  | { readonly name: "buy-card"; readonly price: Money }
  /** A job or the credit of this user has changed. */
  | { readonly name: "changed"; readonly user: UserId }
  // Answers, each with the id of what was asked.
  | { readonly name: "known"; readonly id: number; readonly person: Person }
  /** The visit of a buyer, and what is in it already. */
  | { readonly name: "buyer"; readonly id: number; readonly person: Person; readonly paid: Money }
  | { readonly name: "sold"; readonly id: number; readonly login: string; readonly credit: Money }
  | { readonly name: "pin-right"; readonly id: number }
  | {
      readonly name: "listed";
      readonly id: number;
      readonly jobs: readonly ListedJob[];
      /** Queues whose documents the card prints, unless the user chose otherwise; absent: none. */
      readonly automatic?: readonly QueueName[];
      readonly userCredit?: CreditView;
      /** Cards can pay here. */
      readonly cards?: true;
      /** The copier beside the terminal opens once an activity is chosen. */
      readonly asksCopies?: true;
      readonly messages?: readonly Message[];
    }
  | {
      readonly name: "priced";
      readonly id: number;
      readonly prices: readonly PricedOffer[];
      readonly elsewhere?: ReadonlyMap<JobId, OtherPrinter>;
    }
  | {
      readonly name: "activities";
      readonly id: number;
      readonly found: readonly ActivityChoice[];
      readonly total: number;
    }
  | { readonly name: "deleted"; readonly id: number }
  | { readonly name: "unlocked"; readonly id: number }
  | { readonly name: "confirmed"; readonly id: number }
  /** `code`: for what no coins could be given, of this `amount`. */
  | { readonly name: "given-back"; readonly id: number; readonly code?: string; readonly amount?: Money }
  /** The card approved the amount, and it is credited. */
  | { readonly name: "paid"; readonly id: number }
  | { readonly name: "progress"; readonly id: number; readonly progress: Progress }
  | { readonly name: "ended"; readonly id: number; readonly settled: SettlementAnswer }
  | { readonly name: "failed"; readonly id: number; readonly problem: Problem };

export type InputName = Input["name"];
export type InputNamed<N extends InputName> = Extract<Input, { readonly name: N }>;

export type Effect =
  | { readonly name: "sign-in-by-card"; readonly id: number; readonly number: string }
  | { readonly name: "sign-in-by-code"; readonly id: number; readonly code: string }
  | {
      readonly name: "sign-in-by-login";
      readonly id: number;
      readonly login: string;
      readonly secret: string;
    }
  | { readonly name: "begin-sale"; readonly id: number }
  | { readonly name: "sell-card"; readonly id: number; readonly user: UserId }
  | { readonly name: "check-pin"; readonly id: number; readonly user: UserId; readonly pin: string }
  | { readonly name: "list"; readonly id: number; readonly user: UserId }
  | { readonly name: "price"; readonly id: number; readonly asks: readonly Ask[] }
  /** Activities that a user may choose, a page of them. */
  | {
      readonly name: "activities";
      readonly id: number;
      readonly of: ActivityOwner;
      readonly search: string;
      readonly from: number;
      /** Values of this extra field instead. */
      readonly field?: string;
    }
  | { readonly name: "release"; readonly id: number; readonly order: Order; readonly person: Person }
  /** Reports a refusal without an attempt to release: the terminal knew the price and the credit. */
  | {
      readonly name: "refused";
      readonly job: JobId;
      readonly printer: PrinterName;
      readonly refusal: Refusal;
      readonly person: Person;
    }
  | { readonly name: "stop"; readonly release: number }
  /** The user who watched this release has left. */
  | { readonly name: "leave"; readonly release: number }
  | { readonly name: "delete"; readonly id: number; readonly job: JobId; readonly person: Person }
  | {
      readonly name: "unlock";
      readonly id: number;
      readonly job: JobId;
      readonly secret: string;
      readonly person: Person;
    }
  | { readonly name: "confirm"; readonly id: number; readonly message: string; readonly person: Person }
  | { readonly name: "give-back"; readonly id: number; readonly amount: Money }
  | { readonly name: "pay-by-card"; readonly id: number; readonly user: UserId; readonly amount: Money }
  | { readonly name: "cancel-card" }
  /** Copies of this visit are for this activity. */
  | { readonly name: "copy-for"; readonly activity: string }
  | { readonly name: "signed-in"; readonly user: UserId }
  | { readonly name: "signed-out"; readonly user: UserId }
  /** Tick at this time, instead of any time named before; undefined: not at all. */
  | { readonly name: "wake"; readonly at?: number };

export interface Session {
  readonly terminal: TerminalName;
  readonly printers: readonly PrinterName[];
  readonly state: State;
  /** Releases of people who left, still printing. */
  readonly background: readonly PrintRun[];
  /** The next effect's id: larger than any before, so an answer meant for an earlier visit fits nothing. */
  readonly next: number;
  /** The card read last, when it was last read, and whether it was seen to lie on its reader: readers repeat themselves. */
  readonly card?: { readonly number: string; readonly at: number; readonly lies: boolean };
  /** A card was shown again where its owner was asked: to just what the screen showed. */
  readonly yes?: { readonly person: UserId; readonly to: string };
  /** Keys pressed while the box looked something up: they belong to the screen that follows. */
  readonly ahead?: readonly TerminalKey[];
  readonly wakeAt?: number;
}

/** Quiet time before the countdown to signing out. */
export const quietMs = 30_000;
export const countdownMs = 10_000;
/** Factor for both, for users who asked for more time. */
const moreTimes = 3;
/** Longer where a copier is open: people turn the pages of a book on its glass, and touch no key. */
export const quietFor = ({ person, copied }: Visit): number =>
  (person.moreTime || copied ? moreTimes : 1) * quietMs;
/** Returns the length of a visit's countdown in milliseconds: longer for a user who needs more time. */
export const countdownFor = ({ person }: Visit): number => (person.moreTime ? moreTimes : 1) * countdownMs;
/** A code or PIN begun and left lying is forgotten. */
export const entryMs = 20_000;
/** The accounts answer within a second, or cut off within 800 ms; past this something is broken, and the person is told. */
export const answerMs = 10_000;
/** A long document is looked into, once it is open: as long as that may take. */
export const unlockMs = 60_000;
/** Long enough for a two-line display to show the longest sentence once. */
export const messageMs = 20_000;
/** Long enough to look up and around a corridor. */
export const identifyMs = 10_000;
/** Automatic release lists nothing, so there is nothing to stay for but the sum. */
export const automaticResultMs = 8_000;
/** Card readers give up sooner by themselves. */
export const cardPayMs = 6 * 60_000;
/** A reader that repeats a card does it within this; a second try by hand takes longer. */
export const sameCardMs = 1_500;
/** A price that just changed under a falling finger is not accepted yet. */
export const readingMs = 700;
/** A key pressed sooner was meant for the list, and its message was not read: it comes again. */
export const messageReadMs = 1_500;
/**
 * Time at a stopped printer after which the visit ends, and the job with it: paper in the printer may be confidential. Delivery says when
 * stopping may be offered.
 */
export const stopGiveUpMs = 5 * 60_000;
/** Longest code or PIN that can be typed. */
export const mostDigits = 16;
/** Runs left behind by people who signed out. Each is one person's confirmed jobs, so more than this is a queue, not a corridor. */
export const mostBackground = 32;
/** Activities that a digit can choose. */
export const choicesOnPage = 9;
