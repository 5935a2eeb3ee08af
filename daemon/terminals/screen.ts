// Screen of a terminal as data: text, two-line displays and the browser draw the same. PURE and JSON: no secret, no digit of a code.
import type { ColorMode, PageLayout, Sides } from "../domain/document.ts";
import type { Finishing } from "../domain/finishes.ts";
import type { JobId, PrinterName, QueueName, TerminalName } from "../domain/ids.ts";
import type { Lock } from "../domain/job.ts";
import type { Message } from "../domain/message.ts";
import type { Money } from "../domain/money.ts";
import type { RuledChange } from "../domain/price.ts";
import type { RuleEffect } from "../domain/rule-effect.ts";
import type { Refusal } from "../domain/refusal.ts";
import type { OptionName } from "../domain/option-choices.ts";
import type { OmittedOption } from "../domain/printing.ts";
import type { Progress } from "../printing/printers/drivers/contract.ts";
import type { AwayBox } from "../words/away.ts";
import type { Problem } from "./states.ts";
import type { NearestPrinter } from "./visit.ts";

/** Signed-in user. `credit` is absent for those who need none. */
export interface Header {
  readonly person: string;
  readonly credit?: Money;
  /** Coins that fell in during this visit. */
  readonly coins?: { readonly amount: Money; readonly returnable: boolean };
  /** A card can pay what the credit lacks. */
  readonly cards?: true;
  /** The copier beside the terminal is open: pages made there, and their price. */
  readonly copied?: { readonly pages: number; readonly amount: Money };
}

export interface RowView {
  readonly job: JobId;
  readonly title: string;
  /** Owner of a document that is not the user's own: it can be printed, and neither changed nor deleted. */
  readonly owner?: string;
  readonly chosen: boolean;
  /** Sides of paper; the document's pages where there is no price to count them. */
  readonly impressions?: number;
  readonly color: boolean;
  readonly copies: number;
  readonly printer?: PrinterName;
  readonly price?: Money;
  readonly refusal?: Refusal;
  /** Reasons why its printer does not print now, in keywords. */
  readonly stopped?: readonly string[];
  /** Differences between the document and what its printer puts out. */
  readonly leavesOut?: readonly OmittedOption[];
  /** Its document cannot be had now, at any printer. */
  readonly away?: AwayBox;
  /** Changes by the rules of the place. */
  readonly ruled?: readonly RuledChange[];
  /** Activity that a rule charges it to. */
  readonly ruledActivity?: string;
  /** Nearest printer that could take it instead; `here`: at this terminal. */
  readonly nearest?: NearestPrinter;
  /** Still being looked into. */
  readonly checking: boolean;
  readonly sentTwice?: true;
  /** Secret that must be typed before it is printed. */
  readonly lock?: Lock;
}

export interface EndedView {
  readonly title: string;
  readonly printer: PrinterName;
  readonly expected: number;
  readonly impressions?: number;
  readonly charged?: Money;
  readonly refunded?: Money;
  /** The job waits as before: nothing came out, or it was not tried. */
  readonly waits: boolean;
  /** Reasons why nothing came out, in keywords. */
  readonly reasons?: readonly string[];
  /** The reason a person should look at it, by its key in the words. */
  readonly review?: string;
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
  /** Jobs before this one, while it waits for them. */
  readonly ahead?: number;
  readonly reasons: readonly string[];
  readonly stopping: boolean;
  /** Stopped, the printer may print the rest nevertheless. */
  readonly keeps?: true;
}

/** Print of a user who left: neither its owner nor its title is shown. */
export interface BackgroundPrint {
  readonly printer: PrinterName;
  readonly impressions: number;
  readonly expected: number;
  /** Its printer has stopped. */
  readonly stopped: boolean;
}

interface TerminalPrinters {
  readonly printers: readonly PrinterName[];
  /** Absent: nothing. */
  readonly behind?: readonly BackgroundPrint[];
}

