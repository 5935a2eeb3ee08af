// Decides the commands for visits. A visit creates a temporary user with a print code, and ends in the same
// way as any user account that expires.

import { dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import { defined } from "#domain/defined.ts";
import { type PrinterName, type TillName, type UserId, userAccount } from "#domain/ids.ts";
import { openAccount } from "#domain/money/account.ts";
import { currencyUnit, money } from "#domain/money/money.ts";
import { isLogin, normalizeLogin } from "#domain/people/login.ts";
import { isCardValid, type User } from "#domain/people/user.ts";
import { maxVisitHours, visitDigits, visitMs } from "#domain/people/visit.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { hasRoomForVisit } from "#state/people/visit-room.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { addCard } from "../access/credentials.ts";
import { countObserverTakings, isObserverBox } from "../boxes/observers.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { findOpenUser } from "../users.ts";
import { withVisitSite } from "./visit-sites.ts";

export interface VisitCommands {
  /**
   * Starts a visit. `index` is the keyed hash of the visitor's print code, and `digits` is the code's length.
   * `session` opens the visitor's browser session, as in `open-session`.
   */
  "begin-visit": {
    input: {
      user: UserId;
      login: string;
      displayName: string;
      language: string;
      group?: string;
      /** The site of the box at which it begins, if that box has exactly one. */
      site?: string;
      /** Gives the visit the offered pages and the payer of its group. */
      offered?: boolean;
      /** How long the visit lasts. The default is one hour. */
      hours?: number;
      index: string;
      digits: number;
      session: { hash: string; address: string; agent: string; ownDevice?: boolean };
    };
    answer: User;
  };
  /** Records where a visitor means to print, so that the cash desk asks for that printer's price. */
  "choose-visit-printer": { input: { user: UserId; printer: PrinterName }; answer: User };
  /**
   * Turns a visitor's temporary user into a permanent one when the visitor buys a card. The balance is kept,
   * and the card signs that user in. Repeating the command with the same card changes nothing. An observer names
   * its machine's till in `soldAt`.
   */
  "sell-card": {
    input: {
      user: UserId;
      login: string;
      displayName: string;
      index: string;
      ends?: string;
      soldAt?: TillName;
    };
    answer: User;
  };
}

export const visitCommands: CommandTable<VisitCommands> = {
  // Anyone can start a visit at any box, since it gives access to nothing else.
  "begin-visit": { decide: beginVisit, ...usualRules.anyBox("none") },
  "choose-visit-printer": { decide: chooseVisitPrinter, ...usualRules.anyBox("none") },
  "sell-card": {
    decide: sellCard,
    ...usualRules.voter("administrator"),
    observer: ({ soldAt }) => (soldAt === undefined ? "voter" : "administrator"),
  },
};

type Command<N extends keyof VisitCommands> = CommandOf<VisitCommands, N>;

function beginVisit(command: Command<"begin-visit">, view: View): User | Refusal {
  const { user: id, login, displayName: name, language, group, index, digits, session } = command;
  const visits = view.get(keys.visitCount) ?? 0;
  if (!hasRoomForVisit(view)) return refuse("visits-full");
  const hours = command.hours ?? 1;
  if (!(hours >= 1)) return badInput("hours", "positive");
  if (hours > maxVisitHours) return badInput("hours", "too-big", { n: maxVisitHours });
  if (!isLogin(login)) return badInput("login", "login");
  if (view.get(keys.user(id)) || view.get(keys.login("local", login)))
    return refuse("already-exists", { kind: "user", name: login });
  const minDigits = visitDigits(visits + 1, hours);
  if (view.get(keys.code(index)) || digits < minDigits) return refuse("code-refused", { digits: minDigits });
  const visitor: User = {
    id,
    realm: "local",
    login,
    name,
    language,
    limited: true,
    release: "manual",
    cards: [],
    closed: false,
    code: index,
    visit: session.hash,
    endsAt: view.at + visitMs(hours),
    ...defined({ groups: group === undefined ? undefined : [group] }),
    ...(command.offered ? { visitOffered: true } : {}),
  };
  const user = withVisitSite(visitor, command.site);
  view.put(keys.user(id), user);
  view.put(keys.login("local", login), id);
  view.put(keys.code(index), { user: id, digits });
  view.put(keys.account(userAccount(id)), openAccount(userAccount(id), true));
  view.put(keys.session(session.hash), {
    id: session.hash,
    user: id,
    createdAt: view.at,
    seenAt: view.at,
    address: session.address,
    agent: session.agent,
    ...defined({ ownDevice: session.ownDevice }),
    ...(hours > 1 ? { lastsMs: visitMs(hours) } : {}),
    ...(isObserverBox(view) ? { begunAt: view.box } : {}),
  });
  view.put(keys.visitCount, visits + 1);
  return user;
}

function chooseVisitPrinter(
  { user: id, printer }: Command<"choose-visit-printer">,
  view: View,
): User | Refusal {
  const before = findOpenUser(view, id);
  if ("refused" in before) return before;
  if (before.visit === undefined) return notFound("visit", before.login);
  const chosen = view.get(keys.printer(printer));
  if (!chosen) return notFound("printer", printer);
  const user = withVisitSite({ ...before, visitPrinter: printer }, chosen.site);
  view.put(keys.user(id), user);
  return user;
}

function sellCard(command: Command<"sell-card">, view: View): User | Refusal {
  const { user: id, displayName: name, index } = command;
  const login = normalizeLogin(command.login);
  const before = findOpenUser(view, id);
  if ("refused" in before) return before;
  if (before.visit === undefined) return before.cards.includes(index) ? before : refuse("command-conflict");
  const holder = view.get(keys.card(index));
  if (holder && isCardValid(holder, view.at)) return refuse("card-taken");
  if (!isLogin(login)) return badInput("login", "login");
  if (view.get(keys.login("local", login))) return refuse("already-exists", { kind: "user", name: login });
  // Each account counts like a payment of 1.00, so that a stolen observer cannot add them without end.
  const takingsLimit = (command.soldAt && view.get(keys.till(command.soldAt))?.mostADay) ?? dailyTakingsLimit;
  const tooMany = countObserverTakings(view, { amount: money(currencyUnit), now: view.at, takingsLimit });
  if (tooMany) return tooMany;
  const {
    visit,
    visitOffered: _offered,
    visitPrinter: _printer,
    visitSite: _site,
    code,
    endsAt: _end,
    groups: _groups,
    language: _language,
    ...retainedFields
  } = before;
  view.delete(keys.session(visit));
  view.delete(keys.login("local", before.login));
  if (code !== undefined) view.delete(keys.code(code));
  view.addToCount(keys.visitCount, -1);
  view.addToCount(keys.userCount, 1);
  view.put(keys.login("local", login), id);
  view.put(keys.user(id), { ...retainedFields, login, name, release: "default" });
  appendAuditRow(view, command, "card sold", login);
  return addCard({ ...command, name: "add-card" }, view);
}
