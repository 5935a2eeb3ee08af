// Decides commands here on a voter, and sends them to a voter otherwise.
import {
  createExecutor,
  type DecidedOutcome,
  type Decision,
  forwarding,
  type Peers,
  type Replica,
  type RunningVoter,
  type ForwardedCommand,
  serveCommands,
  StoreUnavailable,
} from "../../cluster/index.ts";
import type { BoxId } from "../domain/ids.ts";
import { isRefusal, type RefusalCode } from "../domain/refusal.ts";
import { tokenHash } from "../runtime/secrets.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import { type Command, isRepeatable, type Outcome } from "../state/commands.ts";
import type { Stamp } from "../state/view.ts";
import type { DecisionParts, Propose } from "./engine.ts";

interface Parts {
  readonly node: string;
  readonly voter?: RunningVoter;
  readonly replica: Replica;
  readonly peers: Peers;
  readonly voters: () => readonly string[];
  readonly executor: () => string | undefined;
  readonly clock: Clock;
  readonly log: Log;
}

/** While they elect, a commit in doubt is asked for again so often. */
const electingMs = 50;

export function startDeciding(
  { node, voter, replica, peers, voters, executor, clock, log }: Parts,
  { decide, now, knowsPast = () => true }: DecisionParts,
): Propose {
  let here: ((sent: ForwardedCommand<Command>) => Promise<DecidedOutcome<Outcome>>) | undefined;
  if (voter) {
    const deciding = createExecutor<ForwardedCommand<Command>, Outcome, Omit<Stamp, "box">>({
      store: voter.store,
      projection: replica,
      decide: ({ command, node: of, shown, again }, read, stamp) => {
        const session = shown === undefined ? {} : { session: tokenHash(shown) };
        return orElsewhere(
          decide(command, read, { ...stamp, box: of as BoxId, ...session, ...(again ? { again } : {}) }),
        );
      },
      stamp: (order) => ({ at: now(), order }),
      pause: () => clock.sleep(electingMs),
    });
    here = async (sent) => {
      if (!knowsPast()) throw new StoreUnavailable("the books of this box are not complete yet");
      return deciding.decided(sent);
    };
    serveCommands(peers, told(here, log), (error, of) =>
      log.error("a command of another box could not be decided", { box: of, error }),
    );
  }
  return forwarding<Command, Outcome>({
    node,
    executor,
    voters,
    peers,
    isRepeatable,
    clock,
    ...(here ? { here } : {}),
  });
}

/** Passes a command on where this box is too old to decide it. */
function orElsewhere(decision: Decision<Outcome>): Decision<Outcome> {
  const { outcome } = decision;
  if (isRefusal(outcome) && outcome.refused === "box-outdated")
    throw new StoreUnavailable("the software of this box is too old to decide");
  return decision;
}

/** Sentence for users of this box's command line, who may have nothing else: an administrator can tell more. */
const told =
  (decides: (sent: ForwardedCommand<Command>) => Promise<DecidedOutcome<Outcome>>, log: Log) =>
  async (sent: ForwardedCommand<Command>): Promise<DecidedOutcome<Outcome>> => {
    const decided = await decides(sent);
    const { outcome } = decided;
    if (isRefusal(outcome) && beyondIt.has(outcome.refused))
      log.warn("a box asked for what it may not do", {
        box: sent.node,
        command: sent.command.name,
        refused: outcome.refused,
      });
    return decided;
  };
const beyondIt: ReadonlySet<RefusalCode> = new Set<RefusalCode>([
  "box-observes",
  "browser-needed",
  "box-takes-no-more",
]);
