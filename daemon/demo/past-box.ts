// A box without listeners and with a clock of the past: the same store and the same decisions as the real one that starts on its data
// afterwards. So the ledger verifies, and no row in it was written by hand.
import { join } from "node:path";
import { createExecutor, openEmbeddedStore, type ReadKey } from "../../cluster/index.ts";
import { namelessAct } from "../books/index.ts";
import type { BoxId } from "../domain/ids.ts";
import { isRefusal } from "../domain/refusal.ts";
import { openSecrets, type Secrets } from "../runtime/secrets.ts";
import type { Clock } from "../runtime/clock.ts";
import { makeDirectory } from "../runtime/files.ts";
import { newSalt, type Random, uuidv7 } from "../runtime/random.ts";
import type { Command, CommandName, Outcome } from "../state/commands.ts";
import { decideOnKeys } from "../state/decide/on-keys.ts";
import type { Stamp } from "../state/view.ts";

type SuccessfulOutcome<N extends CommandName> = Exclude<Outcome<N>, { readonly refused: unknown }>;

export interface Past extends AsyncDisposable {
  readonly box: BoxId;
  readonly secrets: Pick<Secrets, "cardIndex" | "codeIndex" | "hashSecret">;
  /** Decides a command at a time of the past. Commands that are sent without waiting are decided in the order of sending. */
  tell<N extends CommandName>(at: number, command: Command<N>): Promise<Outcome<N>>;
  /** Throws where it is refused. */
  must<N extends CommandName>(at: number, command: Command<N>): Promise<SuccessfulOutcome<N>>;
}

interface DatedCommand {
  readonly at: number;
  readonly command: Command;
}

/** Opens a box of the past in a new data directory; its history starts at `begun`. */
export async function openPast(
  data: string,
  begun: number,
  { clock, random }: { clock: Clock; random: Random },
): Promise<Past> {
  const directory = join(data, "store");
  await makeDirectory(directory);
  const store = await openEmbeddedStore({ directory, failed: () => undefined });
  const secrets = await openSecrets({ directory: join(data, "secrets"), random, clock });
  const box = uuidv7(begun, random) as BoxId;
  const executor = createExecutor({
    store,
    projection: store.projection,
    decide: ({ at, command }: DatedCommand, read: ReadKey, stamp: Stamp) =>
      decideOnKeys(command, read, { ...stamp, at, secrecy: { salt: () => newSalt(random), namelessAct } }),
    stamp: (order) => ({ at: begun, box, order }),
  });
  const tell = async <N extends CommandName>(at: number, command: Command<N>): Promise<Outcome<N>> =>
    (await executor.propose({ at: Math.floor(at), command: command as Command })) as Outcome<N>;
  const must = async <N extends CommandName>(
    at: number,
    command: Command<N>,
  ): Promise<SuccessfulOutcome<N>> => {
    const outcome = await tell(at, command);
    if (isRefusal(outcome)) throw new Error(`the past refused ${command.name}: ${JSON.stringify(outcome)}`);
    return outcome as SuccessfulOutcome<N>;
  };
  return { box, secrets, tell, must, [Symbol.asyncDispose]: () => store.close() };
}
