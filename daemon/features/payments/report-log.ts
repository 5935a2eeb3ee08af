// Log of what providers reported to this box. A restore replaces the ledger and leaves this log, from which lost payments are booked again.
// It holds ids and amounts, no names.
import type { ContractName } from "../../domain/ids.ts";
import { type Payment, type PaymentReport, reviewedForMs } from "../../domain/payment.ts";
import type { NewPaymentFinding } from "../../domain/payment-finding.ts";
import { type Clock, dateOf } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import { type Folder, folderOf, type FolderParts } from "./folder.ts";

/** A report with the payment that it was booked for, if that was known; or a finding that came of no report. */
export type LoggedReport =
  | { readonly contract: ContractName; readonly report: PaymentReport; readonly payment?: Payment }
  | { readonly contract: ContractName; readonly finding: NewPaymentFinding };

/** Ends the entries of a finding whose cause has gone. */
interface Withdrawal {
  readonly withdrawn: string;
}

interface LogParts extends FolderParts {
  readonly clock: Pick<Clock, "now">;
  readonly log: Pick<Log, "warn">;
}

const fileOfDay = (at: number): string => `${dateOf(at).toISOString().slice(0, 10)}.jsonl`;

export class ReportLog {
  readonly #parts: LogParts;
  readonly #folder: Folder;

  constructor(parts: LogParts) {
    this.#parts = parts;
    this.#folder = folderOf(parts);
  }

  /** Resolves once the entry is durable. */
  async append(entry: LoggedReport | Withdrawal): Promise<void> {
    // The leading break ends a line that a loss of power has cut short.
    await this.#folder.append(fileOfDay(this.#parts.clock.now()), `\n${JSON.stringify(entry)}`);
  }

  /** Yields all reports, oldest first, and then the findings that were not withdrawn. */
  async *entries(): AsyncGenerator<LoggedReport> {
    const findings = new Map<string, LoggedReport>();
    for await (const entry of this.#lines()) {
      if ("withdrawn" in entry) findings.delete(entry.withdrawn);
      else if ("finding" in entry) findings.set(entry.finding.id, entry);
      else yield entry;
    }
    yield* findings.values();
  }

  async *#lines(): AsyncGenerator<LoggedReport | Withdrawal> {
    const { log } = this.#parts;
    for (const name of await this.#days())
      for (const line of (await this.#folder.read(name)).split("\n")) {
        const entry = line === "" ? undefined : parseLine(line);
        if (entry) yield entry;
        else if (line !== "") log.warn("a line of the payment log cannot be read", { file: name });
      }
  }

  /** Deletes the days that no backup is old enough to need. */
  async trim(): Promise<void> {
    const { clock } = this.#parts;
    const oldest = fileOfDay(clock.now() - reviewedForMs);
    for (const name of await this.#days()) if (name < oldest) await this.#folder.remove(name);
  }

  /** Reads a small note that is kept beside the log. undefined: there is none, or it is damaged. */
  async readNote<T>(name: string): Promise<T | undefined> {
    return parseLine<T>(await this.#folder.read(`${name}.json`).catch(() => ""));
  }

  async writeNote(name: string, note: unknown): Promise<void> {
    await this.#folder.replace(`${name}.json`, JSON.stringify(note));
  }

  async #days(): Promise<readonly string[]> {
    return (await this.#folder.names()).filter((name) => name.endsWith(".jsonl"));
  }
}

function parseLine<T = LoggedReport | Withdrawal>(line: string): T | undefined {
  try {
    return JSON.parse(line) as T;
  } catch {
    return undefined;
  }
}
