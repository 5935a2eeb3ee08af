// Generates report files in the background, and keeps each for a day for the user who requested it.
import type { Core } from "#core.ts";
import { dayMs } from "#domain/time-units.ts";
import type { FileAnswer } from "#http/handler.ts";
import { uuidv7 } from "#runtime/random.ts";
import { say } from "#words/index.ts";
import { generateReportFile, reportMediaTypes } from "./files.ts";
import type { PreparedReportFile } from "./long-report.ts";
import type { ReportFileView } from "./routes/report-files.ts";

interface StoredFile extends ReportFileView {
  readonly owner: string;
  readonly file?: FileAnswer;
}

/**
 * The most report files kept at once. Each can take several megabytes, so the oldest ones make room for new
 * ones.
 */
const maxFiles = 20;

const toView = ({ owner: _owner, file: _file, ...view }: StoredFile): ReportFileView => view;

type FileParts = Pick<Core, "accounting" | "clock" | "random" | "log">;

/** The files are held in memory. They are lost when the box restarts, and when somebody is erased. */
export class BackgroundFiles {
  readonly #core: FileParts;
  readonly #files = new Map<string, StoredFile>();

  constructor(core: FileParts) {
    this.#core = core;
  }

  /** Lists a user's files, newest first. */
  list(owner: string): ReportFileView[] {
    this.#deleteExpired();
    return [...this.#files.values()]
      .filter((file) => file.owner === owner)
      .toReversed()
      .map(toView);
  }

  /** Returns a file if it is ready and belongs to this user. */
  find(id: string, owner: string): FileAnswer | undefined {
    this.#deleteExpired();
    const stored = this.#files.get(id);
    return stored?.owner === owner ? stored.file : undefined;
  }

  /** Starts making a file, and returns at once. */
  start({ name, order, more }: PreparedReportFile, owner: string): ReportFileView {
    const { clock, random, log } = this.#core;
    const at = clock.now();
    const id = uuidv7(at, random);
    const started: StoredFile = { id, name, title: order.table.title, at, part: 0, isReady: false, owner };
    const update = (change: Partial<StoredFile>): void => {
      const stored = this.#files.get(id);
      if (stored) this.#files.set(id, { ...stored, ...change });
    };
    this.#deleteExpired();
    this.#files.set(id, started);
    for (const oldest of [...this.#files.keys()].slice(0, -maxFiles)) this.#files.delete(oldest);
    generateReportFile(order, { more, onProgress: (part) => update({ part }) }).then(
      (body) => update({ part: 1, isReady: true, file: { name, type: reportMediaTypes[order.as], body } }),
      (error: unknown) => {
        log.error("the file of a report was not made", { error });
        update({ sentence: say(order.language, "report.file.failed") });
      },
    );
    return toView(started);
  }

  #deleteExpired(): void {
    const now = this.#core.clock.now();
    const erasures = this.#core.accounting.query({ name: "erasures" });
    const erasedAt = erasures.reduce((latest, { at }) => Math.max(latest, at), Number.NEGATIVE_INFINITY);
    for (const { id, at } of this.#files.values())
      if (now - at > dayMs || at <= erasedAt) this.#files.delete(id);
  }
}
