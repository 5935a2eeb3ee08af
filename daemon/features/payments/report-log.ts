// A log of what payment providers reported to this box. Restoring a backup does not replace it, so payments
// lost in the restore can be booked again. It holds ids and amounts but no names.
import type { z } from "zod";
import type { ContractName } from "#domain/ids.ts";
import { type Payment, type PaymentReport, reversalWindowMs } from "#domain/money/payment.ts";
import type { NewPaymentFinding } from "#domain/money/payment-finding.ts";
import { type Clock, dateOf } from "#runtime/clock.ts";
import { parseAppendedLine } from "#runtime/formats/appended-line.ts";
import { parseJsonFile } from "#runtime/formats/json-file.ts";
import type { Log } from "#runtime/logs/log.ts";
import { type DurableFolder, type FolderParts, openDurableFolder } from "./folder.ts";

/**
 * One entry in the log. It is either a provider's report together with its payment (if known), or a problem
 * for an administrator (a finding) that came without a report.
 */
export type LoggedReport =
  | { readonly contract: ContractName; readonly report: PaymentReport; readonly payment?: Payment }
  | { readonly contract: ContractName; readonly finding: NewPaymentFinding };

/**
 * A log entry that says that a payment problem listed for an administrator (a finding) is resolved. It
 * cancels the earlier log entries about that problem.
 */
interface Withdrawal {
  readonly withdrawn: string;
}

interface LogParts extends FolderParts {
  readonly clock: Pick<Clock, "now">;
  readonly log: Pick<Log, "warn">;
}

const fileOfDay = (at: number): string => `${dateOf(at).toISOString().slice(0, 10)}.jsonl`;

export class PaymentReportLog {
  readonly #parts: LogParts;
  readonly #folder: DurableFolder;

  constructor(parts: LogParts) {
    this.#parts = parts;
    this.#folder = openDurableFolder(parts);
  }

  /** Resolves once the entry is durable. */
  async append(entry: LoggedReport | Withdrawal): Promise<void> {
    // The leading newline terminates a previous line that a power cut may have truncated.
    await this.#folder.append(fileOfDay(this.#parts.clock.now()), `\n${JSON.stringify(entry)}`);
  }

  /**
   * Yields all logged payment status reports, oldest first, and then the payment problems (findings) that are
   * not marked as resolved.
   */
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
    for (const name of await this.#listDailyFiles())
      for (const line of (await this.#folder.read(name)).split("\n")) {
        const entry = line === "" ? undefined : parseAppendedLine<LoggedReport | Withdrawal>(line);
        if (entry) yield entry;
        else if (line !== "") log.warn("a line of the payment log cannot be read", { file: name });
      }
  }

  /** Deletes daily files older than any backup that could still be restored. */
  async trim(): Promise<void> {
    const { clock } = this.#parts;
    const oldest = fileOfDay(clock.now() - reversalWindowMs);
    for (const name of await this.#listDailyFiles()) if (name < oldest) await this.#folder.remove(name);
  }

  /** Reads a small JSON note stored next to the log. Returns undefined if it is missing or damaged. */
  readNote<Schema extends z.ZodType>(name: string, schema: Schema): Promise<z.input<Schema> | undefined> {
    return this.#folder
      .read(`${name}.json`)
      .then((text) => parseJsonFile(`${name}.json`, text, schema))
      .catch(() => undefined);
  }

  async writeNote(name: string, note: unknown): Promise<void> {
    await this.#folder.replace(`${name}.json`, JSON.stringify(note));
  }

  async #listDailyFiles(): Promise<readonly string[]> {
    return (await this.#folder.names()).filter((name) => name.endsWith(".jsonl"));
  }
}
