// Polls an ELATEC TWN4 whose firmware has the Simple Protocol: it says nothing unless it is asked.
import { pollCards, type ReaderContext } from "../../card-polling.ts";
import type { Closable, SerialLine, Timers } from "../../contract.ts";
import { DeviceFault } from "../../faults.ts";
import {
  commands,
  decodeResponse,
  decodeSearch,
  encodeCommand,
  hasTagTypes,
  isErrorResponse,
  isVersionResponse,
} from "./twn4-codec.ts";

const pauseMs = 150;
/** A search for every kind of card takes the reader some tenths of a second. */
const responseMs = 2_000;
/** The first command may be joined to half a command of another program, or be answered by the response to an earlier one. */
const probes = 3;
const probeMs = 300;

/** A line that was received; undefined where it was spoilt. */
type ReceivedLine = { readonly text: string | undefined };

const silent = (): DeviceFault => new DeviceFault("reader-silent", "ELATEC TWN4");
const wrongMode = (): DeviceFault => new DeviceFault("reader-mode", "ELATEC TWN4");

/** Commands and their responses on one line, one at a time. */
export class Twn4Link {
  readonly #line: SerialLine;
  readonly #timers: Timers;
  #waiting: ((received: ReceivedLine | undefined) => void) | undefined;

  constructor(line: SerialLine, timers: Timers) {
    this.#line = line;
    this.#timers = timers;
  }

  /** Takes a line from the reader. One that no command waits for is too late, and is dropped. */
  receive(text: string | undefined): void {
    this.#waiting?.({ text });
  }

  /** Says whether the reader speaks the Simple Protocol. Throws DeviceFault reader-mode where it does, but with a CRC. */
  async probe(): Promise<boolean> {
    let errors = 0;
    for (let attempt = 0; attempt < probes; attempt++) {
      const received = await this.#exchange(commands.getVersion, probeMs);
      if (isVersionResponse(received?.text)) return true;
      if (isErrorResponse(received?.text)) errors++;
    }
    if (errors === probes) throw wrongMode();
    return false;
  }

  /** Polls a reader that `probe` has found. One that is set to search for no kind of card searches for all, until it loses power. */
  async poll(context: ReaderContext): Promise<Closable> {
    const searchesCards = async (): Promise<boolean> => hasTagTypes(await this.#call(commands.getTagTypes));
    if (!(await searchesCards())) {
      await this.#call(commands.enableAllTagTypes);
      if (!(await searchesCards())) throw new DeviceFault("reader-no-cards", "ELATEC TWN4");
    }
    const look = async () => {
      const seen = decodeSearch(await this.#call(commands.searchTag));
      if (!seen) throw wrongMode();
      return seen;
    };
    // A model without a beeper may refuse.
    const acknowledge = async (): Promise<void> => void (await this.#exchange(commands.beep, responseMs));
    return pollCards({ device: this.#line, look, acknowledge, pauseMs }, context);
  }

  async #call(command: string): Promise<string> {
    const received = await this.#exchange(command, responseMs);
    if (!received) throw silent();
    const results = decodeResponse(received.text);
    if (results === undefined) throw wrongMode();
    return results;
  }

  /** Resolves with undefined where no line came in time. */
  #exchange(command: string, withinMs: number): Promise<ReceivedLine | undefined> {
    return new Promise((resolve, reject) => {
      const end = (received: ReceivedLine | undefined): void => {
        cancel();
        this.#waiting = undefined;
        resolve(received);
      };
      // After a stall of the process, timers run before the bytes that came meanwhile: those get one more turn.
      let cancel = this.#timers.after(withinMs, () => {
        cancel = this.#timers.after(1, () => end(undefined));
      });
      this.#waiting = end;
      this.#line.write(encodeCommand(command)).catch(reject);
    });
  }
}
