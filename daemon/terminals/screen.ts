// Describes what a terminal shows, as plain JSON. Text screens, two-line displays and the browser are all
// drawn from it. It never contains a secret, nor any digit of a sign-in code.

import type { AwayBox } from "#domain/boxes/away-box.ts";
import type { JobId, PrinterName, QueueName, TerminalName } from "#domain/ids.ts";
import type { RuledChange } from "#domain/jobs/charges/price.ts";
import type { ColorMode, PageLayout, Reflow, Sides } from "#domain/jobs/document.ts";
import type { Lock } from "#domain/jobs/job.ts";
import type { RestView } from "#domain/jobs/job-rest.ts";
import type { Finishing } from "#domain/jobs/options/finishings.ts";
import type { OptionName } from "#domain/jobs/options/option-choices.ts";
import type { OmittedOption } from "#domain/jobs/options/ticket-adaptation.ts";
import type { SizeChange } from "#domain/jobs/paper/size-change.ts";
import type { Offer } from "#domain/limits/offer.ts";
import type { Purse, PurseStanding } from "#domain/limits/purse.ts";
import type { RuleEffect } from "#domain/limits/rule-effect.ts";
import type { UsableAmount } from "#domain/money/account.ts";
import type { Money } from "#domain/money/money.ts";
import type { CopierSessionTotals } from "#domain/printers/copier.ts";
import type { CoinValues, CopyOffer, CopyPrices, GivenChange } from "#domain/printers/copy-offer.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { Progress } from "#printing/printers/drivers/driver-interface.ts";
import type { StoppedJob } from "./confirmed-job.ts";
import type { AwaitedConfirmation, UnconfirmedCopies } from "./copy-question.ts";
import type { NearestPrinter } from "./job-selection.ts";
import type { PayerView } from "./payer-choice.ts";
import type { Problem } from "./states-and-timeouts.ts";
import type { WalkUpScreen } from "./walk-up/walk-up-states.ts";
import type { WayView } from "./ways-out.ts";

/** The signed-in user. `credit` is absent for users with unlimited credit. */
export interface Header {
  readonly person: string;
  /** Set for a visitor, whom each screen names in its own language. */
  readonly visitor?: true;
  /** The language of a visitor's own page, which a touch screen takes on. */
  readonly visitorLanguage?: string;
  /** Set if a card, phone or code was turned away, because this session must end first. */
  readonly inUse?: true;
  readonly credit?: Money;
  /** What can be spent here now of the credit, or of the budget that pays, if that is another amount. */
  readonly usable?: UsableAmount;
  /** What a user with limited credit owes, whoever pays for the jobs that are shown. */
  readonly debt?: Money;
  /** Coins inserted during this session. */
  readonly coins?: { readonly amount: Money; readonly returnable: boolean };
  /** Set for a visitor beside a working coin slot. */
  readonly slot?: CoinValues;
  /** Set with `slot` if a phone can pay too. */
  readonly takesPhones?: true;
  /** Set for an account holder beside a working coin slot. */
  readonly takesCoins?: true;
  /** Set if missing credit can be paid by bank card. */
  readonly cards?: true;
  /** Set while the copier beside the terminal is unlocked: the pages copied so far, and their price. */
  readonly copied?: CopierSessionTotals;
  /** Set if there is a copier: the keypad key that opens it, and who pays if the user has several purses. */
  readonly copier?: { readonly key?: string; readonly pays?: PurseStanding };
  /** Present on the screens from which a touch prints. */
  readonly order?: OrderView;
  /** The printers that the open or selected jobs would go to. */
  readonly at?: readonly PrinterName[];
}

/** What the print key of a touch screen is about. */
export interface OrderView {
  readonly rows: readonly RowView[];
  /** The number, sides and price of those of `rows` that would print now. */
  readonly count: number;
  readonly impressions: number;
  readonly total: Money;
  readonly missing?: Money;
  readonly repriced: boolean;
  readonly printers: readonly PrinterChoice[];
}

