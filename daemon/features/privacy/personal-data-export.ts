// Exports all of one user's personal data as an HTML page, with the same data embedded as JSON.

import type { Passkey } from "#domain/access/passkey.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import { withHiddenTitle, withoutConfidentialTitle } from "#domain/jobs/hidden-title.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { CloudAccess } from "#domain/jobs/scans/cloud.ts";
import type { ScanPreferences } from "#domain/jobs/scans/scan-preferences.ts";
import type { TaughtName } from "#domain/jobs/taught-name.ts";
import { type BudgetOwner, toBudgetName } from "#domain/limits/purse.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import { purposeOf, unpaidOriginOf } from "#domain/money/credit-origin.ts";
import {
  type AuditRow,
  isMoneyRow,
  type JobRow,
  type MoneyRow,
  type Row,
  shownEndOf,
} from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { Payment } from "#domain/money/payment.ts";
import type { RefundRequest } from "#domain/money/refund-request.ts";
import { maxExportedRows } from "#domain/people/personal-data-retention.ts";
import { listOwnAccounts, type User, type UserCard } from "#domain/people/user.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { Scan, ScannerSignIn } from "#features/scans/index.ts";
import { writeLongJson } from "#runtime/formats/long-json.ts";
import { escapeHtmlFully } from "#runtime/mail/html.ts";
import { listFieldsWith } from "#state/fields/field-facts.ts";
import { userFields } from "#state/fields/people.ts";
import type { PayingFacts } from "#state/queries/limits/paying-facts.ts";
import type { QueueToken } from "#state/storage/keys.ts";
import { nameActor } from "#words/actors.ts";
import { formatDate, formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { messageSentence } from "#words/messages.ts";
import { purseLabel } from "#words/money/purses.ts";
import { reviewSentence } from "#words/reasons.ts";
import { describeStoredReason } from "#words/stored-reason.ts";

export interface PersonData {
  readonly user: User;
  /** The accounts that were joined to theirs. */
  readonly joined?: readonly User[];
  readonly cards: readonly UserCard[];
  readonly devices: readonly QueueToken[];
  readonly browsers: readonly BrowserSession[];
  readonly taughtNames?: readonly TaughtName[];
  readonly passkeys: readonly Passkey[];
  /** The cloud storage access that the user has granted. */
  readonly clouds: readonly CloudAccess[];
  /** The attributes that SCIM clients have sent about the user, each with its values. */
  readonly pushed: readonly (readonly [string, string])[];
  readonly messages: readonly Message[];
  readonly waiting: readonly Job[];
  readonly refunds: readonly RefundRequest[];
  readonly payments: readonly Payment[];
  readonly paying: PayingFacts;
  /** The user's scans that are still stored on a box. */
  readonly scans: readonly Scan[];
  /** When the user was signed in beside a scanner of this box, in the last day. */
  readonly scannerSignIns?: readonly ScannerSignIn[];
  readonly scanPreferences?: ScanPreferences | undefined;
  /** Rows of the ledger, oldest first. */
  readonly rows: readonly Row[];
}

export interface PersonalDataSettings {
  readonly language: Language;
  readonly currency: string;
  readonly zone: string;
  /** The time of the export, in ms since 1970. */
  readonly now: number;
  /** Says who changed what, as the console's list of changes does. */
  readonly describeAct: (row: AuditRow) => string;
  /** The printers' display titles, by printer name. */
  readonly printerTitles?: Readonly<Record<string, string>>;
}

type Cells = readonly (string | number | undefined)[];
/** Pieces of HTML. */
type Section = Iterable<string>;

/** Fields left out of the export, in a record of any kind: secrets and their hashes are of use only to the box. */
const secretFields: ReadonlySet<string> = new Set([
  ...listFieldsWith(userFields, "isSecret"),
  // Those of the records that have no table of fields.
  "link",
  "hash",
  "secret",
  "publicKey",
  "salt",
  "salts",
  "deleted",
]);

/** Serialises the data as one line of JSON without secrets, escaped for embedding in HTML. */
function* writeEmbeddedJson(data: PersonData): Generator<string> {
  const hideSecrets = (name: string, value: unknown): unknown => (secretFields.has(name) ? undefined : value);
  for (const piece of writeLongJson(data, hideSecrets))
    yield piece.replaceAll("\n", "").replaceAll("<", "\\u003c");
}

/** Blanks the titles of documents wherever they occur, and the file names and recipients of scans. */
export function* withoutTitles({ rows, waiting, scans, ...rest }: PersonData): LongWork<PersonData> {
  const blank = <T>(part: T, fields: readonly string[] = ["title"]): T =>
    JSON.parse(JSON.stringify(part, (name, value: unknown) => (fields.includes(name) ? "" : value))) as T;
  return {
    ...blank(rest),
    waiting: yield* mapInSteps(waiting, (job) => blank(job)),
    scans: scans.map(({ mailTo: _mailTo, sentTo: _sentTo, faxTo: _faxTo, forwardTo: _forwardTo, ...scan }) =>
      blank(scan, ["title", "name"]),
    ),
    rows: yield* mapInSteps(rows, (row) => blank(row)),
  };
}

/** Hides the titles that only their owner may read. Messages and refund requests do not always say which those are. */
export function* withoutConfidentialTitles({
  rows,
  waiting,
  messages,
  refunds,
  ...rest
}: PersonData): LongWork<PersonData> {
  return {
    ...rest,
    messages: messages.map(withHiddenTitle),
    refunds: refunds.map(withHiddenTitle),
    waiting: yield* mapInSteps(waiting, withoutConfidentialTitle),
    rows: yield* mapInSteps(rows, withoutConfidentialTitle),
  };
}

/** Yields the page piece by piece. The rows of its tables are formatted as they are taken. */
export function* renderPersonalDataPage(data: PersonData, settings: PersonalDataSettings): Generator<string> {
  const { language, now } = settings;
  const { user, messages, waiting, scans, refunds, payments } = data;
  const date = (at: number | undefined): string =>
    at === undefined ? "" : formatDate(language, at, settings.zone);
  const title = say(language, "privacy.file", { name: user.name || user.login });
  const sections = [
    renderTable(settings, say(language, "privacy.file.profile"), [], labelProfile(language, user)),
    ...signInTables(data, settings, date),
    renderTable(settings, say(language, "privacy.file.pushed"), [], data.pushed),
    renderTable(
      settings,
      say(language, "privacy.file.messages"),
      ["date", "what"],
      messages.map((message) => [
        date(message.at),
        messageSentence(language, message, settings.currency, message.title ?? ""),
      ]),
    ),
    renderTable(
      settings,
      say(language, "privacy.file.waiting"),
      ["date", "title"],
      waiting.values().map((job) => [date(job.createdAt), job.title]),
    ),
    renderTable(
      settings,
      say(language, "privacy.file.scans"),
      ["date", "title", "printer", "pages"],
      scans.map(({ at, name, arrived, scanner, pages }) => [date(at), arrived?.name ?? name, scanner, pages]),
    ),
    scanCloudTable(data, settings),
    renderTable(
      settings,
      say(language, "admin.page.refunds"),
      ["date", "what"],
      refunds.map(({ at, reason, decision }) => [
        date(at),
        [reason, decision?.reason].filter(Boolean).join(" · "),
      ]),
    ),
    renderTable(
      settings,
      say(language, "admin.page.payments"),
      ["date", "what"],
      payments.map(({ at, amount, state }) => [
        date(at),
        `${formatMoney(language, amount, settings.currency)} · ${say(language, `pay.state.${state}`)}`,
      ]),
    ),
    ...payingTables(data.paying, settings, date),
    ...(data.rows.length < maxExportedRows
      ? []
      : [[`<p>${escapeHtmlFully(say(language, "privacy.file.cut", { at: date(data.rows[0]?.at) }))}</p>\n`]]),
    ...ledgerTables(data, settings, date),
    renderTable(settings, say(language, "privacy.file.stored"), [], profileOf(user)),
  ];
  yield `<!doctype html><html lang="${language}"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${escapeHtmlFully(title)}</title>
<style>${style}</style><h1>${escapeHtmlFully(title)}</h1><p>${escapeHtmlFully(say(language, "privacy.file.made", { at: date(now) }))}</p>
`;
  for (const section of sections) yield* section;
  yield '<script type="application/json" id="data">';
  yield* writeEmbeddedJson(data);
  yield "</script></html>\n";
}

/** The cards, devices and services by which the box knows the person. */
function signInTables(
  { cards, devices, browsers, taughtNames = [], passkeys, clouds }: PersonData,
  settings: PersonalDataSettings,
  date: (at: number | undefined) => string,
): Section[] {
  const { language } = settings;
  return [
    renderTable(
      settings,
      say(language, "privacy.file.cards"),
      ["date", "what"],
      cards.map(({ addedAt, ends = "?" }) => [date(addedAt), say(language, "privacy.file.ends", { ends })]),
    ),
    renderTable(
      settings,
      say(language, "privacy.file.devices"),
      ["date", "what"],
      devices.map(({ createdAt, device, queue }) => [date(createdAt), device ?? queue]),
    ),
    renderTable(
      settings,
      say(language, "privacy.file.browsers"),
      ["date", "what"],
      browsers.map(({ createdAt, address, agent }) => [date(createdAt), `${address} ${agent}`]),
    ),
    renderTable(
      settings,
      say(language, "sender.names"),
      [],
      taughtNames.map(({ at, named, address }) => [date(at), named, address]),
    ),
    renderTable(
      settings,
      say(language, "factor.passkeys"),
      ["date", "what"],
      passkeys.map(({ addedAt, name, host }) => [date(addedAt), `${name} (${host})`]),
    ),
    renderTable(
      settings,
      say(language, "privacy.file.clouds"),
      ["date", "what"],
      clouds.map(({ since, address, login }) => [date(since), `${address} ${login}`]),
    ),
  ];
}

function scanCloudTable({ scanPreferences }: PersonData, settings: PersonalDataSettings): Section {
  const cloud = scanPreferences?.cloud;
  if (!cloud) return [];
  const cells = cloud.kind === "webdav" ? [cloud.url, cloud.login] : ["Nextcloud", cloud.path];
  return renderTable(settings, say(settings.language, "portal.scanning.cloud"), [], [cells]);
}

function payingTables(
  { payer, joined, left, headed, approvals }: PayingFacts,
  settings: PersonalDataSettings,
  date: (at: number) => string,
): Section[] {
  const { language, currency } = settings;
  const budgetRows = (list: "joined" | "left", owners: readonly BudgetOwner[]): Cells[] =>
    owners.map((owner) => [say(language, `privacy.file.${list}`), purseLabel(language, toBudgetName(owner))]);
  return [
    renderTable(
      settings,
      say(language, "privacy.file.paying"),
      [],
      [
        ...(payer ? [[say(language, "privacy.file.payer"), purseLabel(language, payer.pays)]] : []),
        ...budgetRows("joined", joined),
        ...budgetRows("left", left),
        ...headed.map(({ name }) => [say(language, "privacy.file.headed"), name]),
      ],
    ),
    renderTable(
      settings,
      say(language, "privacy.file.approvals"),
      ["date", "what", "state", "pages", "amount"],
      approvals.map(({ at, role, state, impressions, price }) => [
        date(at),
        say(language, `privacy.file.approval.${role}`),
        say(language, `privacy.file.approval.${state}`),
        impressions,
        formatMoney(language, price, currency),
      ]),
    ),
  ];
}

/** The fields that head the page. The table of stored fields, at its end, has them all. */
const labelledFields = [
  "name",
  "login",
  "email",
  "department",
  "groups",
  "activities",
  "site",
  "comment",
] as const;

/** Lists who the person is, under the labels that the console uses. */
const labelProfile = (language: Language, user: User): Cells[] =>
  labelledFields
    .map((field) => [say(language, `import.field.${field}`), [user[field]].flat().join(", ")])
    .filter(([, value]) => value !== "");

/** Lists the profile's simple fields under their stored names. */
const profileOf = (user: User): Cells[] =>
  Object.entries({
    ...user,
    former: Object.values(user.former ?? {}).flat(),
    "patron.barcode": user.patron?.barcode,
    "patron.category": user.patron?.category,
    "patron.blocked": user.patron?.blocked,
    "suspension.reason": user.suspension?.reason,
    "suspension.lastDay": user.suspension?.lastDay,
  }).flatMap(([name, value]) => {
    if (secretFields.has(name) || value === undefined || (typeof value === "object" && !Array.isArray(value)))
      return [];
    const text = Array.isArray(value)
      ? value
          .map((each: unknown) =>
            typeof each === "object" && each !== null ? String((each as { name?: string }).name ?? "") : each,
          )
          .join(", ")
      : String(value);
    return text === "" ? [] : [[name, text]];
  });

function ledgerTables(
  { user, rows }: PersonData,
  settings: PersonalDataSettings,
  date: (at: number) => string,
): Section[] {
  const { language, currency } = settings;
  const amountOf = (amount: number): string => formatMoney(language, money(amount), currency);
  const costOf = ({ charged, purse }: JobRow): string =>
    purse ? `${amountOf(charged)} (${purseLabel(language, purse)})` : amountOf(charged);
  const printerOf = ({ printer }: { readonly printer?: string }) =>
    printer && (settings.printerTitles?.[printer] ?? printer);
  const stateOf = (row: JobRow): string =>
    (row.signedIn && reviewSentence(language, row.review ?? "")) ??
    say(
      language,
      row.service && row.service !== "print"
        ? `copier.made.${row.service}`
        : `timeline.state.${shownEndOf(row)}`,
    );
  const jobs = rows
    .values()
    .flatMap((row): Cells[] =>
      row.kind === "job"
        ? [[date(row.at), stateOf(row), row.title, printerOf(row), row.impressions, costOf(row)]]
        : row.kind === "attempt"
          ? [[date(row.at), say(language, "timeline.state.refused"), "", printerOf(row), 0, ""]]
          : [],
    );
  const moneyRows = rows
    .values()
    .filter(isMoneyRow)
    .flatMap((row): Cells[] =>
      row.legs
        .filter(({ account }) => listOwnAccounts(user).includes(account))
        .map(({ amount, balance = 0 }) => [
          date(row.at),
          say(language, labelOf(row)),
          row.title ?? describeStoredReason(language, row.reason ?? ""),
          row.by.user ? row.by.name : nameActor(language, { by: row.by.name }),
          amountOf(amount),
          amountOf(balance),
        ]),
    );
  const auditRows = rows
    .values()
    .flatMap((row): Cells[] => (row.kind === "audit" ? [[date(row.at), settings.describeAct(row)]] : []));
  return [
    renderTable(
      settings,
      say(language, "privacy.file.jobs"),
      ["date", "state", "title", "printer", "pages", "amount"],
      jobs,
    ),
    renderTable(
      settings,
      say(language, "privacy.file.money"),
      ["date", "what", "reason", "by", "amount", "balance"],
      moneyRows,
    ),
    renderTable(settings, say(language, "privacy.file.acts"), ["date", "what"], auditRows),
  ];
}

type Head =
  "date" | "state" | "title" | "printer" | "pages" | "amount" | "balance" | "reason" | "what" | "by";

function* renderTable(
  { language }: PersonalDataSettings,
  title: string,
  heads: readonly Head[],
  rows: Iterable<Cells>,
): Section {
  const cells = (row: Cells, tag: "td" | "th"): string =>
    row.map((cell = "") => `<${tag}>${escapeHtmlFully(String(cell))}</${tag}>`).join("");
  const labels = heads.map((name) => say(language, `privacy.file.${name}`));
  const head = heads.length === 0 ? "" : `<thead><tr>${cells(labels, "th")}</tr></thead>`;
  yield `<h2>${escapeHtmlFully(title)}</h2>\n`;
  let isEmpty = true;
  for (const row of rows) {
    yield `${isEmpty ? `<table>${head}<tbody>` : "\n"}<tr>${cells(row, "td")}</tr>`;
    isEmpty = false;
  }
  yield isEmpty ? `<p>${escapeHtmlFully(say(language, "privacy.file.none"))}</p>\n` : "</tbody></table>\n";
}

const style = `body{font:15px/1.5 system-ui,sans-serif;max-width:1000px;margin:32px auto;padding:0 16px;color:#1d2630}h2{font-size:18px;margin-top:32px}
table{border-collapse:collapse;width:100%}td,th{text-align:left;padding:4px 12px 4px 0;border-bottom:1px solid #e4ded4;overflow-wrap:anywhere;vertical-align:top}`;

function labelOf(row: MoneyRow) {
  const label = unpaidOriginOf(row) ?? purposeOf(row);
  if (label) return `money.${label}` as const;
  return row.kind === "charge" ? "privacy.file.charge" : (`timeline.state.${row.kind}` as const);
}
