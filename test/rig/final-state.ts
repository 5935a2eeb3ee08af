// Collects the final state for the audit once all faults are healed: each box's ledger, users and jobs, and
// the printed paper.
import { createHash } from "node:crypto";
import type { Row } from "#domain/money/ledger.ts";
import { systemClock } from "#runtime/clock.ts";
import type { PaperEntry } from "#test/fakes/printer.ts";
import { type Site, until } from "./site.ts";
import { department } from "./workload.ts";

export interface Credit {
  readonly login: string;
  readonly balance: number;
  readonly reserved: number;
}

export interface LiveJob {
  readonly number: number;
  readonly title: string;
  readonly state: string;
}

/** The final state of one box. */
export interface BoxFacts {
  readonly name: string;
  readonly id: string;
  readonly isObserver?: boolean;
  /** Exact output of `ledger dump --json`. */
  readonly dump: string;
  readonly credits: readonly Credit[];
  readonly jobs: readonly LiveJob[];
  /** Pages that the department's quota counted. */
  readonly counted?: number;
  readonly verification: { readonly ok: boolean; readonly sentence?: string };
}

export interface SiteFacts {
  readonly boxes: readonly BoxFacts[];
  readonly paper: readonly PaperEntry[];
}

export const rowsOf = ({ dump }: Pick<BoxFacts, "dump">): Row[] =>
  dump
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line) as Row);

/** Time that the boxes get to settle after healing. After it, their state is audited as it is. */
const settledWithinMs = 180_000;
const pollMs = 500;

/**
 * Waits until no job is printing, no credit is reserved and all boxes have the same ledger, in two
 * consecutive checks. Returns the final state of the boxes.
 */
export async function waitForFinalState(site: Site): Promise<SiteFacts> {
  const end = systemClock.monotonic() + settledWithinMs;
  for (let before = ""; ;) {
    const boxes = await Promise.all(site.stations.map((_, i) => readCreditsAndJobs(site, i)));
    const isLate = systemClock.monotonic() > end;
    // Read the ledgers only once no job is printing and nothing is reserved, because ledgers are large after
    // a long run.
    if (isLate || boxes.every(isQuiet)) {
      const dumps = await Promise.all(site.stations.map((_, i) => readLedgerDump(site, i)));
      const now = JSON.stringify([
        boxes,
        dumps.map((dump) => createHash("sha256").update(dump).digest("hex")),
      ]);
      if (isLate || (new Set(dumps).size === 1 && now === before)) {
        const shown = boxes.map(async (box, i) => ({
          ...box,
          dump: dumps[i] ?? "",
          verification: await readVerification(site, i),
        }));
        return { boxes: await Promise.all(shown), paper: [...site.printer.paper] };
      }
      before = now;
    }
    await systemClock.sleep(pollMs);
  }
}

type QuietFacts = Omit<BoxFacts, "dump" | "verification">;

const isQuiet = ({ credits, jobs }: QuietFacts): boolean =>
  credits.every(({ reserved }) => reserved === 0) && jobs.every(({ state }) => state === "pending-held");

async function readCreditsAndJobs(site: Site, i: number): Promise<QuietFacts> {
  const { name, id } = site.at(i);
  return {
    name,
    id,
    isObserver: !site.members.voters.includes(name),
    credits: await readWholeList<Credit>(site, i, "users", ["login", "balance", "reserved"]),
    jobs: await readWholeList<LiveJob>(site, i, "jobs", ["number", "title", "state"]),
    counted: await countedPages(site, i),
  };
}

async function countedPages(site: Site, i: number): Promise<number> {
  const { lines } = (await site.sendWithRetries(i, "GET", `quotas/department/${department}`)) as {
    readonly lines: readonly { readonly used: number }[];
  };
  return lines[0]?.used ?? 0;
}

async function readLedgerDump(site: Site, i: number): Promise<string> {
  const { name, box } = site.at(i);
  const read = async (): Promise<{ text: string } | undefined> =>
    box && { text: await textOf(box.client.rawLines("GET /api/v1/ledger/rows", {})) };
  return (await until(read, `${name}'s books`)).text;
}

const readVerification = async (site: Site, i: number): Promise<BoxFacts["verification"]> =>
  (await site.sendWithRetries(i, "GET", "ledger/verification")) as BoxFacts["verification"];

const maxPageSize = 1_000;

/** Reads all pages of a paginated API list, keeping only the named fields of each item. */
async function readWholeList<T>(
  site: Site,
  i: number,
  list: string,
  names: readonly (keyof T & string)[],
): Promise<T[]> {
  const found: T[] = [];
  for (let after = ""; ;) {
    const page = await site.sendWithRetries(
      i,
      "GET",
      `${list}?limit=${maxPageSize}${after && `&after=${encodeURIComponent(after)}`}`,
    );
    for (const entry of page[list] as T[])
      found.push(Object.fromEntries(names.map((name) => [name, entry[name]])) as T);
    if (page["next"] === undefined) return found;
    after = String(page["next"]);
  }
}

async function textOf(lines: AsyncIterable<string>): Promise<string> {
  const read: string[] = [];
  for await (const line of lines) read.push(line);
  return read.join("\n");
}
