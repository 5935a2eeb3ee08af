// Knows who has the portal's small window open, and so can answer a question at once. Each box knows its own
// windows, and asks the other boxes only when it has a question.
import type { UserId } from "#domain/ids.ts";
import { readBodyText } from "#runtime/network/whole-body.ts";
import type { PrintingParts } from "../printing-parts.ts";

const peerPath = "small-window";
/** A job waits this long for a box that does not answer, and then prints. */
const peerTimeoutMs = 1_500;

type Parts = Pick<PrintingParts, "accounting" | "box" | "clock" | "others">;

export class SmallWindows {
  readonly #parts: Parts;
  readonly #open = new Set<{ readonly user: UserId; readonly mayRelease: () => boolean }>();

  constructor(parts: Parts) {
    this.#parts = parts;
    parts.others?.peers.serve(peerPath, async ({ query }) => ({
      body: { isOpen: this.#isOpenHere(query.get("user") as UserId) },
    }));
  }

  /** Notes that a user's window has connected to this box. Returns the function that notes its end. */
  add(user: UserId, mayRelease: () => boolean): () => void {
    const window = { user, mayRelease };
    this.#open.add(window);
    return () => void this.#open.delete(window);
  }

  /** Says whether the user has a window open at this box, or at another one that answers. */
  async isOpen(user: UserId): Promise<boolean> {
    if (this.#isOpenHere(user)) return true;
    const { accounting, box, others, clock } = this.#parts;
    if (!others) return false;
    const request = { query: { user }, timeoutMs: peerTimeoutMs, signal: clock.timeout(peerTimeoutMs) };
    const ask = async (other: string): Promise<boolean> => {
      const { body } = await others.peers.call(other, peerPath, request);
      return (JSON.parse(await readBodyText(body)) as { isOpen: boolean }).isOpen;
    };
    const answers = await Promise.allSettled(
      accounting
        .query({ name: "boxes" })
        .filter(({ id, removed }) => id !== box && !removed && !others.neighbours.of(id)?.silent)
        .map(({ id }) => ask(id)),
    );
    return answers.some((answer) => answer.status === "fulfilled" && answer.value);
  }

  /** No job waits for a window that could not release it. */
  #isOpenHere(user: UserId): boolean {
    return this.#open.values().some((window) => window.user === user && window.mayRelease());
  }
}
