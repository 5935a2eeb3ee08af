// Column definitions for all job lists; each list picks those it needs.
import { Anchor, Text } from "@mantine/core";
import { Link } from "wouter";
import type { JobFieldView } from "../../../daemon/features/jobs/routes/job-fields.ts";
import type { JobView, SavingFilter } from "../../../daemon/features/jobs/routes/jobs.ts";
import { RelativeTime } from "../../shared/relative-time.tsx";
import { Hint, StatusBadge } from "../../shared/states.tsx";
import { type Column, RowLink } from "../../shared/table.tsx";
import type { Words } from "../../shared/words.tsx";
import { accountUrl } from "../parts/urls.ts";
import { explainJobState, formatJobNumber, formatJobTitle, jobStateLabelOf } from "./job-words.ts";

export type JobColumn =
  | "number"
  | "title"
  | "user"
  | "state"
  | "queue"
  | "printer"
  | "activity"
  | "pages"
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
export function buildSavingsColumn({ say, money }: Words, by: SavingFilter): Column<JobView> {
  const savingOf = ({ saved = {} }: JobView): number =>
    by === "any"
      ? Object.entries(saved).reduce((sum, [cause, amount]) => (cause === "declined" ? sum : sum + amount), 0)
      : (saved[by] ?? 0);
  return {
    key: "saved",
    head: say("admin.job.saved"),
    text: (job) => money(savingOf(job)),
    sort: savingOf,
    cell: (job) => savingOf(job) / 10_000,
    figures: true,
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
      show: ({ login, userName = login, named }) =>
        login === undefined ? (
          <Text c="dimmed" dir="auto">
            {say("admin.job.named", { name: named || "?" })}
          </Text>
        ) : (
          <Anchor component={Link} href={accountUrl(login)}>
            {userName}
          </Anchor>
        ),
    },
    state: {
      key: "state",
      head: say("admin.job.state"),
      text: (job) => jobStateLabelOf(words, job).word,
      show: (job) => {
        const { tone, word } = jobStateLabelOf(words, job);
        const reason = explainJobState(words, job);
        return (
          <div>
            <StatusBadge tone={tone}>{word}</StatusBadge>
            {reason !== undefined && <Hint maw={320}>{reason}</Hint>}
          </div>
        );
      },
    },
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
    activity: { key: "activity", head: say("admin.job.activity"), spare: true },
  } satisfies Partial<Record<JobColumn, Column<JobView>>>;
}

function buildAmountColumns({ say, money, date, count }: Words) {
  const amountColumn = (key: "price" | "charged", head: string): Column<JobView> => ({
    key,
    head,
    text: ({ [key]: value, colorEstimated }) =>
      value === undefined
        ? ""
        : colorEstimated
          ? `${money(value)} (${say("job.color-estimated.short")})`
          : money(value),
    sort: ({ [key]: value = -1 }) => value,
    cell: ({ [key]: value }) => (value === undefined ? "" : value / 10_000),
    figures: true,
  });
  const timeColumn = (
    key: string,
    head: string,
    timeOf: (job: JobView) => number | undefined,
  ): Column<JobView> => ({
    key,
    head,
    text: (job) => {
      const time = timeOf(job);
      return time === undefined ? "" : date(time);
    },
    show: (job) => {
      const time = timeOf(job);
      return time === undefined ? null : <RelativeTime at={time} />;
    },
    sort: (job) => timeOf(job) ?? 0,
  });
  return {
    pages: {
      key: "pages",
      head: say("admin.job.pages"),
      text: ({ impressions }) => (impressions === undefined ? "" : count(impressions)),
      sort: ({ impressions = 0 }) => impressions,
      cell: ({ impressions = "" }) => impressions,
      figures: true,
    },
    price: amountColumn("price", say("admin.job.price")),
    charged: amountColumn("charged", say("admin.job.charged")),
    since: timeColumn("since", say("admin.job.since"), ({ createdAt }) => createdAt),
    ended: timeColumn("ended", say("admin.job.ended"), ({ endedAt }) => endedAt),
  } satisfies Partial<Record<JobColumn, Column<JobView>>>;
}
