// Actions of people at a simulated site, and the ways in which they insist.
import type { UserId } from "../../../../daemon/domain/ids.ts";
import { type Money, money } from "../../../../daemon/domain/money.ts";
import type { Command, CommandName, Outcome } from "../../../../daemon/state/commands.ts";
import type { SiteBox } from "../box.ts";
import type { Person } from "../school.ts";
import type { Site } from "../site.ts";

/** Place and person of an action, both by chance. */
export interface Scene {
  readonly site: Site;
  readonly box: SiteBox;
  readonly person: Person;
}

export interface Action {
  /** Relative frequency. */
  readonly weight: number;
  readonly run: (scene: Scene) => Promise<unknown>;
}

export const actorOf = ({ login }: Person) => ({ kind: "user", name: login }) as const;
export const boxActor = ({ id }: SiteBox) => ({ kind: "box", name: id }) as const;

/** Sends a command, and after no answer most often again with the same id. */
export async function insist<N extends CommandName>(
  { site, box }: Omit<Scene, "person">,
  command: Command<N>,
): Promise<Outcome<N> | undefined> {
  for (;;) {
    const outcome = await box.execute(command);
    if (outcome !== undefined || site.chance.is(0.3)) return outcome;
    await site.clock.sleep(500 + site.chance.below(2_000));
  }
}

/** Own money as a box shows it. */
export const ownMoneyAt = (box: SiteBox, user: UserId): Money =>
  box.run?.accounting.query({ name: "user-credit", user })?.own ?? money(0);

/** Picks the amount that a simulated person asks for: all of `amount`, half of it, or too much. */
export const partOf = ({ chance }: Site, amount: number): Money =>
  money(chance.pick([amount, amount, Math.ceil(amount / 200) * 100, amount + 5_000]));
