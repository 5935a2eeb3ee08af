// Reserves each receipt's number on this box's disk before a voter hears of it. A request that is never answered may still be carried
// out, so its number is not given again, also after a restart. Acts of one till take turns: at most one of them is in flight.
import type { TillName } from "../domain/ids.ts";
import { isRefusal } from "../domain/refusal.ts";
import { receiptCount } from "../domain/till.ts";
import type { Command, CommandName } from "../state/commands.ts";
import type { ProposalAnswer } from "./copy.ts";
import type { JournalFiles } from "./journal-files.ts";

const fileName = "receipts.json";

interface ReservedNumber {
  readonly number: number;
  /** The command that it was reserved for: a repeat gets the same number. */
  readonly id?: string | undefined;
}

export interface ReceiptRequest {
  readonly command: Command;
  readonly till: TillName;
  /** Number of the till's last receipt in this box's copy of the state, which may lag. */
  readonly lastKnown: () => number;
  readonly send: (command: Command) => Promise<ProposalAnswer>;
  /** Says whether a voter may still carry out a command that this box refused by itself. */
  readonly isInDoubt: () => boolean;
}

/** Commands with a `till` and with `after`, the number of the last receipt that their box gave or reserved. */
type ReceiptCommand = {
  [N in CommandName]: "after" | "till" extends keyof Command<N> ? N : never;
}[CommandName];

const receiptTills: { readonly [N in ReceiptCommand]: (command: Command<N>) => TillName | undefined } = {
  "top-up": ({ till }) => till?.name,
  "take-back": ({ till }) => till,
  "pay-out-cash": ({ till }) => till,
};

/** Returns the till that gives a receipt for a command; undefined: none does. */
export const receiptTillOf = (command: Command): TillName | undefined =>
  command.name in receiptTills ? receiptTills[command.name as ReceiptCommand](command as never) : undefined;

export class ReceiptNumbers {
  readonly #files: JournalFiles;
  readonly #reserved: Map<TillName, ReservedNumber>;
  readonly #turns = new Map<TillName, Promise<unknown>>();
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(files: JournalFiles, reserved: Map<TillName, ReservedNumber>) {
    this.#files = files;
    this.#reserved = reserved;
  }

  static async open(files: JournalFiles): Promise<ReceiptNumbers> {
    const text = (await files.names()).includes(fileName)
      ? (await files.read(fileName)).toString("utf8")
      : "[]";
    return new ReceiptNumbers(files, new Map(JSON.parse(text) as [TillName, ReservedNumber][]));
  }

  /** Sends a command with the next number of its till. Throws where the disk or `send` does. */
  sendNumbered(request: ReceiptRequest): Promise<ProposalAnswer> {
    const { till } = request;
    const answer = (this.#turns.get(till) ?? Promise.resolve()).then(() => this.#send(request));
    const turn = answer
      .catch(() => undefined)
      .then(() => {
        if (this.#turns.get(till) === turn) this.#turns.delete(till);
      });
    this.#turns.set(till, turn);
    return answer;
  }

  async #send({ command, till, lastKnown, send, isInDoubt }: ReceiptRequest): Promise<ProposalAnswer> {
    const before = this.#reserved.get(till);
    const isRepeat = before !== undefined && command.id !== undefined && before.id === command.id;
    const after = Math.max(lastKnown(), (before?.number ?? 0) - (isRepeat ? 1 : 0));
    await this.#reserve(till, { number: after + 1, id: command.id });
    const answer = await send({ ...command, after } as Command);
    const given = isRefusal(answer.outcome)
      ? 0
      : receiptCount((answer.outcome as { receipt?: string }).receipt ?? "");
    if (given > after + 1) await this.#reserve(till, { number: given });
    else if (given <= after && !isInDoubt()) await this.#reserve(till, before);
    return answer;
  }

  async #reserve(till: TillName, reserved: ReservedNumber | undefined): Promise<void> {
    if (reserved) this.#reserved.set(till, reserved);
    else this.#reserved.delete(till);
    const written = this.#writing.then(() =>
      this.#files.replace(fileName, JSON.stringify([...this.#reserved])),
    );
    this.#writing = written.catch(() => undefined);
    await written;
  }
}
