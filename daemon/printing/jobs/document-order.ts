// Keeps the documents of one client job in order. The box treats each as a separate job, and a small one
// could otherwise overtake a large one during inspection and conversion.
import { firstDocumentOf, type Job } from "#domain/jobs/job.ts";

type OrderedJob = Pick<Job, "id" | "number" | "partOf" | "printer">;

/** Documents that go to different printers do not wait for each other. */
const keyOf = (job: OrderedJob): string => `${firstDocumentOf(job)} ${job.printer ?? ""}`;

/** Tracks the work in progress on documents, grouped by the client job that they belong to. */
export class DocumentOrder {
  readonly #work = new Map<string, Set<{ readonly number: number; readonly done: Promise<unknown> }>>();

  /** Later documents of the same job wait until `done` has settled. */
  add(job: OrderedJob, done: Promise<unknown>): void {
    const key = keyOf(job);
    const work = this.#work.get(key) ?? new Set();
    const entry = { number: job.number, done };
    this.#work.set(key, work.add(entry));
    const remove = (): void => {
      work.delete(entry);
      if (work.size === 0) this.#work.delete(key);
    };
    done.then(remove, remove);
  }

  /** Resolves once no work on an earlier document of the job is under way, or the signal aborts. */
  async waitForEarlier(job: OrderedJob, signal?: AbortSignal): Promise<void> {
    const aborted = new Promise((resolve) => signal?.addEventListener("abort", resolve, { once: true }));
    while (!signal?.aborted) {
      const earlier = [...(this.#work.get(keyOf(job)) ?? [])].filter(({ number }) => number < job.number);
      if (earlier.length === 0) return;
      await Promise.race([Promise.allSettled(earlier.map(({ done }) => done)), aborted]);
    }
  }
}
