// Prices the copies, scans and faxes of a copier, and says who may make them.

import type { CopierName, PrinterName } from "#domain/ids.ts";
import { quoteCopies, type UserPrices } from "#domain/jobs/charges/price.ts";
import type { Tally } from "#domain/jobs/document.ts";
import { rightByScanTarget } from "#domain/jobs/scans/scan.ts";
import type { PrinterFunction } from "#domain/limits/access-right.ts";
import { type SideSequence, toCopySequence } from "#domain/limits/offered-pages.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { suspensionOf } from "#domain/people/suspension.ts";
import type { User } from "#domain/people/user.ts";
import type { Copier, CopierFunction, CopierService } from "#domain/printers/copier.ts";
import { defaultPrice } from "../decide/jobs/price-profiles.ts";
import { type CopyVerdict, judgeCopies } from "../decide/printers/copier-rules.ts";
import { judgeStoredRight } from "../limits/rights.ts";
import { groupsOf } from "../people/groups.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader, TimedReader } from "../storage/transaction-view.ts";
import {
  type PagesToPrice,
  type PricedMachine,
  type PricedPages,
  pricePages,
  pricesAtMachine,
} from "./pricing.ts";

export interface CopiedPages {
  readonly service: CopierService;
  readonly sides: Tally;
  /** The activity that the person chose. */
  readonly activity?: string;
  /** Who the person chose to pay. The preset purse pays instead of one that they do not have. */
  readonly purse?: Purse;
  /** Time of the last page in ms since 1970. Defaults to now. */
  readonly madeAt?: number;
}

/** Some sides to be priced apart. The print rules still judge all of them. */
type PartOfCopies = Pick<CopiedPages, "sides"> & Pick<PagesToPrice, "paidBy">;

export interface PricedCopies extends PricedPages {
  readonly profile: UserPrices;
  readonly listSides: () => SideSequence;
  /** What the print rules and the opening hours say of a person's copies. */
  readonly verdict: CopyVerdict | undefined;
}

/** The quote of a scan or a fax has no sides, because quotas count only their price. */
export function priceCopies(
  view: TimedReader,
  copier: Copier,
  user: User | undefined,
  pages: CopiedPages & { readonly part?: PartOfCopies },
): PricedCopies {
  const { service, activity, madeAt: at = view.at, part } = pages;
  const { sides } = part ?? pages;
  const own = pricesAtMachine(view, user, machineOf(view, copier));
  const verdict =
    user && service === "copy"
      ? judgeCopies(view, { copier, user, own, sides: pages.sides, at, activity })
      : undefined;
  const profile = verdict?.prices ?? own;
  const quote = quoteCopies(service, sides, profile);
  const listSides = (): SideSequence => toCopySequence(service, sides, profile);
  const priced = pricePages(view, {
    payer: user,
    named: pages,
    paidBy: part?.paidBy,
    ruledActivity: verdict?.activity,
    listed: service === "copy" ? quote : { ...quote, impressions: 0, impressionsColor: 0 },
    listSides,
    shortfall: "owe",
  });
  return { ...priced, profile, listSides, verdict };
}

/** A copier has the rights of the printer that is the same machine, and its prices unless it has its own. */
export function machineOf(view: KeyReader, copier: Copier): PricedMachine {
  const printer = copier.printer && view.get(keys.printer(copier.printer));
  const name = copier.printer ?? (copier.name as string as PrinterName);
  return { ...printer, name, price: copier.price ?? printer?.price ?? defaultPrice };
}

/**
 * Says whether a person may use a function. The screens and the lock ask here beforehand, and the booking afterwards.
 * Copies need the `verdict` of the rules and hours. A scan needs the right to any destination, because a copier's
 * counter does not show where it went.
 */
export function mayUseCopierFunction(
  view: TimedReader,
  copier: Copier,
  user: User,
  used: CopierFunction | "ifax",
  verdict: CopyVerdict | undefined,
): boolean {
  if (suspensionOf(user, view.at)) return false;
  if (used === "copy" && !verdict?.allowed) return false;
  if (used === "copy-color" && !verdict?.allowsColor) return false;
  const rights: readonly PrinterFunction[] = used === "scan" ? Object.values(rightByScanTarget) : [used];
  return rights.some(
    (each) => judgeStoredRight(view, groupsOf(view, user), each, machineOf(view, copier)).allowed,
  );
}

/** A scanner that is not set up as a copier gets a placeholder record. */
export const copierNamed = (view: KeyReader, name: CopierName): Copier =>
  view.get(keys.copier(name)) ?? { name, address: "", interface: "none" };
