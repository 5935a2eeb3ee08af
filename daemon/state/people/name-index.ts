// In-memory indexes from the names of people to their ids.
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { listAccounts, listEntraNames, pairDomainNames } from "#domain/people/windows-name.ts";

/** Most names belong to one user, whose id is stored directly instead of in a set. */
export class IdsByName {
  readonly #ids = new Map<string, UserId | Set<UserId>>();

  list(name: string, limit = Number.POSITIVE_INFINITY): readonly UserId[] {
    const ids = this.#ids.get(name);
    return typeof ids === "string" ? [ids] : [...(ids?.values().take(limit) ?? [])];
  }

  add(name: string, id: UserId): void {
    const ids = this.#ids.get(name) ?? id;
    if (typeof ids !== "string") ids.add(id);
    else if (name !== "") this.#ids.set(name, ids === id ? id : new Set([ids, id]));
  }

  delete(name: string, id: UserId): void {
    const ids = this.#ids.get(name);
    if (typeof ids === "object") ids.delete(id);
    if (typeof ids === "object" ? ids.size === 0 : ids === id) this.#ids.delete(name);
  }
}

/** Joins all that a user is indexed by, so that a change of their credit costs one comparison. */
export function joinIndexedNames({ windowsNames = "", name, former, sources }: User): string {
  const origin = sources?.some(({ fields }) => fields.includes("windowsNames")) ? "source" : "";
  return [origin, windowsNames, name, ...(former?.names ?? [])].join("\0");
}

function addToCount(counts: Map<string, number>, key: string, step: number): void {
  const count = (counts.get(key) ?? 0) + step;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}

/** Indexes what Windows calls people, closed users included. */
export class WindowsNameIndex {
  readonly byAccount = new IdsByName();
  /** By present and former display names, as `listEntraNames` writes them. */
  readonly byEntraName = new IdsByName();
  readonly #domainSizes = new Map<string, number>();
  /** For each name of a domain that a source gives, its DNS names with their numbers of accounts. */
  readonly #dnsNames = new Map<string, Map<string, number>>();

  /** Lists the DNS names that a domain stands for, as far as the sources report them. */
  listDnsNames(domain: string): readonly string[] {
    return [...(this.#dnsNames.get(domain)?.keys() ?? [])];
  }

  /** Counts the people who have an account in a domain. */
  countIn(domain: string): number {
    return this.#domainSizes.get(domain) ?? 0;
  }

  /** `before` and `after` come from `joinIndexedNames`, or are empty. */
  replace(id: UserId, before: string, after: string): void {
    if (before === after) return;
    if (before !== "") this.#apply("delete", id, before);
    this.#apply("add", id, after);
  }

  #apply(change: "add" | "delete", id: UserId, joined: string): void {
    const [origin, windowsNames, ...displayNames] = joined.split("\0");
    const accounts = listAccounts(windowsNames);
    for (const { account } of accounts) this.byAccount[change](account, id);
    for (const name of displayNames.flatMap(listEntraNames)) this.byEntraName[change](name, id);
    const step = change === "add" ? 1 : -1;
    for (const domain of new Set(accounts.map((each) => each.domain)))
      addToCount(this.#domainSizes, domain, step);
    for (const [name, dnsName] of origin === "source" ? pairDomainNames(accounts) : []) {
      const counts = this.#dnsNames.get(name) ?? new Map<string, number>();
      addToCount(counts, dnsName, step);
      if (counts.size === 0) this.#dnsNames.delete(name);
      else this.#dnsNames.set(name, counts);
    }
  }
}
