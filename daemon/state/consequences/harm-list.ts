// Gathers the people whom a change harms in the same way.
import { type Harm, type HarmFacts, harmKinds, maxNamed, type NamedPerson } from "#domain/consequences.ts";
import type { User } from "#domain/people/user.ts";

interface Gathered {
  readonly facts: HarmFacts;
  readonly ids: Set<string>;
  readonly people: NamedPerson[];
  total: number;
  leftGroups?: readonly string[];
}

interface Case {
  readonly user?: User | undefined;
  /** The documents or the money that this case adds. */
  readonly amount?: number;
  readonly leftGroups?: readonly string[];
}

export class HarmList {
  readonly #harms = new Map<string, Gathered>();

  add(facts: HarmFacts, { user, amount = 0, leftGroups = [] }: Case): void {
    const key = JSON.stringify(facts);
    const harm: Gathered = this.#harms.get(key) ?? { facts, ids: new Set(), people: [], total: 0 };
    this.#harms.set(key, harm);
    harm.total += amount;
    harm.leftGroups = harm.leftGroups?.filter((group) => leftGroups.includes(group)) ?? leftGroups;
    if (!user || harm.ids.has(user.id)) return;
    harm.ids.add(user.id);
    if (harm.people.length < maxNamed) harm.people.push({ id: user.id, name: user.name || user.login });
  }

  /** The worst kind comes first, and within a kind what harms most people. */
  list(): Harm[] {
    return Array.from(
      this.#harms.values(),
      ({ facts, ids, people, total, leftGroups = [] }): Harm => ({
        ...facts,
        count: ids.size,
        people,
        total,
        leftGroups,
      }),
    ).sort((a, b) => harmKinds.indexOf(a.kind) - harmKinds.indexOf(b.kind) || b.count - a.count);
  }
}