export interface PrinterChoice {
  readonly printer: PrinterName;
  readonly price?: Money;
  readonly refusal?: Refusal;
}

export interface RowView {
  readonly job: JobId;
  readonly title: string;
  /** Set if the document is someone else's: the user can print it, but not change or delete it. */
  readonly owner?: string;
  readonly chosen: boolean;
  /** Printed sides, or the document's page count if there is no quote. */
  readonly impressions?: number;
  readonly color: boolean;
  /** How many of the quote's sides are in colour, if any. */
  readonly impressionsColor?: number;
  /** The sizes of the document's pages, such as "A1", unless all have the usual one. */
  readonly pageSizes?: string;
  readonly twoSided?: true;
  readonly copies: number;
  readonly printer?: PrinterName;
  readonly price?: Money;
  /** What quotas offer of the job. `price` is what remains to be paid. */
  readonly offer?: Offer;
  /** The budget that pays, or the establishment. */
  readonly paidBy?: PurseStanding;
  readonly refusal?: Refusal;
  /** All that keeps the job from printing, if `refusal` does not say it alone. */
  readonly obstacles?: readonly Refusal[];
  /** Keywords for why the job's printer cannot print now. */
  readonly stopped?: readonly string[];
  /** Options of the job that its printer will not apply. */
  readonly leavesOut?: readonly OmittedOption[];
  /** Changes of size. Printing agrees to them, so they must be on the screen before the key that prints. */
  readonly resized?: readonly SizeChange[];
  /** Set if the box cannot draw the pages, so that their colour is estimated for the price. */
  readonly colorEstimated?: true;
  readonly reflow?: Reflow;
  /** Set if the box that holds the document is unreachable, so that no printer can print it now. */
  readonly away?: AwayBox;
  /** Changes that the site's rules make to the job. */
  readonly ruled?: readonly RuledChange[];
  /** The label of the activity that the job counts for, if its owner has a choice. */
  readonly activity?: string;
  /** The activity (an organisational unit) that a print rule charges the job to. */
  readonly ruledActivity?: string;
  /** The nearest printer that could print the job instead; its `here` is set if it is at this terminal. */
  readonly nearest?: NearestPrinter;
  /** The document is still being inspected. */
  readonly checking: boolean;
  readonly sentTwice?: true;
  /** Set if the job came in a mail whose sender could not be verified. */
  readonly unverified?: true;
  /** Present if the job is the rest of a stopped print. */
  readonly rest?: RestView;
  /** The kind of secret that must be typed before the job is printed. */
  readonly lock?: Lock;
}

export interface EndedView {
  readonly title: string;
  readonly printer: PrinterName;
  readonly expected: number;
  readonly impressions?: number;
  /** What its pages cost their payer, who may be a budget or the establishment. */
  readonly charged?: Money;
  readonly refunded?: Money;
  /** The job is still held, because nothing was printed or it was not tried. */
  readonly waits: boolean;
  /** Keywords for why the job did not come out whole, or not as asked. */
  readonly reasons?: readonly string[];
  /** Why a person should review the job, as a key of the translated texts. */
  readonly review?: string;
  /** Present if the rest of the job waits. */
  readonly rest?: RestView;
  readonly problem?: Problem;
}

export interface ProgressView {
  readonly title: string;
  readonly printer: PrinterName;
  readonly place: number;
  readonly of: number;
  readonly expected: number;
  readonly impressions?: number;
  readonly progress?: Progress["state"];
  /** Number of jobs ahead of this one, while it waits for them. */
  readonly ahead?: number;
  readonly reasons: readonly string[];
  readonly stopping: boolean;
  /** Set if the printer may print the rest even after the job is cancelled. */
  readonly keeps?: true;
  /** Set if the key 3 cancels the print, to finish it at another printer. */
  readonly resumable?: true;
}

