// Turns a printer's messages about an original into messages about one job. The original has jobs of its own within the box's, and each
// JOB and EOJ resets the printer's page numbers (HP, PJL Technical Reference Manual, "USTATUS"). Pure.
import type { PjlAnswer } from "./pjl-answers.ts";

export class NestedJobs {
  readonly #token: string;
  /** Pages of the inner jobs that are over. */
  #before = 0;
  #last = 0;

  constructor(token: string) {
    this.#token = token;
  }

  /** Undefined: the message is about an inner job. PostScript can write such messages itself, but does not know the box's token. */
  translate(answer: PjlAnswer): PjlAnswer | undefined {
    if (answer.kind === "page") {
      if (answer.page < this.#last || (answer.page === 1 && this.#last === 1)) this.#before += this.#last;
      this.#last = answer.page;
      return { ...answer, page: this.#before + answer.page };
    }
    if (answer.kind !== "job") return answer;
    if (!answer.name?.includes(this.#token)) return undefined;
    if (answer.event === "start") this.#before = this.#last = 0;
    return answer.event === "end"
      ? { ...answer, pages: Math.max(answer.pages ?? 0, this.#before + this.#last) }
      : answer;
  }
}
