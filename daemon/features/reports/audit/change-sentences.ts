// Turns a change in the ledger into a sentence in the reader's language.

import type { Core } from "#core.ts";
import { type PrinterName, type TillName, type UserId, userAccount } from "#domain/ids.ts";
import { budgetAccount, budgetOwnerOf } from "#domain/limits/purse.ts";
import type { AuditRow, JobRow, MoneyRow, TillRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { findMovement } from "#domain/money/movement.ts";
import { isAuditAct } from "#domain/reports/audit-acts.ts";
import {
  authorOf,
  type ChangeRow,
  findActEntry,
  findJobAct,
  listConcerned,
  splitSubject,
} from "#domain/reports/audit-entry.ts";
import { describeSetting } from "#http/change-settings.ts";
import { findNameByLogin, nameAuthor, userNameOf } from "#http/person-names.ts";
import { printerDisplayName } from "#http/printer-titles.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import { formatMoney, formatMonth } from "#words/format.ts";
import { findText } from "#words/keyword-texts.ts";
import { defaultPriceName } from "#words/money/price-names.ts";
import { fill, type Language, say } from "#words/say.ts";
import { describeStoredReason } from "#words/stored-reason.ts";
import type { AuditEntry } from "../routes/audit.ts";
import { describeAuditDetails } from "./change-details.ts";

type Sources = Pick<Core, "accounting" | "settings" | "currency" | "zone">;
type Description = Pick<AuditEntry, "act" | "sentence" | "details">;

/** The names that the sentence of every change may use. */
interface Names {
  readonly language: Language;
  readonly by: string;
  /** The person concerned, or the mark for a name that is no longer known. */
  readonly person: string;
}

/** Finds the title that people know a thing by. The first word of an act says what kind of thing it concerns. */
function findTitle(sources: Sources, act: string, name: string): string | undefined {
  const { accounting } = sources;
  const [kind] = act.split(" ");
  switch (kind) {
    case "printer":
      return printerDisplayName(sources, name.replace(/^copier:/, "") as PrinterName);
    case "till":
      return accounting.query({ name: "till", till: name as TillName })?.till.title;
    case "site":
    case "group":
    case "department":
    case "activity":
    case "right":
      return accounting.query({ name: "unit-title", kind: kind === "right" ? "group" : kind, unit: name });
    default:
      return undefined;
  }
}

/** Names an audit row's subject, where the row holds a keyword, a login or an id for it. */
function nameSubject(sources: Sources, row: AuditRow, { language, person }: Names): string {
  const { subject } = splitSubject(row);
  if (row.act === "price set")
    return subject === defaultPriceName ? say(language, "audit.default-price") : subject;
  const place = findActEntry(row)?.person;
  if (place === "id" || place === "subject" || place === "both") return person;
  if (row.act.startsWith("month ")) return formatMonth(language, subject);
  if (row.act === "right set" && subject === "*") return say(language, "audit.everybody-else");
  if (row.act === "approval asked" || row.act === "act approved" || row.act === "act refused")
    return findText(language, `approval.kind.${subject}`) ?? subject;
  const setting =
    row.act === "setting changed" && sources.settings.list().find(({ name }) => name === subject);
  return setting
    ? describeSetting(setting, language).label
    : findTitle(sources, findActEntry(row)?.isAboutDevice ? "printer" : row.act, subject) ||
        stripUrlCredentials(subject);
}

function describeAuditRow(sources: Sources, row: AuditRow, names: Names): Description {
  const { act } = row;
  const { language, by } = names;
  const erased = say(language, "audit.erased");
  const subject = nameSubject(sources, row, names) || erased;
  const typed = splitSubject(row).other;
  const isPerson = listConcerned(row).some(({ login }) => login === typed);
  const other = (isPerson && findNameByLogin(sources, typed, row.at)) || typed || erased;
  const sentence = isAuditAct(act)
    ? fill(language, `audit.act.${act}`, { by, subject, other, detail: row.detail || erased })
    : say(language, "audit.unknown-act", { by, act });
  return {
    act,
    sentence: row.undone ? say(language, "audit.undone", { by, sentence }) : sentence,
    details: describeAuditDetails(row, {
      accounting: sources.accounting,
      currency: sources.currency,
      zone: sources.zone,
      language,
    }),
  };
}

function describeMoneyRow(
  { currency }: Sources,
  row: MoneyRow,
  { language, by, person }: Names,
): Description {
  const legs = row.legs.filter((leg) => leg.currency === "money");
  const budget = budgetOwnerOf(row.purse);
  const own = legs.find(
    ({ account }) => account === (budget ? budgetAccount(budget) : userAccount(row.user)),
  );
  const movement = findMovement(row.kind, legs.find((leg) => leg !== own)?.account ?? "");
  const { amount = 0, balance } = own ?? {};
  const format = (value: number): string => formatMoney(language, money(value), currency);
  const isMove = (row.movedTo ?? row.movedFrom) !== undefined;
  const sentence = say(language, `audit.${budget ? "budget" : "money"}.${amount < 0 ? "taken" : "given"}`, {
    by,
    person: budget?.name ?? person,
    amount: format(Math.abs(amount)),
    what: say(
      language,
      isMove ? "move.audit" : movement ? `audit.movement.${movement}` : `money.${row.kind}`,
    ),
  });
  const field = say(language, budget ? "audit.field.budget" : "audit.credit");
  return {
    act: movement ?? row.kind,
    sentence,
    details:
      balance === undefined
        ? []
        : [
            say(language, "audit.change", {
              field,
              before: format(balance - amount),
              after: format(balance),
            }),
          ],
  };
}

function describeTillRow(sources: Sources, { till, legs }: TillRow, { language, by }: Names): Description {
  const amount = legs.find(({ account }) => !account.startsWith("till."))?.amount;
  const what = say(language, `till.act.${till.act}`);
  const value = amount
    ? formatMoney(language, money(till.act === "difference" ? amount : Math.abs(amount)), sources.currency)
    : undefined;
  return {
    act: `till ${till.act}`,
    sentence: say(language, "audit.till", {
      by,
      till: findTitle(sources, "till", till.name) || till.name,
      what,
    }),
    details: value === undefined ? [] : [say(language, "audit.fact", { name: what, value })],
  };
}

function describeJobRow(sources: Sources, row: JobRow, { language, by, person }: Names): Description {
  const act = findJobAct(row)?.act ?? "deleted";
  return {
    act: `job ${act}`,
    sentence: say(language, `audit.job.${act}`, { by, person, job: `${row.number}` }),
    details: row.printer === undefined ? [] : [printerDisplayName(sources, row.printer)],
  };
}

function describeRow(sources: Sources, row: ChangeRow, names: Names): Description {
  if (row.kind === "audit") return describeAuditRow(sources, row, names);
  if (row.kind === "job") return describeJobRow(sources, row, names);
  return row.kind === "till" ? describeTillRow(sources, row, names) : describeMoneyRow(sources, row, names);
}

/** Finds the login of the person whom a change concerns; "" if there is none, or if it was erased. */
function findConcernedLogin({ accounting }: Sources, row: ChangeRow): string {
  const [{ id, login } = {}] = listConcerned(row);
  return login ?? (id && accounting.query({ name: "user", id })?.login) ?? "";
}

function findConcernedName(sources: Sources, row: ChangeRow): string | undefined {
  const [{ id } = {}] = listConcerned(row);
  const login = findConcernedLogin(sources, row);
  const name = id ? undefined : findNameByLogin(sources, login, row.at);
  // A request names a closed account by its id, which then stands in place of the login.
  return name ?? userNameOf(sources, { user: id ?? (login as UserId), login }).userName;
}

export function describeChange(sources: Sources, row: ChangeRow, language: Language): AuditEntry {
  const author = authorOf(row);
  const about = findConcernedLogin(sources, row);
  const names = {
    language,
    by: nameAuthor(sources, author, row.at, language),
    person: findConcernedName(sources, row) || about || say(language, "audit.erased"),
  };
  const { details, ...description } = describeRow(sources, row, names);
  // The reason of a job that reached a printer is the printer's keyword, not something that a person typed.
  const reason = row.kind === "job" && row.reservation !== undefined ? undefined : row.reason;
  return {
    id: row.id,
    at: row.at,
    by: author.kind === "box" ? "" : (author.name ?? ""),
    about,
    ...description,
    details: reason
      ? [...details, say(language, "audit.reason", { reason: describeStoredReason(language, reason) })]
      : details,
  };
}
