// Columns of all lists of jobs; each list takes those it needs.
import { Anchor, Text } from "@mantine/core";
import { Link } from "wouter";
import type { JobFieldView } from "../../../daemon/features/jobs/routes/job-fields.ts";
import type { JobView, SavedBy } from "../../../daemon/features/jobs/routes/jobs.ts";
import { State } from "../../shared/states.tsx";
import { type Column, RowLink } from "../../shared/table.tsx";
import { When } from "../../shared/when.tsx";
import type { Words } from "../../shared/words.tsx";
import { accountAt } from "../parts/addresses.ts";
import { numberOf, stateLabelOf, titleOf, whyOf } from "./job-words.ts";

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

/** Returns the wanted columns of a list of jobs, in the order given. */
export function jobColumns(
  words: Words,
  addressOf: (job: string) => string,
  wanted: readonly JobColumn[],
): Column<JobView>[] {
  const all = { ...about(words, addressOf), ...amounts(words) };
  return wanted.map((key) => all[key]);
}

/** Money that jobs saved by one cause, or by all of them. */
export function savedColumn({ say, money }: Words, by: SavedBy): Column<JobView> {
  const of = ({ saved = {} }: JobView): number =>
    by === "any"
      ? Object.entries(saved).reduce((sum, [cause, amount]) => (cause === "declined" ? sum : sum + amount), 0)
      : (saved[by] ?? 0);
  return {
    key: "saved",
    head: say("admin.job.saved"),
    text: (job) => money(of(job)),
    sort: of,
    cell: (job) => of(job) / 10_000,
    figures: true,
  };
}

/** Extra fields that the administrator asks for. */
export const fieldColumns = (fields: readonly JobFieldView[]): Column<JobView>[] =>
  fields.map(({ name, title }) => ({
    key: `field.${name}`,
    head: title,
    text: (job) => job.fields?.[name] ?? "",
  }));

function about(words: Words, addressOf: (job: string) => string) {
  const { say, printerName } = words;
  return {
    number: {
      key: "number",
      head: say("admin.job.number"),
      text: numberOf,
      sort: ({ number }) => number,
      cell: numberOf,
      figures: true,
      spare: true,
    },
    title: {
      key: "title",
      head: say("admin.job.title"),
      text: (job) => titleOf(words, job),
      show: (job) => (
        <RowLink to={addressOf(job.id)} quiet={job.away !== undefined}>
          {titleOf(words, job)}
        </RowLink>
      ),
    },
    user: {
      key: "user",
      head: say("admin.job.user"),
      text: ({ login, named }) => login ?? named,
      show: ({ login, named }) =>
        login === undefined ? (
          <Text c="dimmed" dir="auto">
            {say("admin.job.named", { name: named || "?" })}
          </Text>
        ) : (
          <Anchor component={Link} href={accountAt(login)}>
            {login}
          </Anchor>
        ),
    },
    state: {
      key: "state",
      head: say("admin.job.state"),
      text: (job) => stateLabelOf(words, job).word,
      show: (job) => {
        const { tone, word } = stateLabelOf(words, job);
        const why = whyOf(words, job);
        return (
          <div>
            <State tone={tone}>{word}</State>
            {why !== undefined && (
              <Text size="sm" c="dimmed" maw={320}>
                {why}
              </Text>
            )}
          </div>
        );
      },
    },
    queue: { key: "queue", head: say("admin.job.queue"), text: ({ queue }) => queue },
    printer: {
      key: "printer",
      head: say("admin.job.printer"),
      text: ({ printer = "" }) => printerName(printer),
    },
    activity: {
      key: "activity",
      head: say("admin.job.activity"),
      text: ({ activity = "" }) => activity,
      spare: true,
    },
  } satisfies Partial<Record<JobColumn, Column<JobView>>>;
}

function amounts({ say, money, date, count }: Words) {
  const amount = (key: "price" | "charged", head: string): Column<JobView> => ({
    key,
    head,
    text: ({ [key]: value }) => (value === undefined ? "" : money(value)),
    sort: ({ [key]: value = -1 }) => value,
    cell: ({ [key]: value }) => (value === undefined ? "" : value / 10_000),
    figures: true,
  });
  const at = (key: string, head: string, of: (job: JobView) => number | undefined): Column<JobView> => ({
    key,
    head,
    text: (job) => {
      const when = of(job);
      return when === undefined ? "" : date(when);
    },
    show: (job) => {
      const when = of(job);
      return when === undefined ? null : <When at={when} />;
    },
    sort: (job) => of(job) ?? 0,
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
    price: amount("price", say("admin.job.price")),
    charged: amount("charged", say("admin.job.charged")),
    since: at("since", say("admin.job.since"), ({ createdAt }) => createdAt),
    ended: at("ended", say("admin.job.ended"), ({ endedAt }) => endedAt),
  } satisfies Partial<Record<JobColumn, Column<JobView>>>;
}
