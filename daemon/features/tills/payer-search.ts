// Finds the customer at the cash desk by card, by name, or by the code, login or receipt of a visitor without an account.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { userAccount } from "#domain/ids.ts";
import { creditOf } from "#domain/money/account.ts";
import type { User } from "#domain/people/user.ts";
import { splitSearchWords } from "#domain/search-text.ts";
import {
  computeVisitBill,
  findVisitorByCode,
  listVouchers,
  maxVisitRows,
  recordCardLookup,
  sumPaid,
} from "#features/people/index.ts";
import type { Caller } from "#http/handler.ts";
import type { HandlerAnswer } from "#http/route.ts";
import { filterInTurns } from "#runtime/event-loop.ts";
import { roundToCoin } from "#words/format.ts";
import { describeVoucher, type TillsContext } from "./change-vouchers.ts";
import type { routes } from "./routes.ts";

/** Limit on the open accounts that a search returns, and on the closed ones. */
const maxSearchResults = 8;

/**
 * Finds the visitor whose receipt bears this reference, typed as it is printed: "ref. 123", "réf. 123" or
 * "rif. 123". It is the number of a ledger row, so a bare number would match a stranger by chance.
 */
function findVisitorByReceipt({ accounting, books }: Core, search: string): User[] {
  const reference = Number(/^r[eéi]f[.\s]+(\d+)$/i.exec(search)?.[1] ?? 0);
  if (reference === 0 || reference > books.rowCount) return [];
  const [entry] = books.entries({ before: reference + 1 });
  const user = entry?.seq === reference ? accounting.query({ name: "user", id: entry.row.user }) : undefined;
  return user?.visit === undefined ? [] : [user];
}

/** Finds somebody by their whole login. The search by name lists no running visit, and only its first matches. */
function findByLogin({ accounting }: Core, login: string): User[] {
  const user = accounting.query({ name: "user-by-login", login });
  return user && (user.visit !== undefined || user.login === login) ? [user] : [];
}

/** Lists the visitors who had this code for a visit that has ended. */
async function listEndedVisitors({ accounting, visits }: TillsContext, search: string): Promise<User[]> {
  const digits = search.replace(/\s/g, "");
  if (!/^\d+$/.test(digits)) return [];
  const ended = await filterInTurns(accounting.query({ name: "visitor-ids" }), (id) =>
    visits.hadCode({ id, closed: true }, digits),
  );
  return ended.flatMap((id) => accounting.query({ name: "user", id }) ?? []).filter(({ closed }) => closed);
}

/** Finds the holder of a valid card, and logs the look-up. */
export function findPayerByCard(core: Core, search: string, caller: Caller): User | undefined {
  const holder = core.accounting.query({ name: "user-by-card", indexes: core.secrets.cardIndexes(search) });
  if (holder) recordCardLookup(core, caller, holder);
  return holder;
}

/** Lists the open accounts, or the closed ones that have a balance. A cashier cannot search notes or addresses. */
export function findPayersByName({ accounting }: Core, search: string, closed = false): readonly User[] {
  const words = splitSearchWords(search);
  const query = { name: "people", sort: "name", down: false, words, limit: maxSearchResults } as const;
  return accounting.query({ ...query, closed, owed: closed }).users;
}

/** Lists the exact matches, the open accounts, then those who left with a balance. A card or a valid code matches only its owner. */
async function listMatches(context: TillsContext, search: string, caller: Caller): Promise<User[]> {
  const owner = findPayerByCard(context, search, caller) ?? findVisitorByCode(context, search);
  if (owner) return [owner];
  const exact = [
    ...findByLogin(context, search),
    ...findVisitorByReceipt(context, search),
    ...(await listEndedVisitors(context, search)),
  ];
  const named = [false, true].flatMap((closed) => findPayersByName(context, search, closed));
  return [...new Map([...exact, ...named].map((user) => [user.id, user])).values()];
}

function describeVisitor(context: TillsContext, visitor: User) {
  const rows = context.books.statement(userAccount(visitor.id), { limit: maxVisitRows });
  const vouchers = listVouchers(context, rows).flatMap(({ code }) => {
    const voucher = describeVoucher(context, code);
    return voucher ? [{ ...voucher, code }] : [];
  });
  const visit = computeVisitBill(context, visitor);
  const own = context.accounting.query({ name: "user-credit", user: visitor.id })?.own ?? 0;
  const unused = roundToCoin(
    Math.min(own - visit.total, sumPaid(context, visitor.id)),
    context.currency,
    Math.floor,
  );
  return { visit, vouchers, ...(unused > 0 && { unused }) };
}

function describeWaiting(core: Core, user: User) {
  const bill = user.limited && !user.closed ? computeVisitBill(core, user) : undefined;
  return bill && bill.documents + bill.leftOut > 0 ? { waiting: bill } : {};
}

/** Lists the matching people with their credit. */
export async function findPayers(
  context: TillsContext,
  search: string,
  caller: Caller,
): Promise<HandlerAnswer<(typeof routes)["GET /api/v1/tills/{till}/people"]>> {
  const { accounting } = context;
  const found = await listMatches(context, search, caller);
  return {
    people: found.map((user) => {
      const { id, login, name, department, limited } = user;
      const credit = accounting.query({ name: "user-credit", user: id });
      const { spendable = 0, own = 0, debt = 0, usable } = credit ?? {};
      return {
        login,
        name,
        spendable,
        credit: credit ? creditOf(credit) : 0,
        own,
        ...defined({ department, usable, closedId: user.closed ? id : undefined }),
        ...((limited || user.closed) && debt > 0 ? { debt } : {}),
        ...(user.visit === undefined ? describeWaiting(context, user) : describeVisitor(context, user)),
      };
    }),
  };
}
