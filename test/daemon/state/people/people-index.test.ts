// Tests that the user index gives the same result as sorting and filtering all users, for every order, page
// and search.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import { type UserId, userAccount } from "#domain/ids.ts";
import { openAccount } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { foldForSearch, splitSearchWords } from "#domain/search-text.ts";
import { PeopleIndex, type PeopleQuery, peopleColumns } from "#state/people/people-index.ts";
import { fc } from "#test/runner/properties.ts";

interface SamplePerson {
  readonly n: number;
  readonly name: string;
  readonly department?: string | undefined;
  readonly groups?: readonly string[] | undefined;
  readonly limited: boolean;
  readonly closed: boolean;
  readonly balance: number;
  readonly isUnasked?: boolean;
}

const userOf = ({ n, name, department, groups, limited, closed, isUnasked }: SamplePerson): User => ({
  id: `u-${n}` as UserId,
  realm: "local",
  login: `login${n % 7}`,
  name,
  limited,
  release: "default",
  cards: [],
  closed,
  ...defined({ department, groups }),
  ...(isUnasked && { activities: ["choir", "chess"] }),
});
const put = (index: PeopleIndex, someone: SamplePerson): void => {
  const user = userOf(someone);
  index.put(user, { ...openAccount(userAccount(user.id), someone.limited), balance: money(someone.balance) });
};

const someone = fc.record({
  n: fc.nat(40),
  name: fc.constantFrom("Amélie Brunel", "amélie\nb", "Zoé", "", "Jean-Luc"),
  department: fc.option(fc.constantFrom("3B", "Büro"), { nil: undefined }),
  groups: fc.option(fc.constantFrom(["Staff"], ["visitor", "staff"]), { nil: undefined }),
  limited: fc.boolean(),
  closed: fc.boolean(),
  balance: fc.constantFrom(0, 5, 7),
  isUnasked: fc.boolean(),
});

/** Reads all pages of a query. */
function readAllPages(index: PeopleIndex, query: PeopleQuery): { ids: string[]; totals: Set<number> } {
  const ids: string[] = [];
  const totals = new Set<number>();
  for (let after = query.after; ;) {
    const page = index.page({ ...query, ...(after ? { after } : {}) });
    ids.push(...page.ids);
    totals.add(page.total);
    if (!page.next) return { ids, totals };
    after = page.next;
  }
}

test("paging through the user list returns exactly the users that fit the search, in sort order, after any changes to users", async () => {
  await fc.assert(
    fc.property(
      fc.array(someone, { maxLength: 80 }),
      fc.constantFrom(...peopleColumns),
      fc.boolean(),
      fc.boolean(),
      fc.constantFrom("", "amelie", "ame bru", "LOGIN3 3b", "buro", "staff"),
      fc.integer({ min: 1, max: 9 }),
      fc.boolean(),
      (acts, sort, down, closed, search, limit, activityUnasked) => {
        const index = new PeopleIndex();
        const now = new Map<number, SamplePerson>();
        for (const [at, act] of acts.entries()) {
          put(index, act);
          now.set(act.n, act);
          // from here on, the index keeps its list sorted by `sort` up to date with each change
          if (at === 10) index.prepare(sort);
          if (at === 20) index.page({ sort: "login", down: false, words: ["l"], closed, limit: 1 });
        }
        const words = splitSearchWords(search);
        const keyOf = (one: SamplePerson): string | number =>
          ({
            login: userOf(one).login,
            name: foldForSearch(one.name),
            department: foldForSearch(one.department ?? ""),
            groups: foldForSearch(one.groups?.join(", ") ?? ""),
            credit: one.limited ? one.balance : Number.MAX_SAFE_INTEGER,
            reserved: 0,
            cards: 0,
            role: 0,
          })[sort];
        const wanted = [...now.values()]
          .filter((one) => one.closed === closed && (!activityUnasked || one.isUnasked))
          .filter((one) => {
            const searchText = foldForSearch(
              `${userOf(one).login}\t${one.name}\t${one.department ?? ""}\t${one.groups?.join(", ") ?? ""}`,
            );
            return words.every((word) => searchText.includes(word));
          })
          .map((one) => ({ key: keyOf(one), id: `u-${one.n}` }))
          .sort((a, b) => (a.key === b.key ? (a.id < b.id ? -1 : 1) : a.key < b.key ? -1 : 1))
          .map(({ id }) => id);
        const found = readAllPages(index, { sort, down, words, closed, limit, activityUnasked });
        assert.deepEqual(found.ids, down ? wanted.reverse() : wanted);
        assert.deepEqual([...found.totals], [wanted.length], "each page knows how many there are");
      },
    ),
  );
});

test("paging the user list continues correctly even if the previous page's last user has moved", () => {
  const index = new PeopleIndex();
  for (let n = 0; n < 6; n++) put(index, { n, name: `p${n}`, limited: true, closed: false, balance: 0 });
  const query = { sort: "name", down: false, words: [], closed: false, limit: 2 } as const;
  const { next } = index.page(query);
  assert.ok(next);
  put(index, { n: 1, name: "p9", limited: true, closed: false, balance: 0 });
  assert.deepEqual(index.page({ ...query, after: next }).ids, ["u-2", "u-3"]);
});
