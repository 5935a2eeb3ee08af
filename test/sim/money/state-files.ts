// The simulated files in which a box keeps the state of its copier, its coin slot and its sessions.
import { parseJsonFile, type StateFiles } from "#runtime/formats/json-file.ts";
import type { Step } from "../boxes/disk.ts";

export class SimStateFiles {
  readonly #texts = new Map<string, string>();

  /** A file lists coins or pages that are not booked yet, or documents whose owners are not told yet. */
  get hasUnbooked(): boolean {
    return this.#texts.values().some((text) => /"(waiting|unbooked)":\[\{/.test(text));
  }

  /** The box may crash before or after each write. */
  open(step: Step): StateFiles {
    return {
      read: (path, schema) => {
        const text = this.#texts.get(path);
        return text === undefined ? undefined : parseJsonFile(path, text, schema);
      },
      replace: async (path, content) => {
        await step();
        this.#texts.set(path, content.toString());
        await step();
      },
    };
  }
}
