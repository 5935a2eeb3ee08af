// The queries for the changes that nobody watched. A stored harm is shown as far as it lasts, with today's names.
import { isWithinReach, type Reach } from "#domain/access/role-permissions.ts";
import type { ChangeLine, Consequences, Harm } from "#domain/consequences.ts";
import { type UserId, userAccount } from "#domain/ids.ts";
import type { LongWork } from "#domain/long-work.ts";
import { ownBalance } from "#domain/money/account.ts";
import type { User } from "#domain/people/user.ts";
import { isNoticeOld, type NoticedChange, type StoredHarm } from "#domain/reports/noticed-change.ts";
import { sumAll } from "#domain/sum.ts";
import { createHarmTest } from "#state/consequences/harmed-people.ts";
import { countStrandedDocuments, isBudgetFreed } from "#state/consequences/stranded.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryOf, QueryTable } from "../query-table.ts";

export type LastingChange = Pick<NoticedChange, "id" | "at" | "causes"> & {
  readonly consequences: Consequences;
};

export interface NoticedChangeQueries {
  /** The changes that still harm somebody `within` a reach, newest first: all, or the one with this `id`. */
  "noticed-changes": { input: { id?: string; within?: Reach }; answer: LongWork<LastingChange[]> };
  "days-compared-until": { input: object; answer: number | undefined };
}

export const noticedChangeQueries: QueryTable<NoticedChangeQueries> = {
  "noticed-changes": {
    answer: listLastingChanges,
    scope: { narrow: (query, { reach }) => ({ ...query, within: reach }) },
  },
  "days-compared-until": {
    answer: (state) => state.get(keys.noticedChanges)?.comparedUntil,
    scope: "unscoped",
  },
};

function* listLastingChanges(
  state: StateReader,
  { id, within = "everywhere" }: QueryOf<NoticedChangeQueries, "noticed-changes">,
): LongWork<LastingChange[]> {
  const found: LastingChange[] = [];
  let reader: NoticeReader | undefined;
  for (const listed of state.get(keys.noticedChanges)?.changes.toReversed() ?? []) {
    const isWanted = listed.id === (id ?? listed.id) && !isNoticeOld(listed, state.at);
    const change = isWanted && state.get(keys.noticedChange(listed.id));
    if (!change) continue;
    reader ??= new NoticeReader(state, within);
    const harms: Harm[] = [];
    for (const harm of change.harms) {
      yield;
      harms.push(...reader.readHarm(harm));
    }
    if (harms.length === 0) continue;
    const lines = change.lines.flatMap(reader.readLine, reader);
    found.push({ ...listed, causes: change.causes, consequences: { harms, lines } });
  }
  return found;
}

const nameOf = ({ name, login }: User): string => name || login;

class NoticeReader {
  readonly #state: StateReader;
  readonly #within: Reach;
  readonly #isStillHarmed: ReturnType<typeof createHarmTest>;

  constructor(state: StateReader, within: Reach) {
    this.#state = state;
    this.#within = within;
    this.#isStillHarmed = createHarmTest(state);
  }

  /** The people who are counted but not listed are taken to be harmed as long as one of the listed is. */
  readHarm(harm: StoredHarm): Harm[] {
    const isWhole = this.#within === "everywhere";
    if (harm.count === 0) return isWhole && this.#lastsForNobody(harm) ? [{ ...harm, people: [] }] : [];
    const cases = harm.people
      .flatMap((id) => this.#findUser(id) ?? [])
      .map((user) => ({ user, amount: this.#measure(harm, user.id) }))
      .filter(({ user, amount }) => amount > 0 || this.#isStillHarmed(harm, user.id));
    if (cases.length === 0) return [];
    const unlisted = isWhole ? harm.count - harm.people.length : 0;
    const people = cases.map(({ user }) => ({ id: user.id, name: nameOf(user) }));
    const total = unlisted > 0 ? harm.total : sumAll(cases.map(({ amount }) => amount));
    return [{ ...harm, people, count: people.length + unlisted, total }];
  }

  /** A limited operator reads only the lines about their own people. */
  readLine(line: ChangeLine): ChangeLine[] {
    const isWhole = this.#within === "everywhere";
    const named = line.named.flatMap((record) => {
      if (!record.user) return isWhole ? [record] : [];
      const user = this.#findUser(record.user);
      return user ? [{ ...record, name: nameOf(user) }] : [];
    });
    if (isWhole) return [{ ...line, named }];
    return named.length > 0 ? [{ ...line, named, count: named.length }] : [];
  }

  #findUser(id: UserId): User | undefined {
    const user = this.#state.get(keys.user(id));
    return user && user.erasedAt === undefined && isWithinReach(this.#within, user) ? user : undefined;
  }

  /** Returns how many of a person's documents, or how much of their money, is still stranded. */
  #measure(harm: StoredHarm, id: UserId): number {
    const state = this.#state;
    if (harm.kind === "documents") return countStrandedDocuments(state, harm.queue, id);
    const account = harm.kind === "money" && state.get(keys.account(userAccount(id)));
    return account && state.get(keys.user(id))?.closed ? ownBalance(account) : 0;
  }

  /** Documents without an owner, or the money of a budget. */
  #lastsForNobody(harm: StoredHarm): boolean {
    if (harm.kind === "documents") return countStrandedDocuments(this.#state, harm.queue, undefined) > 0;
    return harm.kind === "money" && !isBudgetFreed(this.#state, harm.budget);
  }
}