/** A print that continues after its user has left. Neither its owner nor its title is shown. */
export interface BackgroundPrint {
  readonly printer: PrinterName;
  readonly impressions: number;
  readonly expected: number;
  /** The printer has stopped, or is in too much trouble to take the print. */
  readonly stopped: boolean;
}

interface TerminalPrinters {
  readonly printers: readonly PrinterName[];
  /** Prints that continue in the background, if any. */
  readonly behind?: readonly BackgroundPrint[];
}

export type Screen =
  | (WalkUpScreen & Header)
  /**
   * The idle screen. `cutOff` is set if the box cannot reach any voting box of the cluster. `sellsCards` is
   * the price at which the # key buys a card.
   */
  | ({
      readonly state: "idle";
      readonly terminal: TerminalName;
      readonly cutOff?: true;
      readonly photocopySuspended?: true;
      /** Set while the copier makes copies that are charged to nobody. */
      readonly ownerlessCopies?: true;
      readonly confirmsCopies?: AwaitedConfirmation;
      readonly sellsCards?: Money;
      /** Set where people photocopy without an account. */
      readonly photocopy?: CopyOffer;
    } & TerminalPrinters)
  /** Like "idle", but also names the queue that prints at this terminal. */
  | ({ readonly state: "identify"; readonly queue: QueueName } & TerminalPrinters)
  /** `voucher` is the sum of the vouchers typed so far. With `copies`, # opens the copier with it. */
  | { readonly state: "code"; readonly digits: number; readonly voucher?: Money; readonly copies?: true }
  | { readonly state: "checking" }
  // Does not name the card's owner, so that someone who finds a card learns nothing.
  | {
      readonly state: "pin";
      readonly digits: number;
      readonly takesPassword?: true;
      readonly problem?: Problem;
    }
  | { readonly state: "message"; readonly problem: Problem }
  | ({ readonly state: "opening" } & Header)
  | ({
      readonly state: "told";
      readonly message: Message;
      readonly place: number;
      readonly of: number;
      /** Always false, because the keypad is never blocked while a message's confirmation is being saved. */
      readonly busy: boolean;
      /** Number of documents in the job list, which digit keys can select from this screen. */
      readonly jobs: number;
    } & Header)
  | ({
      readonly state: "list";
      readonly rows: readonly RowView[];
      readonly jobs: number;
      /** The rows of all pages, if there are several. A touch screen makes pages of its own size. */
      readonly allRows?: readonly RowView[];
      readonly unlisted: number;
      readonly chosen: number;
      /** Number of documents that "select all" would add. */
      readonly choosable: number;
      readonly total: Money;
      readonly page: number;
      readonly pages: number;
      /** Set for a user who has an account and pays in advance. */
      readonly prepays?: true;
      /** The printed documents that can be printed again. The keypad's `key` brings back the first. */
      readonly kept?: {
        readonly key?: string;
        readonly documents: readonly Pick<RowView, "job" | "title">[];
      };
      /** The box is cut off, so the list may lack what other boxes hold. */
      readonly cutOff?: true;
      /** The terminal has no printer, so the list is empty whatever is waiting. */
      readonly noPrinter?: true;
      /** Print was pressed with nothing selected. */
      readonly unchosen?: true;
      /** The open copier is shown in the list's place. */
      readonly forCopies?: true;
      readonly copyPrices?: CopyPrices;
      /** The payers that have a key there. Absent if there is no choice. */
      readonly copyPayers?: { readonly choices: readonly PurseStanding[]; readonly hasOthers?: true };
      readonly ownerlessCopies?: true;
      /** Who pays for copies at the copier. */
      readonly payer?: PayerView;
    } & Header)
  | ({
      readonly state: "job";
      readonly row: RowView;
      readonly options: Options;
      readonly payer?: PayerView;
      /** The keys that print the job for another activity. */
      readonly activityKeys?: string;
      /** Set if a touch screen may show the job's sides. */
      readonly hasPreview?: true;
      /** Set if there are further options that do not fit on the screen. */
      readonly more?: true;
      /** The changes after which the job would print, if it is refused or lacks credit. */
      readonly ways?: readonly WayView[];
      readonly missing?: Money;
      readonly repriced: boolean;
      /** Set if the user can also confirm by tapping the same card a second time. */
      readonly takesCard?: true;
    } & Header)
  /** The screen for typing the number of copies. `now` is the number that applies if nothing is typed. */
  | ({
      readonly state: "copies";
      readonly title: string;
      readonly now: number;
      readonly digits: string;
    } & Header)
  /** The screen for typing the first page to print or, if `from` is set, the last page. */
  | ({
      readonly state: "pages";
      readonly title: string;
      readonly now: number;
      readonly digits: string;
      readonly from?: number;
      /** Present if the screen asks instead where the rest of a stopped print begins. */
      readonly resume?: { readonly asks: "copy" | "page"; readonly rest: RestView };
    } & Header)
  /**
   * One page of a job's print options. If `option` is set, the page lists the values of that option instead.
   * The digit keys 1 to 4 choose from the page.
   */
  | ({
      readonly state: "choices";
      readonly option?: OptionName;
      readonly entries: readonly ChoiceEntry[];
      readonly page: number;
      readonly pages: number;
      readonly price?: Money;
    } & Header)
  | ({
      readonly state: "secret";
      readonly lock: Lock;
      readonly title: string;
      readonly digits: number;
      /** The secret is being checked. */
      readonly busy: boolean;
      readonly problem?: Problem;
    } & Header)
  /** Asks who pays for documents or, with `copies`, for copies. The digit keys 1 to 4 choose from the page. */
  | ({
      readonly state: "payer";
      readonly choices: readonly PurseStanding[];
      readonly chosen?: Purse;
      /** Set if the pages do not have all the budgets that the user may charge. */
      readonly hasMore?: true;
      readonly copies?: true;
      readonly page: number;
      readonly pages: number;
    } & Header)
  | ({
      readonly state: "basket";
      /** Present if the rows are what a stopped print has left. */
      readonly stop?: StoppedJob;
      readonly payer?: PayerView;
      readonly rows: readonly RowView[];
      readonly total: Money;
      readonly impressions: number;
      readonly missing?: Money;
      readonly covered?: { readonly count: number; readonly impressions: number; readonly total: Money };
      readonly otherPrinter: boolean;
      readonly repriced: boolean;
      readonly takesCard?: true;
      /**
       * Set if a card tap opened this summary of the selected jobs (the basket). Digit keys then select jobs
       * as on the job list, instead of deleting jobs or changing the printer.
       */
      readonly digitsChoose?: true;
    } & Header)
  /** The screen for giving change. It names neither coins nor a voucher while they are still being paid out. */
  | ({ readonly state: "change"; readonly problem?: Problem } & GivenChange & Header)
  /**
   * The screen for buying a card. `ready`: the inserted coins cover the price. `busy`: the card is being
   * dispensed. `login` and `balance` are set once the card is sold.
   */
  | ({
      readonly state: "card-sale";
      readonly price: Money;
      readonly ready: boolean;
      readonly busy: boolean;
      readonly login?: string;
      readonly balance?: Money;
    } & Header)
  | ({ readonly state: "paying"; readonly amount: Money; readonly forCopies?: true } & Header)
  | ({ readonly state: "deleting"; readonly titles: readonly string[]; readonly busy: boolean } & Header)
  | ({ readonly state: "notice"; readonly problem: Problem; readonly jobs: number } & Header)
  | ({
      readonly state: "releasing";
      /** Set while a question may still come. Nothing prints yet, and no screen may say that it does. */
      readonly preparing?: true;
      /** The first of the confirmed documents that was refused. */
      readonly refused?: { readonly title: string; readonly problem: Problem };
    } & ProgressView &
      Header)
  | ({
      readonly state: "stopped";
      readonly mayStop: boolean;
      /** The printers at which a touch can finish the print. */
      readonly others?: readonly PrinterName[];
      readonly restPrices?: readonly PrinterChoice[];
    } & ProgressView &
      Header)
  | ({
      readonly state: "price-changed";
      readonly job?: JobId;
      readonly title: string;
      readonly printer: PrinterName;
      readonly before: Money;
      readonly total: Money;
      /** Present if the rules now have a different effect than was shown. */
      readonly effect?: RuleEffect;
      /** Present if somebody else pays than was shown. */
      readonly paidBy?: PurseStanding;
      /** Set if the price is higher because a cut keeps offered pages away. */
      readonly cutOff?: true;
    } & Header)
  /**
   * A yes/no question, or a list to choose from if `choices` is set. `copies` is set if the question is about
   * copies at the copier instead of a document. `total` is how many activities were found; the 0 key shows
   * the next page of them.
   */
  | ({
      readonly state: "question";
      /** Tells apart the questions about documents of the same title. */
      readonly job?: JobId;
      readonly title: string;
      readonly copies?: true;
      readonly text: string;
      /** The price at which a yes prints. */
      readonly price?: Money;
      /** The activity code that was typed in the print dialog, and why it cannot be used. */
      readonly doubt?: { readonly account: string; readonly why: "unknown" | "ambiguous" | "closed" };
      readonly choices?: readonly string[];
      /** The choice for an earlier document, which the # key takes for this one and all that follow. */
      readonly same?: string;
      readonly total?: number;
      readonly search?: string;
    } & Header)
  | ({
      readonly state: "result";
      readonly ended: readonly EndedView[];
      /** Set if what was printed cost nothing because it was offered. */
      readonly offered?: true;
      readonly impressions: number;
      readonly charged: Money;
      readonly refunded: Money;
      readonly waiting: number;
      /** Seconds until the session ends. */
      readonly seconds: number;
      /** Set if the waiting documents stay hidden until the next card tap. */
      readonly sealed?: true;
    } & Header)
  /** Asks whether copies are this person's. `signedOut` is set once their session has ended beneath the question. */
  | ({ readonly state: "copy-question"; readonly signedOut?: true } & Omit<UnconfirmedCopies, "user"> &
      Header)
  | { readonly state: "countdown"; readonly seconds: number; readonly under: Screen };

