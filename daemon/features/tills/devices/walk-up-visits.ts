// Remembers on disk the visit into which each terminal takes money for photocopies. Its id is drawn beforehand,
// so that a coin has an owner when it falls, and a restarted box finds whom it owes change.

import { join } from "node:path";
import { z } from "zod";
import type { Accounting } from "#accounting.ts";
import type { StartupCore } from "#core.ts";
import type { TerminalName, UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import type { Refusal } from "#domain/refusal.ts";
import { filesOnDisk, type StateFiles, type Stored, storedText } from "#runtime/formats/json-file.ts";
import { uuidv7 } from "#runtime/random.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";

const walkUpVisit = z.object({
  user: storedText<UserId>(),
  /** When the visit began, in ms since 1970. Absent while the visitor is only expected. */
  begunAt: z.number().exactOptional(),
  /** Set once a coin slot was opened for the visit. */
  hasSlot: z.literal(true).exactOptional(),
  /** Set from the request for change until the receipt leaves the screen. */
  isEnding: z.literal(true).exactOptional(),
});
export type WalkUpVisit = Stored<typeof walkUpVisit>;
const visitsFile = z.array(z.tuple([storedText<TerminalName>(), walkUpVisit]));

interface WalkUpVisitsParts extends Pick<StartupCore, "data" | "clock" | "random"> {
  readonly accounting: Pick<Accounting, "query">;
  readonly beginVisit: (user: UserId) => Promise<User | Refusal>;
  readonly stateFiles?: StateFiles;
}

export class WalkUpVisits {
  readonly #parts: WalkUpVisitsParts;
  readonly #path: string;
  readonly #files: StateFiles;
  readonly #enqueue = createSerialQueue();
  #visits: ReadonlyMap<TerminalName, WalkUpVisit>;

  constructor(parts: WalkUpVisitsParts) {
    this.#parts = parts;
    this.#path = join(parts.data, "walk-up-visits.json");
    this.#files = parts.stateFiles ?? filesOnDisk;
    this.#visits = new Map(this.#files.read(this.#path, visitsFile));
  }

  at(terminal: TerminalName): WalkUpVisit | undefined {
    return this.#visits.get(terminal);
  }

  /** Forgets the terminal's visit, and draws the id of the next. */
  async expectNext(terminal: TerminalName): Promise<WalkUpVisit> {
    const visit = { user: uuidv7(this.#parts.clock.now(), this.#parts.random) as UserId };
    await this.#enqueue(() => this.#write(terminal, visit));
    return visit;
  }

  mark(terminal: TerminalName, flag: "hasSlot" | "isEnding"): Promise<void> {
    return this.#enqueue(async () => {
      const visit = this.at(terminal);
      if (visit && !visit[flag]) await this.#write(terminal, { ...visit, [flag]: true });
    });
  }

  /** Begins the visit with this id, unless it has begun. Resolves to undefined if no terminal expects it. */
  begin(id: UserId): Promise<User | Refusal | undefined> {
    const { accounting, beginVisit, clock } = this.#parts;
    return this.#enqueue(async () => {
      const [terminal, visit] = [...this.#visits].find(([, { user }]) => user === id) ?? [];
      if (!terminal || !visit) return undefined;
      if (visit.begunAt === undefined) await this.#write(terminal, { ...visit, begunAt: clock.now() });
      return accounting.query({ name: "user", id }) ?? beginVisit(id);
    });
  }

  async #write(terminal: TerminalName, visit: WalkUpVisit): Promise<void> {
    const visits = new Map(this.#visits).set(terminal, visit);
    await this.#files.replace(this.#path, JSON.stringify([...visits]));
    this.#visits = visits;
  }
}
