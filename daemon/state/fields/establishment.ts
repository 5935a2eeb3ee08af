// The fields of what is set for the whole establishment: its description, calendar, scans, backups and exports.
// `field-table.ts` explains the entries.

import type { ApprovalRule } from "#domain/access/approval.ts";
import { describeNetworks } from "#domain/access/place-networks.ts";
import type { CutPlan } from "#domain/boxes/cut-plan.ts";
import type { Establishment } from "#domain/boxes/establishment.ts";
import type { BackupSecrets, NightlyBackup } from "#domain/boxes/nightly-backup.ts";
import type { PlaceCalendar } from "#domain/boxes/place-calendar.ts";
import type { JobField } from "#domain/jobs/job-field.ts";
import type { PrintRoom, PrintRoomOption } from "#domain/jobs/print-room-order.ts";
import type { Scanning } from "#domain/jobs/scans/scan.ts";
import { toHoursText } from "#domain/limits/opening-hours.ts";
import type { Retention } from "#domain/people/personal-data-retention.ts";
import type { ReportMail } from "#domain/reports/report-mail.ts";
import type { Webhook } from "#domain/reports/webhook.ts";
import { type FieldTable, title, within } from "./field-table.ts";

export const establishmentFields = {
  name: { audit: "name", storedAs: "establishment" },
  publicAddress: { audit: "name", storedAs: "publicAddress" },
  outsidePrintPort: { audit: "name", label: "public-address.port", read: String },
  streetAddress: { audit: "name", storedAs: "streetAddress" },
  networks: { audit: "name", storedAs: "networks", read: describeNetworks },
  kind: { audit: "word", words: "place.kind", storedAs: "placeKind" },
  vocabulary: { audit: "word", words: "place.kind", storedAs: "vocabulary" },
  tabs: { audit: "word", words: "place.tab", storedAs: "tabs" },
  languages: { audit: "language", storedAs: "languages" },
  region: { audit: "name", storedAs: "region" },
  paper: { audit: "name", storedAs: "usualPaper" },
  chargesNothing: { audit: "switch", storedAs: "chargesNothing" },
  activityGroups: { audit: "name", label: "activities.offer" },
  needsActivity: { audit: "switch", label: "activities.needed" },
  subtitle: { audit: "name", storedAs: "subtitle" },
  logo: {
    audit: "name",
    storedAs: "logo",
    read: ({ width, height, hash }) => `${width} × ${height} (${hash.slice(0, 6)})`,
  },
  version: "internal",
} as const satisfies FieldTable<Establishment>;

export const calendarFields = {
  yearStarts: { audit: "day", storedAs: "yearStarts" },
  terms: { audit: "day", storedAs: "terms" },
  holidays: { audit: "word", storedAs: "holidays" },
  closures: {
    audit: "day",
    storedAs: "closures",
    read: (closures) => closures.map(({ from, to }) => `${from}..${to}`),
  },
  hours: {
    audit: "hours",
    storedAs: "hours",
    read: (hours) => hours.map((each) => `${toHoursText(each)} ${each.site ?? ""}`.trim()),
  },
  whenClosed: {
    audit: "name",
    storedAs: "whenClosed",
    read: (groups) => (groups === "everybody" ? undefined : groups.join(", ").padEnd(1, "–")),
  },
  zone: "internal",
  fixedStarts: "internal",
  formerZones: "internal",
} as const satisfies FieldTable<PlaceCalendar>;

export const approvalRuleFields = {
  amount: { audit: "money", storedAs: "amount" },
  people: { audit: "number", storedAs: "people" },
} as const satisfies FieldTable<ApprovalRule>;

export const cutPlanFields = {
  each: { audit: "money", storedAs: "cutPlan" },
  version: "internal",
} as const satisfies FieldTable<CutPlan>;

export const retentionFields = {
  titles: { audit: "number", storedAs: "keepTitles" },
  history: { audit: "number", storedAs: "keepHistory" },
  log: { audit: "number", storedAs: "keepLog" },
  money: { audit: "number", storedAs: "keepMoney" },
  backups: { audit: "number", storedAs: "keepBackups" },
} as const satisfies FieldTable<Retention>;

export const jobFieldFields = {
  name: "internal",
  title: { audit: "text", label: "field.question" },
  required: { audit: "switch", label: "field.required" },
  choices: { audit: "text", label: "field.choices" },
} as const satisfies FieldTable<JobField>;