export type Screen =
  /** `cutOff`: the box is, from those that decide. `sellsCards`: # buys one, for this price. */
  | ({
      readonly state: "idle";
      readonly terminal: TerminalName;
      readonly cutOff?: true;
      readonly sellsCards?: Money;
    } & TerminalPrinters)
  /** The same, and which queue prints beside it. */
  | ({ readonly state: "identify"; readonly queue: QueueName } & TerminalPrinters)
  | { readonly state: "code"; readonly digits: number }
  | { readonly state: "checking" }
  // Not whose: a found card does not tell its owner's name.
  | { readonly state: "pin"; readonly digits: number; readonly problem?: Problem }
  | { readonly state: "message"; readonly problem: Problem }
  | ({ readonly state: "opening" } & Header)
  | ({
      readonly state: "told";
      readonly message: Message;
      readonly place: number;
      readonly of: number;
      /** Always false: no key waits for a message. */
      readonly busy: boolean;
      /** Number of documents that the list's keys choose from. */
      readonly jobs: number;
    } & Header)
  | ({
      readonly state: "list";
      readonly rows: readonly RowView[];
      readonly jobs: number;
      readonly unlisted: number;
      readonly chosen: number;
      /** Number of documents that "all" would add. */
      readonly choosable: number;
      readonly total: Money;
      readonly page: number;
      readonly pages: number;
      /** Print was pressed with nothing chosen. */
      readonly unchosen?: true;
    } & Header)
  | ({
      readonly state: "job";
      readonly row: RowView;
      readonly options: Options;
      /** Further entries follow where there is no room for all. */
      readonly more?: true;
      readonly missing?: Money;
      readonly repriced: boolean;
      /** The same card again says yes, too. */
      readonly takesCard?: true;
    } & Header)
  /** Field for the number of copies. `now`: the number that holds where nothing is typed. */
  | ({
      readonly state: "copies";
      readonly title: string;
      readonly now: number;
      readonly digits: string;
    } & Header)
  /** The first page to be printed; with `from`, the last one. */
  | ({
      readonly state: "pages";
      readonly title: string;
      readonly now: number;
      readonly digits: string;
      readonly from?: number;
    } & Header)
  /** A page of a job's print options; with `option`, of that option's values. The digits 1 to 4 choose an entry. */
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
  | ({
      readonly state: "basket";
      readonly rows: readonly RowView[];
      readonly total: Money;
      readonly impressions: number;
      readonly missing?: Money;
      readonly covered?: { readonly count: number; readonly impressions: number; readonly total: Money };
      readonly otherPrinter: boolean;
      readonly repriced: boolean;
      readonly takesCard?: true;
      /** The card alone led here: digits choose as on the list, and delete or move nothing. */
      readonly digitsChoose?: true;
    } & Header)
  /** Without a code, change is coming. */
  | ({
      readonly state: "change";
      readonly code?: string;
      readonly amount?: Money;
      readonly problem?: Problem;
    } & Header)
  /** `ready`: the coins cover it. `busy`: it is coming. `login`, `balance`: it is theirs. */
  | ({
      readonly state: "card-sale";
      readonly price: Money;
      readonly ready: boolean;
      readonly busy: boolean;
      readonly login?: string;
      readonly balance?: Money;
    } & Header)
  | ({ readonly state: "paying"; readonly amount: Money } & Header)
  | ({ readonly state: "deleting"; readonly titles: readonly string[]; readonly busy: boolean } & Header)
  | ({ readonly state: "notice"; readonly problem: Problem; readonly jobs: number } & Header)
  | ({ readonly state: "releasing" } & ProgressView & Header)
  | ({ readonly state: "stopped"; readonly mayStop: boolean } & ProgressView & Header)
  | ({
      readonly state: "price-changed";
      readonly title: string;
      readonly printer: PrinterName;
      readonly before: Money;
      readonly total: Money;
      /** Present where the rules do something else than was shown. */
      readonly effect?: RuleEffect;
    } & Header)
  /** `copies`: it is about those at the copier, not about a document. Without `choices` it is answered by yes. `total`: activities that were found, of which 0 shows the next ones. */
  | ({
      readonly state: "question";
      readonly title: string;
      readonly copies?: true;
      readonly text: string;
      readonly choices?: readonly string[];
      readonly total?: number;
      readonly search?: string;
    } & Header)
  | ({
      readonly state: "result";
      readonly ended: readonly EndedView[];
      readonly impressions: number;
      readonly charged: Money;
      readonly refunded: Money;
      readonly waiting: number;
      /** # asks for the activity of copies. */
      readonly copies?: true;
      /** Waiting documents are shown after the next card only. */
      readonly sealed?: true;
    } & Header)
  | { readonly state: "countdown"; readonly seconds: number; readonly under: Screen };

/** Options that can be changed; an absent one means nothing for this job. */
export interface Options {
  readonly copies: number;
  /** Change of colours that is offered: those back that a rule took away, or black where only colour is refused. */
  readonly offers?: "color" | "black";
  readonly color?: ColorMode;
  readonly sides?: Sides;
  readonly otherPrinter: boolean;
  readonly finishing?: Finishing;
  /** Page range as users write it; empty: all. */
  readonly pages?: string;
  readonly layout?: PageLayout;
  /** The print options that are set; absent: the printers here have none. */
  readonly printOptions?: readonly ChoiceEntry[];
}

/** A print option with one of its values. */
export interface ChoiceEntry {
  readonly option: OptionName;
  readonly value: string;
  /** In a list of values: the one that the job has. */
  readonly chosen?: true;
}

export type ScreenOf<S extends Screen["state"]> = Extract<Screen, { readonly state: S }>;
