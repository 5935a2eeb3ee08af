// Types and helpers for the actions of simulated users, including retries.
import type { UserId } from "#domain/ids.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { Command, CommandName, Outcome } from "#state/commands.ts";
import type { SiteBox } from "../box.ts";
import type { Person } from "../school.ts";
import type { Site } from "../site.ts";

/** The randomly chosen box and person of an action. */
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

/** Sends a command and, if there is no response, usually retries it with the same id. */
export async function executeWithRetries<N extends CommandName>(
  { site, box }: Omit<Scene, "person">,
  command: Command<N>,
): Promise<Outcome<N> | undefined> {
  for (;;) {
    const outcome = await box.execute(command);
    if (outcome !== undefined || site.chance.is(0.3)) return outcome;
    await site.clock.sleep(500 + site.chance.below(2_000));
  }
}

/** Lets a box borrow for a person, cuts its link, and waits until it has noticed that. */
export async function cutAfterLending({ site, box, person }: Scene): Promise<void> {
  box.announcePresence(person.id);
  await site.clock.sleep(1_000);
  box.cutLink();
  await box.execute({ name: "drain", by: boxActor(box), box: box.id, entries: [] });
}

/** Returns the user's own money as this box shows it. */
export const ownMoneyAt = (box: SiteBox, user: UserId): Money =>
  box.run?.accounting.query({ name: "user-credit", user })?.own ?? money(0);

/** Picks the amount that a simulated person asks for: all of `amount`, half of it, or too much. */
export const pickAmount = ({ chance }: Site, amount: number): Money =>
  money(chance.pick([amount, amount, Math.ceil(amount / 200) * 100, amount + 5_000]));