const pricedOptions = <const Label extends string>(label: Label) =>
  ({
    identify: ({ name }: PrintRoomOption) => [name, name] as const,
    each: { audit: "money", label, read: ({ price }: PrintRoomOption) => price },
  }) as const;

export const printRoomFields = {
  open: { audit: "switch", label: "orders.open" },
  papers: pricedOptions("orders.papers.price"),
  bindings: pricedOptions("orders.bindings.price"),
  place: { audit: "text", label: "orders.place" },
  hours: { audit: "text", label: "orders.hours" },
  version: "internal",
} as const satisfies FieldTable<PrintRoom>;

export const scanningFields = {
  to: { audit: "word", storedAs: "scansTo" },
  searchable: { audit: "switch", storedAs: "scansSearchable" },
  cloudServers: { audit: "name", storedAs: "scanServers" },
  recipients: { audit: "name", storedAs: "scanRecipients" },
  groups: { each: { audit: "word", label: "audit.field.scansTo" } },
  mailBytes: { audit: "number", label: "audit.label.mail-bytes" },
  folder: {
    label: "audit.label.scan-folder",
    fields: {
      path: { audit: "text", label: "services.address" },
      servers: { audit: "name", label: "source.fallbacks" },
      user: { audit: "text", label: "backup.nightly.user" },
      secret: { audit: "hidden", label: "audit.field.password" },
    },
  },
  scanners: {
    identify: ({ name }) => [name, name],
    each: {
      label: "service.fact.scanners",
      fields: {
        name: { audit: "name", label: "admin.printer.name" },
        title,
        address: { audit: "name", label: "services.address" },
        terminal: { audit: "name", label: "admin.copier.terminal" },
        escl: { audit: "text", label: "audit.label.escl" },
        ftpHash: { audit: "hidden", label: "audit.field.password" },
        mail: { audit: "text", label: "audit.field.email" },
        ifax: { audit: "switch", label: "right.ifax" },
      },
    },
  },
  version: "internal",
} as const satisfies FieldTable<Scanning>;

export const nightlyBackupFields = {
  at: { audit: "name", label: "backup.nightly.at" },
  folder: { audit: "text", label: "backup.nightly.folder" },
  user: { audit: "text", label: "backup.nightly.user" },
  otherDisk: { audit: "switch", label: "audit.label.other-disk" },
  keep: { audit: "number", label: "backup.nightly.keep" },
  paused: { audit: "switch", label: "source.state.paused" },
  zone: "internal",
  since: "internal",
  files: "internal",
  failure: "internal",
  running: "internal",
  lacksSecrets: "internal",
  version: "internal",
} as const satisfies FieldTable<NightlyBackup>;

export const backupSecretFields = {
  passphrase: { audit: "hidden", label: "backup.nightly.passphrase" },
  password: { audit: "hidden", label: "backup.nightly.password" },
} as const satisfies FieldTable<BackupSecrets>;

export const reportMailFields = {
  id: "internal",
  report: { audit: "word", words: "report", label: "report.choose" },
  printer: { audit: "name", label: "right.printer" },
  by: { audit: "word", words: "report.column", label: "report.mail.by" },
  site: { audit: "name", label: "report.column.site" },
  department: { audit: "name", label: "report.column.department" },
  activity: { audit: "name", label: "report.column.activity" },
  group: { audit: "name", label: "report.column.group" },
  span: { audit: "word", words: "report.mail.span", label: "report.mail.span" },
  as: { audit: "word", words: "report.file", label: "report.mail.as" },
  to: { audit: "text", label: "report.mail.to" },
  roles: { audit: "word", label: "audit.field.roles" },
  heads: { audit: "switch", label: "report.mail.heads" },
  within,
  language: { audit: "language", label: "audit.field.language" },
  zone: "internal",
  sent: "internal",
  upTo: "internal",
  sending: "internal",
} as const satisfies FieldTable<ReportMail>;

export const webhookFields = {
  id: "internal",
  url: { audit: "text", label: "hook.url" },
  sealedUrl: { audit: "hidden", label: "audit.field.password" },
  topics: { audit: "word", words: "hook.topic", label: "hook.topics" },
  secret: { audit: "hidden", label: "field.secret" },
  createdAt: "internal",
  upTo: "internal",
  sender: "internal",
  failure: "internal",
  last: "internal",
} as const satisfies FieldTable<Webhook>;
