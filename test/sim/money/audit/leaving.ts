// Checks that once a terminal says that a person may leave, none of their documents needs them any more: the screen
// asks nothing, and no message says that one waits for an answer. `unprinted.ts` checks that the others come out.
import type { Check, Observation, Report, ScreenChange } from "./observations.ts";

const questions: ReadonlySet<string> = new Set([
  "activity-needed",
  "job-field-needed",
  "price-changed",
  "rule-asks",
]);

export class LeavingCheck implements Check {
  /** By box: the documents that its screen offers to print, and has not asked about. */
  readonly #ordered = new Map<string, readonly { readonly job: string; readonly title: string }[]>();
  /** The titles of the documents whose owner was told that they may leave, by job. */
  readonly #promised = new Map<string, string>();
  readonly #report: Report;

  constructor(report: Report) {
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind === "screen") this.#read(observation);
    if (observation.kind !== "request" || observation.command.name !== "tell-refusal") return;
    const { job = "", refusal } = observation.command;
    if (this.#promised.has(job) && questions.has(refusal.refused))
      this.#report("unprinted", `${job} waits with ${refusal.refused}, though its owner was told to leave`);
  }

  #read({ box, screen }: ScreenChange): void {
    const ordered = this.#ordered.get(box) ?? [];
    if (screen && "order" in screen && screen.order) {
      this.#ordered.set(box, screen.order.rows);
      for (const { job } of screen.order.rows) this.#promised.delete(job);
    } else if (screen?.state === "question" || screen?.state === "price-changed") {
      if ([...this.#promised.values()].includes(screen.title))
        this.#report("unprinted", `${box} asks about ${screen.title}, though its owner was told to leave`);
      this.#ordered.set(
        box,
        ordered.filter(({ title }) => title !== screen.title),
      );
    } else if (screen?.state === "releasing" && screen.progress && !screen.refused)
      for (const { job, title } of ordered) this.#promised.set(job, title);
    else if (screen?.state !== "releasing") this.#ordered.delete(box);
  }
}
