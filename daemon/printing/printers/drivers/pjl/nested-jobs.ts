// A file made by a printer driver can contain PJL jobs of its own, which end up nested inside the job that
// the box wraps around the file. Each JOB and EOJ command resets the printer's page numbers (HP, PJL
// Technical Reference Manual, "USTATUS"). This module rewrites the printer's messages so that they describe
// one single job. Pure.
import type { PjlMessage } from "./pjl-messages.ts";

export class NestedJobs {
  readonly #token: string;
  /**
   * Total pages of the finished PJL jobs that the document itself contains, nested inside the box's own PJL
   * job.
   */
  #earlierPages = 0;
  #lastPage = 0;

  constructor(token: string) {
    this.#token = token;
  }

  /**
   * Returns a printer's message with page numbers counted from the start of the box's own (outer) job.
   * Returns undefined if the message is about a job nested inside it. A PostScript document can forge job
   * messages. It cannot pose as the outer job, because it does not know the token in that job's name.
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
