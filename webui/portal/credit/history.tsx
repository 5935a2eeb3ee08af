// The user's history, in two views with their own URLs: ended jobs, and ledger entries. Both can be
// downloaded as CSV.

import { Anchor, Button, Card, Group, SegmentedControl, Skeleton, Stack, Text, Title } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconDownload, IconSearch } from "@tabler/icons-react";
import { keepPreviousData, useInfiniteQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { Link, useLocation, useSearchParams } from "wouter";
import type { MyEndedJobView, MyStatementRow } from "#features/jobs/routes/my-history.ts";
import { useAction, useApiAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { downloadCsv } from "#shared/download.ts";
import { TextField } from "#shared/forms/form.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { Hint, ProblemNotice, UnreachableNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { PriceLines } from "#shared/money/price-lines.tsx";
import { derivedKey, useApi } from "#shared/queries.ts";
import { firstPartOf } from "#words/index.ts";
import { movementLabelOf, reasonBeside } from "#words/money/movement-label.ts";
import { costToPayer, purseLabel } from "#words/money/purses.ts";
import { colorSidesSentence } from "#words/printing/color-sides.ts";
import { reviewSentence } from "#words/reasons.ts";
import { RefundRequest } from "./ask-refund.tsx";
import classes from "./history.module.css";
import {
  describeReleaser,
  describeStopReason,
  fetchWholeHistory,
  fetchWholeStatement,
  toHistoryCsv,
  toStatementCsv,
  unprintedTextKeyOf,
} from "./statement-file.ts";

const pageSize = 25;
/** Debounce delay for the search field. */
const debounceMs = 250;

export function HistoryPage() {
  const { say, charges } = useWords();
  const hasStatement = Boolean(useApi("GET /api/v1/me").data?.own) || charges;
  const [search, setSearch] = useSearchParams();
  const view = search.get("show") === "account" ? "account" : "jobs";
  return (
    <Stack component="section" gap="sm">
      <Title order={1} size="h3">
        {say("portal.history")}
      </Title>
      {hasStatement && (
        <SegmentedControl
          aria-label={say("portal.history")}
          value={view}
          onChange={(show) => setSearch(show === "jobs" ? {} : { show })}
          data={[
            { value: "jobs", label: say("portal.history.jobs") },
            { value: "account", label: say("portal.history.account") },
          ]}
        />
      )}
      {view === "jobs" ? <JobHistory /> : <Statement />}
    </Stack>
  );
}

function JobHistory() {
  const words = useWords();
  const { say, optionsOf } = words;
  const [typed, setTyped] = useState("");
  const [search] = useDebouncedValue(
    typed.trim().slice(0, maxLengthOf("GET /api/v1/me/history", "search")),
    debounceMs,
  );
  const [outcome, setOutcome] = useState<"all" | "printed" | "not">("all");
  const filter = {
    ...(search === "" ? {} : { search }),
    ...(outcome === "all" ? {} : { printed: outcome === "printed" }),
  };
  const { data, error, hasNextPage, fetchNextPage, isFetchingNextPage } = useInfiniteQuery({
    queryKey: derivedKey("GET /api/v1/me/history", filter),
    queryFn: ({ pageParam }) =>
      callApi("GET /api/v1/me/history", {
        query: { ...filter, ...(pageParam === "" ? {} : { before: pageParam }), limit: pageSize },
      }),
    initialPageParam: "",
    getNextPageParam: ({ jobs }) => (jobs.length < pageSize ? undefined : jobs.at(-1)?.id),
    placeholderData: keepPreviousData,
  });
  if (error && !data) return <UnreachableNotice />;
  const jobs = data?.pages.flatMap((page) => page.jobs);
  return (
    <>
      <Group gap="sm" wrap="nowrap">
        <TextField
          flex={1}
          aria-label={say("portal.history.search")}
          placeholder={say("portal.history.search")}
          leftSection={<IconSearch size={18} aria-hidden />}
          value={typed}
          change={setTyped}
        />
        <SelectField
          w={136}
          aria-label={say("portal.history.which")}
          value={outcome}
          change={setOutcome}
          data={optionsOf("portal.history.which", ["all", "printed", "not"])}
        />
      </Group>
      {!jobs && <Skeleton h={200} />}
      {jobs?.length === 0 &&
        (search === "" && outcome === "all" ? (
          <EmptyState title={say("portal.history.none")}>{say("portal.waiting.none.hint")}</EmptyState>
        ) : (
          <EmptyState title={say("table.none")}>{say("table.none.hint")}</EmptyState>
        ))}
      {jobs && jobs.length > 0 && (
        <CsvDownloadButton
          name={say("portal.history.file.jobs")}
          file={async (loaded) => toHistoryCsv(words, await fetchWholeHistory(filter, loaded))}
        />
      )}
      <SteadyRows>
        {[...groupParts(jobs ?? [])].map(([id, parts]) => (
          <DocumentCard key={id} parts={parts} />
        ))}
      </SteadyRows>
      {hasNextPage && <LoadMoreButton more={fetchNextPage} isPending={isFetchingNextPage} />}
    </>
  );
}

type Parts = readonly [MyEndedJobView, ...MyEndedJobView[]];

/** Groups a stopped print with its rests, oldest part first. A document takes the place of its newest part. */
function groupParts(newestFirst: readonly MyEndedJobView[]): Map<string, Parts> {
  const documents = new Map<string, Parts>();
  for (const job of newestFirst) {
    const id = firstPartOf(job.id as Parameters<typeof firstPartOf>[0]);
    documents.set(id, [job, ...(documents.get(id) ?? [])]);
  }
  return documents;
}

/** One document. If it was printed in parts, each part has its own printer, price, receipt and refund. */
function DocumentCard({ parts }: { readonly parts: Parts }) {
  const words = useWords();
  const { say } = words;
  const [first] = parts;
  const pages = parts.reduce((sum, { impressions = 0 }) => sum + impressions, 0);
  const head = first.title || say(pages > 0 ? "portal.untitled" : unprintedTextKeyOf(first));
  const amount = formatCharge(words, parts);
  if (parts.length === 1)
    return (
      <HistoryCard
        head={head}
        isTitle={Boolean(first.title)}
        facts={formatJobFacts(words, first)}
        amount={amount}
      >
        <JobDetails job={first} />
      </HistoryCard>
    );
  const facts = `${say("portal.pages", { n: pages })} · ${say("rest.story", { n: parts.length })}`;
  return (
    <HistoryCard head={head} isTitle={Boolean(first.title)} facts={facts} amount={amount}>
      <ol className={classes.parts}>
        {parts.map((job) => (
          <li key={job.id}>
            <Group justify="space-between" wrap="nowrap" align="baseline">
              <Text size="sm" fw={550}>
                {formatJobFacts(words, job)}
              </Text>
              <Text size="sm" className="figures" flex="none">
                {formatCharge(words, [job])}
              </Text>
            </Group>
            <JobDetails job={job} />
          </li>
        ))}
      </ol>
    </HistoryCard>
  );
}

function formatCharge({ say, money, charges }: Words, parts: Parts): string {
  const total = parts.reduce((sum, part) => sum + costToPayer(part), 0);
  if (!charges && !parts.some(({ charged }) => charged)) return "";
  return total === 0 && parts.some(({ offered }) => offered) ? say("offer.price") : money(total);
}

function formatJobFacts({ say, when, printerName }: Words, job: MyEndedJobView): string {
  const { endedAt, impressions = 0, expected, printer, ordered } = job;
  const facts = [
    endedAt === undefined ? undefined : when(endedAt),
    ordered?.number === undefined ? undefined : say("order.number", { number: String(ordered.number) }),
    ordered && say("portal.copies-of", { n: ordered.copies }),
    printer && printerName(printer),
    impressions === 0
      ? undefined
      : expected
        ? say("portal.pages-of", { n: impressions, of: expected })
        : say("portal.pages", { n: impressions }),
    describeReleaser(say, job),
    // Values of the custom job fields.
    ...Object.values(job.fields ?? {}),
  ];
  return facts.filter((fact) => fact !== undefined).join(" · ");
}

function JobDetails({ job }: { readonly job: MyEndedJobView }) {
  const { say, money, language, charges } = useWords();
  // A document that was paid for before the place stopped charging keeps its receipt and its refund.
  const showsMoney = charges || (job.charged ?? 0) > 0;
  const { impressions = 0, review, receipt, offered, purse, givenBack } = job;
  const copiesText = purse === "establishment" ? "rest.run-on" : "rest.beyond-budget";
  const restText = job.service ? copiesText : "rest.part";
  const isWhole = job.state === "completed" && job.expected === undefined;
  const reasonsKey = isWhole ? "portal.history.otherwise" : "portal.history.stopped";
  const stopReasons = describeStopReason(language, job);
  // The pages of an order that was made on another machine are not known.
  const isMade = impressions > 0 || job.ordered !== undefined;
  return (
    <>
      {showsMoney && offered && job.lines.length === 0 && (
        <Text size="sm" className="figures">
          {say("offer.ended", { n: offered.pages || impressions, amount: money(offered.amount) })}
        </Text>
      )}
      {showsMoney && <PriceLines lines={job.lines} refunded={job.refunded} />}
      {job.colorSides && (
        <Text size="sm" className="figures">
          {colorSidesSentence(language, job.colorSides)}
        </Text>
      )}
      {job.part && <Text size="sm">{say(job.part === "late" ? "rest.late" : restText)}</Text>}
      {job.activityLabel && isMade && (
        <Text size="sm">{say("portal.history.activity", { activity: job.activityLabel })}</Text>
      )}
      {charges && (purse ?? job.ordered) && isMade && (
        <Text size="sm">
          {say("payer.note", { payer: purseLabel(language, purse ?? "credit", job.purseTitle) })}
        </Text>
      )}
      {stopReasons !== "" && <Text size="sm">{say(reasonsKey, { reasons: stopReasons })}</Text>}
      {review !== undefined && <Text size="sm">{reviewSentence(language, review)}</Text>}
      {(job.kept || (showsMoney && (receipt !== undefined || impressions > 0))) && (
        <Group align="baseline">
          {showsMoney && receipt !== undefined && <ReceiptLink of={receipt} />}
          {job.kept && <PrintAgain job={job.id} />}
          {showsMoney && (
            <RefundRequest job={job.id} printed={job.refundablePages ?? impressions} givenBack={givenBack} />
          )}
        </Group>
      )}
    </>
  );
}

function PrintAgain({ job }: { readonly job: string }) {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const hold = useApiAction("POST /api/v1/me/jobs/{job}/keep", { params: { job } }, () => navigate("/my"));
  return (
    <>
      <ActionButton action={hold} size="xs">
        {say("job.again")}
      </ActionButton>
      <ProblemNotice error={hold.error} />
    </>
  );
}

function Statement() {
  const words = useWords();
  const { say } = words;
  const { data, error, hasNextPage, fetchNextPage, isFetchingNextPage } = useInfiniteQuery({
    queryKey: derivedKey("GET /api/v1/me/statement"),
    queryFn: ({ pageParam }) =>
      callApi("GET /api/v1/me/statement", {
        query: { ...(pageParam === "" ? {} : { before: pageParam }), limit: pageSize },
      }),
    initialPageParam: "",
    getNextPageParam: ({ next }) => next,
  });
  if (error && !data) return <UnreachableNotice />;
  const rows = data?.pages.flatMap((page) => page.rows);
  return (
    <>
      {!rows && <Skeleton h={200} />}
      {rows?.length === 0 && (
        <EmptyState title={say("portal.statement.none")}>{say("portal.statement.none.hint")}</EmptyState>
      )}
      {rows && rows.length > 0 && (
        <CsvDownloadButton
          name={say("portal.history.file")}
          file={async (loaded) => toStatementCsv(words, await fetchWholeStatement(loaded))}
        />
      )}
      {rows?.map((row) => (
        <StatementEntry key={row.id} row={row} />
      ))}
      {hasNextPage && <LoadMoreButton more={fetchNextPage} isPending={isFetchingNextPage} />}
    </>
  );
}

interface CsvDownloadButtonProps {
  readonly name: string;
  /** Builds the file's text, reporting the number of rows loaded so far. */
  readonly file: (loaded: (rows: number) => void) => Promise<string>;
}

/** Button that downloads the whole history as CSV, however long, and shows its progress. */
function CsvDownloadButton({ name, file }: CsvDownloadButtonProps) {
  const { say } = useWords();
  const [loaded, setLoaded] = useState(0);
  const { mutate, error, isPending } = useAction(() => file(setLoaded), {
    onSuccess: (text) => downloadCsv(`${name}.csv`, text),
    refetch: false,
  });
  return (
    <>
      <Group>
        <Button
          variant="default"
          leftSection={<IconDownload size={18} aria-hidden />}
          disabled={isPending}
          className="figures"
          onClick={() => mutate()}
        >
          {isPending ? say("portal.history.loaded", { n: loaded }) : say("table.csv")}
        </Button>
      </Group>
      <ProblemNotice error={error} />
    </>
  );
}

function StatementEntry({ row }: { readonly row: MyStatementRow }) {
  const { say, money, when, printerName } = useWords();
  const { at, kind, amount, balance, reason, transferNames = reason, title, printer } = row;
  const label = say(movementLabelOf(row));
  const facts = [
    when(at),
    title === undefined ? undefined : title || say("portal.untitled"),
    printer && printerName(printer),
    transferNames === title ? undefined : reasonBeside(label, transferNames),
  ];
  return (
    <HistoryCard
      head={label}
      facts={facts.filter((fact) => fact !== undefined).join(" · ")}
      amount={amount > 0 ? `+${money(amount)}` : money(amount)}
      after={say("portal.history.balance", { amount: money(balance) })}
    >
      <PriceLines lines={row.lines} refunded={row.refunded} />
      {(kind === "charge" || kind === "top-up") && <ReceiptLink of={row.id} />}
    </HistoryCard>
  );
}

const ReceiptLink = ({ of }: { readonly of: string }) => (
  <Anchor
    component={Link}
    href={`/my/receipt/${encodeURIComponent(of)}`}
    size="sm"
    py={10}
    mb={-10}
    display="inline-block"
  >
    {useWords().say("portal.receipt")}
  </Anchor>
);

interface HistoryCardProps {
  readonly head: string;
  /** A document's title keeps its first letter as it is. */
  readonly isTitle?: boolean;
  readonly facts: string;
  readonly amount: string;
  readonly after?: string;
  readonly children: ReactNode;
}

function HistoryCard({ head, isTitle, facts, amount, after, children }: HistoryCardProps) {
  return (
    <Card p="sm" withBorder component="article">
      <Group className="gives-way" align="flex-start">
        <div>
          <Text
            fw={550}
            lineClamp={1}
            dir="auto"
            {...(isTitle ? {} : { className: classes.begins })}
            style={{ wordBreak: "break-word" }}
          >
            {head}
          </Text>
          <Hint lineClamp={2} dir="auto" className="wraps">
            {facts}
          </Hint>
        </div>
        <div style={{ whiteSpace: "nowrap", textAlign: "right" }}>
          <Text className="figures" fw={600}>
            {amount}
          </Text>
          {after !== undefined && <Hint className="figures">{after}</Hint>}
        </div>
      </Group>
      {children}
    </Card>
  );
}

function LoadMoreButton({
  more,
  isPending,
}: {
  readonly more: () => Promise<unknown>;
  readonly isPending: boolean;
}) {
  const { say } = useWords();
  return (
    <Button variant="default" loading={isPending} onClick={() => void more()}>
      {say("page.more")}
    </Button>
  );
}
