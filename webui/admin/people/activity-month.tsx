// An activity's month: its jobs, and beside them its statement by paper and colour. The statement is in whole coins.
import { Button, Popover, Table, Text } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import type { ReactNode } from "react";
import type {
  ActivityEntryView,
  ActivityStatementView,
} from "#features/reports/routes/activity-statements.ts";
import { DownloadLink } from "#shared/buttons.tsx";
import { useFileLinks } from "#shared/file-links.tsx";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { Hint, Pending, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { RowLink } from "#shared/tables/table.tsx";
import { dateFormat, formatMonth } from "#words/format.ts";
import { MoveJob } from "../jobs/activity-move.tsx";
import { JobAside } from "../jobs/job-drawer.tsx";
import { useAside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { Headline, RecordColumns } from "../parts/record.tsx";
import { activityFileUrl } from "./activity-export.tsx";
import classes from "./activity-month.module.css";

interface Props {
  readonly name: string;
  readonly statement: ActivityStatementView;
}

export function ActivityMonth({ name, month }: { readonly name: string; readonly month: string }) {
  const { say, language } = useWords();
  const aside = useAside();
  const { data, error } = useApi("GET /api/v1/activities/{name}/statement", {
    params: { name },
    query: { month },
  });
  if (!data) return <Pending error={error} height={320} />;
  const notes = data.notes.map((note) => <Hint key={note}>{note}</Hint>);
  return (
    <>
      {data.entries.length === 0 ? (
        <>
          <EmptyState title={say("billing.statement.none", { month: formatMonth(language, month) })} />
          {notes}
        </>
      ) : (
        <RecordColumns side={<StatementCard name={name} statement={data} />}>
          <Section title={say("billing.jobs", { n: data.jobs })} isBare>
            <JobList name={name} statement={data} />
            {notes}
          </Section>
        </RecordColumns>
      )}
      <JobAside number={aside.open} close={aside.close} />
    </>
  );
}

function JobList({ name, statement: { entries, earlier, total, jobs } }: Props) {
  const { say, count, money } = useWords();
  const renderSums = (label: string, sums: ActivityStatementView["total"]) => (
    <tr>
      <th scope="row" colSpan={3}>
        {label}
      </th>
      <td data-figure>{count(sums.pages)}</td>
      <td data-figure>{money(sums.amount)}</td>
    </tr>
  );
  return (
    <Table className={`${classes.table} ${classes.jobs}`} aria-label={say("billing.jobs", { n: jobs })}>
      <thead>
        <tr>
          <th>{say("report.column.date")}</th>
          <th>{say("billing.column.document")}</th>
          <th>{say("admin.job.paper")}</th>
          <th data-figure>{say("report.column.pages")}</th>
          <th data-figure>{say("report.column.amount")}</th>
        </tr>
      </thead>
      <tbody>
        {entries.map((entry) => (
          <JobRow key={`${entry.job} ${entry.at} ${entry.isRefund}`} name={name} entry={entry} />
        ))}
        {earlier && renderSums(say("billing.entry.earlier", { n: earlier.n }), earlier)}
      </tbody>
      <tfoot>{renderSums(say("report.total"), total)}</tfoot>
    </Table>
  );
}

interface EntryProps {
  readonly name: string;
  readonly entry: ActivityEntryView;
}

function JobRow({ name, entry }: EntryProps) {
  const { job, isRefund, at, document, person, movedFrom, items, ownMoney = 0 } = entry;
  const { say, count, money, language } = useWords();
  const { addressOf } = useAside();
  const day = dateFormat(language, { day: "numeric", month: "short" }, useZone()).format(at);
  const origin = movedFrom && say("billing.entry.moved-from", { code: movedFrom });
  const paid = ownMoney > 0 && say("billing.entry.own-money", { amount: money(ownMoney) });
  const paidLess =
    ownMoney < 0 && !isRefund && say("billing.entry.less-own-money", { amount: money(-ownMoney) });
  const renderItems = (show: (item: (typeof items)[number]) => ReactNode) =>
    items.map((item) => <div key={`${item.label} ${item.price}`}>{show(item)}</div>);
  return (
    <tr>
      <td className={classes.day}>{day}</td>
      <td>
        <div className={classes.document}>
          <div dir="auto">
            {job === undefined ? document : <RowLink to={addressOf(job)}>{document}</RowLink>}
            <Hint>{[person, paid, paidLess, origin].filter(Boolean).join(" · ")}</Hint>
          </div>
          <Allowed to="money.refund">
            <MoveButton name={name} entry={entry} />
          </Allowed>
        </div>
      </td>
      <td className={classes.papers}>{renderItems(({ label }) => label)}</td>
      <td data-figure>{renderItems(({ pages }) => (pages === 0 ? "" : count(pages)))}</td>
      <td data-figure>{renderItems((item) => (hasAmount(item) ? money(item.amount) : ""))}</td>
    </tr>
  );
}

/**
 * A refund or a change of payer moves with its job, and a line that takes a job away stands for one that has already
 * left.
 */
function MoveButton({ name, entry: { job: id, isRefund, document, items } }: EntryProps) {
  const { say } = useWords();
  const [isOpen, { toggle, close }] = useDisclosure();
  const impressions = items.reduce((sum, { pages }) => sum + pages, 0);
  const amount = items.reduce((sum, item) => sum + item.amount, 0);
  const isPayerChange = impressions === 0 && amount === 0;
  if (id === undefined || isRefund || isPayerChange || impressions < 0 || amount < 0) return null;
  return (
    <Popover opened={isOpen} onDismiss={close} trapFocus returnFocus position="bottom" shadow="md">
      <Popover.Target>
        <Button variant="default" size="xs" className={classes.move ?? ""} onClick={toggle}>
          {say("billing.move")}
        </Button>
      </Popover.Target>
      <Popover.Dropdown w="min(440px, calc(100vw - 16px))">
        <MoveJob job={{ id, title: document, activity: name, impressions }} close={close} />
      </Popover.Dropdown>
    </Popover>
  );
}

/** Pages whose price is not known have their amount on another line. */
const hasAmount = ({ price, amount }: ActivityStatementView["lines"][number]): boolean =>
  price !== undefined || amount !== 0;

function StatementCard({ name, statement: { month, lines, total, jobs, ownMoneyNotes, vatNotes } }: Props) {
  const { say, count, money, language } = useWords();
  const { linkTo, error, pendingUrl } = useFileLinks();
  const title = say("billing.statement.of", { month: formatMonth(language, month) });
  const amount = lines.reduce((sum, line) => sum + line.amount, 0);
  return (
    <section className={classes.card}>
      <h2>{title}</h2>
      <Headline value={money(amount)} />
      <Table className={classes.table} aria-label={title}>
        <thead>
          <tr>
            <th>{say("admin.job.paper")}</th>
            <th data-figure>{say("report.column.pages")}</th>
            <th data-figure>{say("billing.column.price")}</th>
            <th data-figure>{say("report.column.amount")}</th>
          </tr>
        </thead>
        <tbody>
          {[...lines.entries()].map(([position, line]) => (
            <tr key={position}>
              <td>{line.label}</td>
              <td data-figure>{line.pages === 0 ? "" : count(line.pages)}</td>
              <td data-figure className={classes.price}>
                {line.price === undefined ? "" : money(line.price)}
              </td>
              <td data-figure>{hasAmount(line) ? money(line.amount) : ""}</td>
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{say("report.total")}</th>
            <td data-figure>{count(total.pages)}</td>
            <td data-figure colSpan={2}>
              {money(amount)}
            </td>
          </tr>
        </tfoot>
      </Table>
      {ownMoneyNotes.map((note) => (
        <Text key={note} size="sm" fw={600}>
          {note}
        </Text>
      ))}
      {vatNotes.map((note) => (
        <Hint key={note}>{note}</Hint>
      ))}
      <DownloadLink
        variant="filled"
        loading={pendingUrl !== undefined}
        {...linkTo(activityFileUrl({ month, activity: name, of: "statements", as: "pdf" }))}
      >
        {say("billing.statement.download")}
      </DownloadLink>
      <Hint ta="center">{say("billing.statement.pdf", { n: jobs })}</Hint>
      <ProblemNotice error={error} />
    </section>
  );
}
