// Sample users, jobs and messages for the randomised terminal tests.

import type { BoxId, JobId, QueueName, UserId } from "#domain/ids.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import type { IdentityStrength, Job } from "#domain/jobs/job.ts";
import { money } from "#domain/money/money.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { Person } from "#terminals/job-selection.ts";

export const people: Readonly<Record<string, Person>> = {
  "card-amelie": {
    id: "amelie" as UserId,
    login: "amelie",
    name: "Amélie",
    hasPin: false,
    release: "manual",
  },
  "card-karim": { id: "karim" as UserId, login: "karim", name: "Karim", hasPin: true, release: "default" },
  "card-robot": { id: "robot" as UserId, login: "robot", name: "Robot", hasPin: false, release: "automatic" },
};
export const persons = Object.values(people);
export const visitor: Person = {
  id: "visitor" as UserId,
  login: "visitor",
  name: "Guest",
  hasPin: false,
  release: "manual",
  guest: true,
};

export function buildJob(
  owner: string,
  index: number,
  strength: IdentityStrength = "proven",
  pages = "aA",
): Job {
  return {
    id: `${owner}-job-${index}` as JobId,
    number: index,
    queue: "q" as QueueName,
    title: `title of ${owner} ${index}`,
    state: "pending-held",
    reasons: [],
    sender: { strength, user: owner as UserId, named: owner, address: "192.0.2.1" },
    ticket: plainTicket,
    document: {
      format: "application/pdf",
      bytes: 1,
      hash: "",
      facts: { pages, copiesInside: 1, engine: "t" },
    },
    spoolBox: "b" as BoxId,
    attempt: 0,
    createdAt: index,
    heldByClient: false,
    resolved: [],
  };
}

export const lockedJobIndex = 10;
const lockJob = (job: Job): Job => ({
  ...job,
  document: { format: "application/pdf", bytes: 1, hash: "", problem: "document-password-error" },
});

/**
 * Returns more jobs for a user than fit on one screen. They include a job whose sender is not authenticated,
 * a locked job, and a job of another user, which a faulty service might return.
 */
export const jobsOf = (owner: string): Job[] => [
  ...Array.from({ length: 10 }, (_, index) => buildJob(owner, index, index === 3 ? "named" : "proven")),
  lockJob(buildJob(owner, lockedJobIndex)),
  buildJob(persons.find(({ id }) => id !== owner)?.id ?? "", 99),
];

export const messageOf = (user: UserId, notice: Message["notice"]): Message => ({
  id: `${notice} of ${user}`,
  at: 0,
  event: "expired",
  notice,
  title: `Essay of ${user}`,
});

export const priceOf = (amount: number, impressions = 2): Quote => ({
  lines: [],
  total: money(amount),
  impressions,
  impressionsColor: 1,
  sheets: 2,
});
