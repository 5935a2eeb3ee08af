// For each refusal of a release: how a school causes it, and what somebody does who follows its sentence.
import { type CommandId, type JobId, type UserId, userAccount } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { releaseRefusalCodes } from "#domain/jobs/release-refusals.ts";
import { type RuleAction, withMonochrome } from "#domain/limits/print-rule.ts";
import { money } from "#domain/money/money.ts";
import type { AnyFacts } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { readRuleBook } from "#state/limits/rule-books.ts";
import { type Key, keys } from "#state/storage/keys.ts";
import { allocate, letters, setBudget } from "../limits/budget-fixtures.ts";
import { changeAmelie, person, setQuota } from "../limits/counted-jobs.ts";
import { amelie, asAmelie, operator as by, colorCapabilities, hall, pages } from "../school.ts";
import type { World } from "../world.ts";

export const job = "j1" as JobId;
export const martin = "martin" as UserId;

export interface Cause {
  /** Different ways to the refusal, which can stand together. */
  readonly causes: readonly ((world: World) => void)[];
  readonly lift: (world: World, facts: AnyFacts) => void;
}

const patch = (world: World, key: Key, change: object): void =>
  void world.apply(new Map([[key, { ...(world.get(key) as object), ...change }]]));
const readJob = (world: World): Job => world.reader.get(keys.job(job)) as Job;
const changeJob = (world: World, change: Partial<Command<"change-job">>): void =>
  void world.must({ ...change, name: "change-job", by: asAmelie, job });
const setRight = (world: World, ticks: Command<"set-right">["ticks"]): void =>
  void world.must({ name: "set-right", by, group: "*", ticks });
const report = (world: World, change: object): void =>
  void world.must({
    name: "report-printer",
    by,
    printer: hall,
    capabilities: { ...colorCapabilities, ...change },
  });

const listRules = (world: World) => readRuleBook(world.reader)?.rules ?? [];
const addRule = (id: string, action: RuleAction) => (world: World) =>
  void world.must({
    name: "set-rules",
    by,
    zone: "UTC",
    rules: [...listRules(world), { id, when: {}, action }],
  });
const removeRule = (world: World, id: string | undefined): void =>
  void world.must({
    name: "set-rules",
    by,
    zone: "UTC",
    rules: listRules(world).filter((rule) => rule.id !== id),
  });

function addField(world: World, name: string): void {
  const fields = [...(world.reader.get(keys.jobFields) ?? []), { name, title: name, required: true }];
  world.must({ name: "set-job-fields", by, fields });
}

function changeLimits(world: World, change: object): void {
  setQuota(world, person, { ...world.reader.get(keys.quota("user", amelie))?.limits, ...change });
}

function letBudgetPay(world: World): void {
  changeAmelie(world, { department: letters.name });
  setBudget(world, letters, { pays: true });
}

const asFinal = "Nothing can be priced after it, so it ends every decision.";
const asRequest = "It is about the request, and no state of the school causes it.";
const asApproval = "The check that gives rule-approval-needed gives it instead.";
const asWatermark = "The check that gives watermark-unavailable gives it instead.";
const asPassing = "It ends by itself, with the copies or the outage.";

