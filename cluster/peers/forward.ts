// Forwards a command to the box that executes commands, which is the one whose etcd is the leader. If that
// box does not answer, any other voting box is asked. Asking the wrong box is safe and only costs time,
// because a transaction commits only if the store keys that it read are unchanged.

import { errorMessage } from "../error-message.ts";
import type { DecidedOutcome } from "../executor.ts";
import { AmbiguousOutcome, StoreUnavailable } from "../store.ts";
import { ForwardQueue } from "./forward-queue.ts";
import { type PeerAnswer, type PeerCall, type Peers, readJson } from "./peer-server.ts";

/**
 * A command and the box it came from. `node` is taken from that box's certificate, never from the request.
 */
export interface ForwardedCommand<Command> {
  readonly command: Command;
  readonly node: string;
  /** The session token that the command's author presented. Only the box that runs the command sees it. */
  readonly shown?: string;
  /**
   * Set if the command is a retry. Its first attempt could still be on its way to one of the voting boxes.
   */
  readonly again?: boolean;
}

export interface ForwardOptions<Command, Outcome> {
  readonly node: string;
  /** Runs a command on this box instead of forwarding it. Set only on voters (the boxes that run etcd). */
  readonly here?: (sent: ForwardedCommand<Command>) => Promise<DecidedOutcome<Outcome>>;
  /** The last known executor: the box whose etcd is the leader. */
  readonly executor: () => string | undefined;
  /** All voters, including this box if it is one. */
  readonly voters: () => readonly string[];
  readonly peers: Pick<Peers, "call">;
  /** Says whether a command is idempotent, and so may be retried when its outcome is unknown. */
  readonly isRepeatable: (command: Command) => boolean;
  /** Multiplies the timeouts, as it does etcd's. Defaults to 1. */
  readonly patience?: number;
  readonly clock: { monotonic(): number; sleep(ms: number): Promise<void> };
}

/** If no voter answers for this long, this box counts as cut off from the cluster. */
export const cutOffMs = 800;
/**
 * How long to wait while voters are reachable but none can execute commands. A leader election takes one to
 * two seconds, and more on a slow link.
 */
const electionWaitMs = 5_000;
/** The longer timeout for commands that cannot be retried. */
const nonRepeatableTimeoutMs = 5_000;
const pauseMs = 50;

const path = "propose";

/**
 * Returns a function that forwards a command. It throws {@link StoreUnavailable} if nothing was written,
 * {@link AmbiguousOutcome} if the outcome is unknown, and a plain Error if `decide` threw.
 */
export function createForwarder<Command, Outcome>(options: ForwardOptions<Command, Outcome>) {
  const queue = new ForwardQueue();
  return (command: Command, shown?: string): Promise<DecidedOutcome<Outcome>> =>
    votersInOrder(options)[0] === options.node
      ? forward(options, command, shown)
      : queue.send(() => forward(options, command, shown));
}

async function forward<Command, Outcome>(
  options: ForwardOptions<Command, Outcome>,
  command: Command,
  shown: string | undefined,
): Promise<DecidedOutcome<Outcome>> {
  const { clock, isRepeatable, patience = 1 } = options;
  const beganAt = clock.monotonic();
  const isNonRepeatable = !isRepeatable(command);
  let ambiguity: unknown;
  for (let hasVoterAnswered = false, lastError: unknown; ;) {
    for (const node of votersInOrder(options)) {
      try {
        const request = {
          command,
          ...(shown === undefined ? {} : { shown }),
          ...(ambiguity === undefined ? {} : { again: true }),
        };
        return await sendToVoter(
          options,
          node,
          request,
          (isNonRepeatable ? nonRepeatableTimeoutMs : cutOffMs) * patience,
        );
      } catch (error) {
        if (!(error instanceof StoreUnavailable) && !(error instanceof AmbiguousOutcome)) throw error;
        if (error instanceof AmbiguousOutcome) {
          if (isNonRepeatable) throw error;
          ambiguity = error;
        }
        lastError = error;
        hasVoterAnswered ||= error instanceof VoterUndecided;
      }
    }
    if (clock.monotonic() - beganAt >= (hasVoterAnswered ? electionWaitMs : cutOffMs) * patience)
      throw ambiguity ?? lastError ?? new StoreUnavailable("no box that votes is known");
    await clock.sleep(pauseMs);
  }
}

/**
 * The order in which voting boxes are tried: the one whose etcd is the leader, then this box, then the
 * others, each once.
 */
function votersInOrder<C, O>({ node, here, executor, voters }: ForwardOptions<C, O>): readonly string[] {
  const first = executor();
  const candidates = [...(first === undefined ? [] : [first]), ...(here ? [node] : []), ...voters()];
  return [...new Set(candidates)].filter((name) => name !== node || here !== undefined);
}

/** A voting box answered, but cannot run commands at the moment. */
class VoterUndecided extends StoreUnavailable {}

async function sendToVoter<C, O>(
  { node: own, here, peers }: ForwardOptions<C, O>,
  node: string,
  request: Omit<ForwardedCommand<C>, "node">,
  timeoutMs: number,
): Promise<DecidedOutcome<O>> {
  if (node === own && here) return here({ ...request, node: own });
  const reply = await peers.call(node, path, { body: request, timeoutMs });
  const answer = await reply.json<ForwardResponse<O>>();
  if ("outcome" in answer) return answer;
  if (answer.failed === "ambiguous") throw new AmbiguousOutcome(answer.why);
  if (answer.failed === "unavailable") throw new VoterUndecided(answer.why);
  throw new Error(answer.why);
}

type ForwardResponse<Outcome> =
  DecidedOutcome<Outcome> | { readonly failed: "unavailable" | "ambiguous" | "bug"; readonly why: string };

/** Serves the commands that other boxes forward to this one. */
export function serveCommands<Command, Outcome>(
  peers: Pick<Peers, "serve">,
  decideLocally: (sent: ForwardedCommand<Command>) => Promise<DecidedOutcome<Outcome>>,
  onFailure: (error: unknown, node: string) => void,
): void {
  peers.serve(path, async ({ node, body }: PeerCall): Promise<PeerAnswer> => {
    const { command, shown, again } = await readJson<Omit<ForwardedCommand<Command>, "node">>(body);
    const sent = {
      command,
      node,
      ...(typeof shown === "string" ? { shown } : {}),
      ...(again === true ? { again } : {}),
    };
    return { body: await toForwardResponse(decideLocally(sent), (error) => onFailure(error, node)) };
  });
}

async function toForwardResponse<O>(
  deciding: Promise<DecidedOutcome<O>>,
  onFailure: (error: unknown) => void,
): Promise<ForwardResponse<O>> {
  try {
    return await deciding;
  } catch (error) {
    const message = errorMessage(error);
    if (error instanceof StoreUnavailable) return { failed: "unavailable", why: message };
    if (error instanceof AmbiguousOutcome) return { failed: "ambiguous", why: message };
    onFailure(error);
    return { failed: "bug", why: "the box that decides could not decide this" };
  }
}
