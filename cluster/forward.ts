// Sends a command to the box beside etcd's leader, which decides in order; where that box does not answer, to any other voter. Safety is
// only in the compares: asking the wrong box costs time, nothing else.
import type { DecidedOutcome } from "./executor.ts";
import { type PeerAnswer, type PeerCall, type Peers, readJson } from "./peers.ts";
import { AmbiguousOutcome, StoreUnavailable } from "./store.ts";
import { errorMessage } from "./error-message.ts";

/** A command, and the box it came from: what its certificate says, never what it says itself. */
export interface ForwardedCommand<Command> {
  readonly command: Command;
  readonly node: string;
  /** Secret that the author of the command showed: for the executor alone. */
  readonly shown?: string;
  /** Repeated: the first one may still arrive somewhere. */
  readonly again?: boolean;
}

export interface ForwardOptions<Command, Outcome> {
  readonly node: string;
  /** Decides here: only on a box that votes. */
  readonly here?: (sent: ForwardedCommand<Command>) => Promise<DecidedOutcome<Outcome>>;
  /** The box beside the leader, as this one last heard. */
  readonly executor: () => string | undefined;
  /** Every box that votes, this one too. */
  readonly voters: () => readonly string[];
  readonly peers: Pick<Peers, "call">;
  /** The same command sent again is the same act: it may be repeated when its outcome is unknown. */
  readonly isRepeatable: (command: Command) => boolean;
  readonly clock: { monotonic(): number; sleep(ms: number): Promise<void> };
}

/** Time without an answer from any voter after which the box is cut off. */
const cutOffMs = 800;
/** Time for an election, while voters answer but none decides: it takes one to two seconds, and more on a slow line. */
const electingMs = 5_000;
/** An answer that may not be asked for again is waited for longer. */
const onceMs = 5_000;
const pauseMs = 50;

const path = "propose";

/**
 * Throws {@link StoreUnavailable} when nothing was written, {@link AmbiguousOutcome} when the outcome is unknown, and errors of `decide` as a plain
 * Error.
 */
export const forwarding =
  <Command, Outcome>(options: ForwardOptions<Command, Outcome>) =>
  async (command: Command, shown?: string): Promise<DecidedOutcome<Outcome>> => {
    const { clock, isRepeatable } = options;
    const beganAt = clock.monotonic();
    const isOnce = !isRepeatable(command);
    let doubt: unknown;
    for (let answered = false, why: unknown; ; ) {
      for (const node of inTurn(options)) {
        try {
          const asked = {
            command,
            ...(shown === undefined ? {} : { shown }),
            ...(doubt === undefined ? {} : { again: true }),
          };
          return await askOne(options, node, asked, isOnce ? onceMs : cutOffMs);
        } catch (error) {
          if (!(error instanceof StoreUnavailable) && !(error instanceof AmbiguousOutcome)) throw error;
          if (error instanceof AmbiguousOutcome) {
            if (isOnce) throw error;
            doubt = error;
          }
          why = error;
          answered ||= error instanceof VoterUndecided;
        }
      }
      if (clock.monotonic() - beganAt >= (answered ? electingMs : cutOffMs))
        throw doubt ?? why ?? new StoreUnavailable("no box that votes is known");
      await clock.sleep(pauseMs);
    }
  };

/** The executor first, then this box, then the others: each once. */
function inTurn<C, O>({ node, here, executor, voters }: ForwardOptions<C, O>): readonly string[] {
  const first = executor();
  const turns = [...(first === undefined ? [] : [first]), ...(here ? [node] : []), ...voters()];
  return [...new Set(turns)].filter((name) => name !== node || here !== undefined);
}

/** A box that votes is there and says that it cannot decide now. */
class VoterUndecided extends StoreUnavailable {}

async function askOne<C, O>(
  { node: own, here, peers }: ForwardOptions<C, O>,
  node: string,
  asked: Omit<ForwardedCommand<C>, "node">,
  timeoutMs: number,
): Promise<DecidedOutcome<O>> {
  if (node === own && here) return here({ ...asked, node: own });
  const reply = await peers.call(node, path, { body: asked, timeoutMs });
  const answer = await reply.json<Answer<O>>();
  if ("outcome" in answer) return answer;
  if (answer.failed === "ambiguous") throw new AmbiguousOutcome(answer.why);
  if (answer.failed === "unavailable") throw new VoterUndecided(answer.why);
  throw new Error(answer.why);
}

type Answer<Outcome> =
  | DecidedOutcome<Outcome>
  | { readonly failed: "unavailable" | "ambiguous" | "bug"; readonly why: string };

/** Answers the commands of other boxes. */
export function serveCommands<Command, Outcome>(
  peers: Pick<Peers, "serve">,
  here: (sent: ForwardedCommand<Command>) => Promise<DecidedOutcome<Outcome>>,
  failed: (error: unknown, node: string) => void,
): void {
  peers.serve(path, async ({ node, body }: PeerCall): Promise<PeerAnswer> => {
    const { command, shown, again } = await readJson<Omit<ForwardedCommand<Command>, "node">>(body);
    const sent = {
      command,
      node,
      ...(typeof shown === "string" ? { shown } : {}),
      ...(again === true ? { again } : {}),
    };
    return { body: await answered(here(sent), (error) => failed(error, node)) };
  });
}

async function answered<O>(
  deciding: Promise<DecidedOutcome<O>>,
  failed: (error: unknown) => void,
): Promise<Answer<O>> {
  try {
    return await deciding;
  } catch (error) {
    const why = errorMessage(error);
    if (error instanceof StoreUnavailable) return { failed: "unavailable", why };
    if (error instanceof AmbiguousOutcome) return { failed: "ambiguous", why };
    failed(error);
    return { failed: "bug", why: "the box that decides could not decide this" };
  }
}
