// Rewrites a printer's PJL messages about a driver's original file so that they describe a single job. The
// file nests its own jobs inside the box's, and each JOB and EOJ resets the printer's page numbers (HP, PJL
// Technical Reference Manual, "USTATUS"). Pure.
import type { PjlMessage } from "./pjl-messages.ts";

export class NestedJobs {
  readonly #token: string;
  /** Total pages of the inner jobs that have ended. */
  #earlierPages = 0;
  #lastPage = 0;

  constructor(token: string) {
    this.#token = token;
  }

  /**
   * Returns the message with cumulative page numbers, or undefined if it is about an inner job. PostScript
   * can forge such messages, but does not know the box's token.
   */
  translate(message: PjlMessage): PjlMessage | undefined {
    if (message.kind === "page") {
      if (message.page < this.#lastPage || (message.page === 1 && this.#lastPage === 1))
        this.#earlierPages += this.#lastPage;
      this.#lastPage = message.page;
      return { ...message, page: this.#earlierPages + message.page };
    }
    if (message.kind !== "job") return message;
    if (!message.name?.includes(this.#token)) return undefined;
    if (message.event === "start") this.#earlierPages = this.#lastPage = 0;
    return message.event === "end"
      ? { ...message, pages: Math.max(message.pages ?? 0, this.#earlierPages + this.#lastPage) }
      : message;
  }
}