/** A text says why a refusal is not combined with the others. */
export const causesByCode: Readonly<Record<(typeof releaseRefusalCodes)[number], Cause | string>> = {
  "account-authorization-failed": asRequest,
  "account-closed": asFinal,
  "account-info-needed": asFinal,
  "account-limit-reached": {
    causes: [(world) => patch(world, keys.account(userAccount(amelie)), { balance: 100 })],
    lift: (world, { missing = 0 }) =>
      world.must({
        name: "top-up",
        by,
        id: "c-due" as CommandId,
        user: amelie,
        amount: money(missing),
        reason: "cash",
      }),
  },
  "account-suspended": {
    causes: [(world) => changeAmelie(world, { suspension: { reason: "late books", zone: "UTC" } })],
    lift: (world) => patch(world, keys.user(amelie), { suspension: undefined }),
  },
  "activity-needed": {
    causes: [(world) => changeAmelie(world, { activities: ["choir", "play"], asksActivity: true })],
    lift: (world) => changeJob(world, { activity: "play" }),
  },
  "bad-input": asRequest,
  "box-cut-off": asPassing,
  "budget-reached": {
    causes: [letBudgetPay],
    lift: (world, { missing = 0 }) => allocate(world, letters, missing),
  },
  "budget-stopped": {
    causes: [
      (world) => {
        letBudgetPay(world);
        setBudget(world, letters, { lastDay: "2001-01-01" });
      },
    ],
    lift: (world) => setBudget(world, letters, { lastDay: "2999-01-01" }),
  },
  "credit-at-copier": asPassing,
  "document-format-not-supported": {
    causes: [(world) => report(world, { formats: ["text/plain"] })],
    lift: (world) => report(world, {}),
  },
  "document-lost": asFinal,
  "job-field-needed": {
    causes: [(world) => addField(world, "room"), (world) => addField(world, "class")],
    lift: (world, { field = "" }) => changeJob(world, { fields: { [field]: "12" } }),
  },
  "job-not-found": asFinal,
  "job-not-possible": asFinal,
  "job-password-wait": asFinal,
  "locked-print-lost": asRequest,
  "no-such-thing": asFinal,
  "patron-blocked": {
    causes: [(world) => patch(world, keys.user(amelie), { patron: { blocked: true } })],
    lift: (world) => patch(world, keys.user(amelie), { patron: undefined }),
  },
  "price-changed": asRequest,
  "printer-closed": {
    causes: [(world) => patch(world, keys.printer(hall), { outOfService: true })],
    lift: (world) => patch(world, keys.printer(hall), { outOfService: false }),
  },
  "printer-not-cleared": {
    causes: [addRule("secret", { do: "confidential" })],
    lift: (world) => patch(world, keys.printer(hall), { cleared: true }),
  },
  "printer-not-compatible": "The check that gives document-format-not-supported gives it instead.",
  "purse-not-allowed": {
    causes: [(world) => patch(world, keys.job(job), { purse: "establishment" })],
    lift: (world) => changeJob(world, { purse: "" }),
  },
  "queue-closed": "It refuses a document that is sent, and no release.",
  "queue-paused": {
    causes: [(world) => patch(world, keys.queue(pages), { pausedSince: 0 })],
    lift: (world) => patch(world, keys.queue(pages), { pausedSince: false }),
  },
  "quota-reached": {
    causes: [(world) => changeLimits(world, { pages: 1 }), (world) => changeLimits(world, { color: 1 })],
    lift: (world, { unit = "", missing = 0 }) => changeLimits(world, { [unit]: 1 + missing }),
  },
  "rest-page-needed": "Its answer changes the pages, and with them the price.",
  "right-missing": {
    causes: [
      (world) => setRight(world, { print: false }),
      (world) => setRight(world, { "print-color": false }),
    ],
    lift: (world, facts) =>
      facts.function === "print"
        ? setRight(world, { print: true })
        : changeJob(world, { ticket: withMonochrome(readJob(world).ticket) }),
  },
  "rule-approval-awaited": asApproval,
  "rule-approval-declined": asApproval,
  "rule-approval-needed": {
    causes: [addRule("yes", { do: "approve", approver: { kind: "person", name: martin } })],
    lift(world) {
      world.must({ name: "request-print-approval", by: asAmelie, job, printer: hall, candidates: [] });
      const teacher = { by: { kind: "user", name: martin }, user: martin } as const;
      world.must({ name: "answer-print-approval", ...teacher, job, number: 1, approves: true });
    },
  },
  "rule-approval-over": "It refuses an approver's answer, and no release.",
  "rule-approver-missing": asApproval,
  "rule-asks": {
    causes: [addRule("sure", { do: "ask" })],
    lift: (world) => changeJob(world, { agreed: true }),
  },
  "rule-redirects": {
    causes: [addRule("elsewhere", { do: "redirect", printer: "office" as typeof hall })],
    lift: (world) => removeRule(world, "elsewhere"),
  },
  "rule-refuses": {
    causes: ["posters", "exams"].map((id) => addRule(id, { do: "refuse", message: id })),
    lift: (world, { message }) => removeRule(world, message),
  },
  "rule-suggests": "It is an offer, which keeps no release from printing.",
  "size-changes": "Whoever releases the job at the price that is shown has answered it.",
  "strength-too-low": asRequest,
  "upgrade-under-way": asRequest,
  "watermark-format": asWatermark,
  "watermark-options": asWatermark,
  "watermark-raw-queue": asWatermark,
  "watermark-unavailable": {
    causes: [addRule("stamp", { do: "watermark" })],
    lift: (world) => removeRule(world, "stamp"),
  },
};
