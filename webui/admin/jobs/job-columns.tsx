// Column definitions for all job lists; each list picks those it needs.

import { Text } from "@mantine/core";
import type { JobFieldView } from "#features/jobs/routes/job-fields.ts";
import type { JobView, SavingFilter } from "#features/jobs/routes/jobs.ts";
import type { Words } from "#shared/languages/words.tsx";
import { PageLink } from "#shared/links.tsx";
import { type Column, RowLink } from "#shared/tables/table.tsx";
import { formatPapers } from "#words/printing/papers.ts";
import { lacksCount } from "#words/printing/rest.ts";
import { accountUrl } from "../parts/urls.ts";
import { explainJobState, formatJobNumber, formatJobTitle, jobStateLabelOf } from "./job-words.ts";

export type JobColumn =
  | "number"
  | "title"
  | "user"
  | "state"
  | "why"
  | "queue"
  | "printer"
  | "activity"
  | "pages"
  | "paper"
  | "price"
  | "charged"
  | "since"
  | "ended";

/** Returns the job columns with these keys, in the same order. */
export function buildJobColumns(
  words: Words,
  addressOf: (job: string) => string,
  keys: readonly JobColumn[],
): Column<JobView>[] {
  const all = { ...buildDetailColumns(words, addressOf), ...buildAmountColumns(words) };
  return keys.map((key) => all[key]);
}

/**
 * Table column with the money saved on each job. `by` names the one kind of saving to show, or is "any" for
 * the sum of all kinds.
 */
export function buildSavingsColumn({ say }: Words, by: SavingFilter): Column<JobView> {
  const savingOf = ({ saved = {} }: JobView): number =>
    by === "any"
      ? Object.entries(saved).reduce((sum, [cause, amount]) => (cause === "declined" ? sum : sum + amount), 0)
      : (saved[by] ?? 0);
  return {
    key: "saved",
    head: say(by === "declined" ? "admin.job.not-saved" : "admin.job.saved"),
    amount: savingOf,
  };
}

/** Columns for the custom job fields that the administrator has defined. */
export const buildFieldColumns = (fields: readonly JobFieldView[]): Column<JobView>[] =>
  fields.map(({ name, title }) => ({
    key: `field.${name}`,
    head: title,
    text: (job) => job.fields?.[name] ?? "",
  }));

function buildDetailColumns(words: Words, addressOf: (job: string) => string) {
  const { say, printerName } = words;
  return {
    number: {
      key: "number",
      head: say("admin.job.number"),
      text: formatJobNumber,
      sort: ({ number }) => number,
      cell: formatJobNumber,
      figures: true,
      spare: true,
    },
    title: {
      key: "title",
      head: say("admin.job.title"),
      text: (job) => formatJobTitle(words, job),
      show: (job) => (
        <RowLink to={addressOf(job.id)} quiet={job.away !== undefined}>
          {formatJobTitle(words, job)}
        </RowLink>
      ),
    },
    user: {
      key: "user",
      head: say("admin.job.user"),
      text: ({ login, userName, named }) =>
        login === undefined ? named : `${userName ?? ""} ${login}`.trim(),
      cell: ({ login, named }) => login ?? named,
      show: ({ login, userId, userName = login, named }) =>
        login === undefined ? (
          <Text c="dimmed" dir="auto">
            {say("admin.job.named", { name: named || "?" })}
          </Text>
        ) : (
          <PageLink href={accountUrl(userId ?? login)}>{userName}</PageLink>
        ),
    },
    state: {
      key: "state",
      head: say("admin.job.state"),
      text: (job) => jobStateLabelOf(words, job).word,
      tone: (job) => jobStateLabelOf(words, job).tone,
    },
    why: { key: "why", head: say("admin.job.why"), text: (job) => explainJobState(words, job) ?? "" },
    queue: {
      key: "queue",
      head: say("admin.job.queue"),
      text: (job) => job.queueTitle ?? job.queue,
      cell: (job) => job.queue,
    },
    printer: {
      key: "printer",
      head: say("admin.job.printer"),
      text: ({ printer = "" }) => printerName(printer),
    },
    activity: {
      key: "activity",
      head: say("admin.job.activity"),
      text: (job) => job.activityCode ?? job.activity ?? "",
      spare: true,
    },
  } satisfies Partial<Record<JobColumn, Column<JobView>>>;
}

function buildAmountColumns({ say, money, language }: Words) {
  const amountColumn = (key: "price" | "charged", head: string): Column<JobView> => ({
    key,
    head,
    text: ({ [key]: value, colorEstimated, purse, price }) => {
      if (value === undefined) return "";
      if (key === "charged" && purse === "establishment" && price) return say("payer.establishment");
      return colorEstimated ? `${money(value)} (${say("job.color-estimated.short")})` : money(value);
    },
    sort: ({ [key]: value = -1 }) => value,
    amount: (job) => job[key],
    ifCharging: true,
  });
  return {
    pages: {
      key: "pages",
      head: say("admin.job.pages"),
      quantity: (job) => (lacksCount(job) ? undefined : job.impressions),
    },
    paper: {
      key: "paper",
      head: say("admin.job.paper"),
      text: ({ printedPapers }) => formatPapers(language, printedPapers),
      seldom: true,
    },
    price: amountColumn("price", say("admin.job.price")),
    charged: amountColumn("charged", say("admin.job.charged")),
    since: { key: "since", head: say("admin.job.since"), time: ({ createdAt }) => createdAt },
    ended: { key: "ended", head: say("admin.job.ended"), time: ({ endedAt }) => endedAt },
  } satisfies Partial<Record<JobColumn, Column<JobView>>>;
}