/** The options that the user can change; an absent one does not apply to this job. */
export interface Options {
  readonly copies: number;
  /**
   * The colour change that the screen offers. "color" restores the colour that a print rule removed. "black"
   * is offered if the job is refused only because it is in colour.
   */
  readonly offers?: "color" | "black";
  readonly color?: ColorMode;
  readonly sides?: Sides;
  /** The options whose value a rule or the printer has decided, against what the document asks for. */
  readonly imposed?: readonly ("color" | "sides")[];
  readonly otherPrinter: boolean;
  readonly finishing?: Finishing;
  readonly finishings?: readonly Finishing[];
  /** The price in black of a job that is in colour, and the reverse. */
  readonly otherColorPrice?: Money;
  readonly sheets?: number;
  /** Present if exactly two purses can pay, which then fit side by side. */
  readonly payers?: readonly PurseStanding[];
  /** The page range as users write it; empty means all pages. */
  readonly pages?: string;
  readonly layout?: PageLayout;
  /** The print options that are set; absent if this terminal's printers have none. */
  readonly printOptions?: readonly ChoiceEntry[];
}

/** A print option with one of its values. */
export interface ChoiceEntry {
  readonly option: OptionName;
  readonly value: string;
  /** In a list of values, marks the job's current value. */
  readonly chosen?: true;
}

/** Says whether a screen, or the one that its countdown covers, has turned somebody away. */
export const saysInUse = (screen: Screen): boolean =>
  "inUse" in (screen.state === "countdown" ? screen.under : screen);

export const isPreparing = (screen: Screen): boolean =>
  screen.state === "releasing" && screen.preparing === true;

export type ScreenOf<S extends Screen["state"]> = Extract<Screen, { readonly state: S }>;
