// Timeline of a user's jobs and credit changes, newest first. Each event shows why it happened and how to fix
// it. The timeline answers "why could she not print?".
import { Button, Group, Stack, Text } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import {
  IconArrowBackUp,
  IconCashRegister,
  IconCreditCard,
  IconCreditCardOff,
  IconGift,
  IconHourglass,
  IconPencil,
  IconPlayerPause,
  IconPrinter,
  IconQuestionMark,
  IconTrash,
  IconX,
} from "@tabler/icons-react";
import { useState } from "react";
import type { StatementRow } from "#features/credit/routes/ledger.ts";
import type { UserView } from "#features/people/routes/users.ts";
import type { TimelineEntry } from "#http/schemas/timeline.ts";
import { callApi } from "#shared/api.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint, Pending } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { derivedKey } from "#shared/queries.ts";
import { nameActor } from "#words/actors.ts";
import { defined } from "#words/defined.ts";
import { toUpperStart } from "#words/format.ts";
import { reasonBeside } from "#words/money/movement-label.ts";
import type { CreditAct } from "../credit/account-credit.tsx";
import { UndoAside, useStatement } from "../credit/statement.tsx";
import { Filters, useFilters } from "../jobs/filters.tsx";
import { ObstacleList } from "../jobs/obstacle-list.tsx";
import { usePages } from "../parts/lists/paging.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { Timeline, TimelineItem } from "../parts/timeline.tsx";
import { foldParts, JobParts } from "./timeline-parts.tsx";
import { jobUrlOf, Remedies } from "./timeline-remedies.tsx";

/**
 * The first page is short, so that it fits on the screen together with the waiting jobs that the box adds.
 */
const firstPageSize = 6;
const pageSize = 50;
/** The timeline shows at most this many waiting or printing jobs. The list of jobs shows them all. */
const maxLiveJobs = 30;

const marks = {
  waiting: { Icon: IconHourglass },
  printing: { Icon: IconPrinter, tone: "ready" },
  printed: { Icon: IconPrinter },
  "partly-printed": { Icon: IconPlayerPause, tone: "waiting" },
  "not-printed": { Icon: IconX, tone: "needs" },
  deleted: { Icon: IconTrash },
  expired: { Icon: IconTrash },
  refused: { Icon: IconX, tone: "needs" },
  stopped: { Icon: IconPlayerPause, tone: "waiting" },
  "top-up": { Icon: IconCashRegister, tone: "ready" },
  refund: { Icon: IconArrowBackUp, tone: "ready" },
  adjustment: { Icon: IconPencil },
  "card-added": { Icon: IconCreditCard },
  "card-removed": { Icon: IconCreditCardOff },
  "card-restored": { Icon: IconCreditCard },
  suspended: { Icon: IconPlayerPause, tone: "waiting" },
  "suspension-lifted": { Icon: IconArrowBackUp },
} as const satisfies Record<TimelineEntry["state"], object>;
const states = Object.keys(marks) as TimelineEntry["state"][];

type Query = ReturnType<typeof useFilters<TimelineEntry["state"]>>["query"];

const useTimeline = (login: string, query: Query) =>
  usePages(
    derivedKey("GET /api/v1/users/{login}/timeline", login, query),
    (before: number | undefined, signal: AbortSignal) =>
      callApi("GET /api/v1/users/{login}/timeline", {
        params: { login },
        query: {
          ...query,
          limit: before === undefined && query.state === undefined ? firstPageSize : pageSize,
          live: maxLiveJobs,
          ...defined({ before }),
        },
        signal,
      }),
  );

const waitingQuery = { state: "waiting" } as const;

/** Returns how many of a user's documents are waiting, or undefined if none is. */
export function useWaitingCount(login: string): number | undefined {
  const { entries = [], moreLive = 0 } = useTimeline(login, waitingQuery).data?.pages[0] ?? {};
  return entries.length + moreLive || undefined;
}

interface Props {
  readonly user: UserView;
  readonly isWaitingOnly: boolean;
  readonly changeCredit: (act: CreditAct) => void;
}

export function PersonTimeline({ user, isWaitingOnly, changeCredit }: Props) {
  const { say } = useWords();
  const filters = useFilters(states);
  const isFiltered = !isWaitingOnly && Object.keys(filters.query).length > 0;
  const [hasFilters, { open: showFilters }] = useDisclosure(isFiltered);
  const { data, fetchNextPage, hasNextPage, isFetchingNextPage, error } = useTimeline(
    user.login,
    isWaitingOnly ? waitingQuery : filters.query,
  );
  const entries = data && foldParts(data.pages.flatMap((page) => page.entries));
  const moreLive = data?.pages[0]?.moreLive;
  const may = usePermissions();
  const mayUndo = may("money.correct") && may("money.see");
  const hasBookings = entries?.some(({ state }) => state === "top-up" || state === "adjustment") === true;
  // The statement says which entries can be undone.
  const statement = useStatement(user.login, mayUndo && hasBookings).data;
  const rows = new Map(mayUndo ? statement?.rows.map((row) => [row.id, row]) : []);
  const [rowToUndo, setRowToUndo] = useState<StatementRow>();
  // A document that was refused several times shows its remedies once, at its newest entry.
  const isOpen = (entry: TimelineEntry): boolean =>
    isBlocked(entry) && entries?.find((each) => each.job === entry.job && isBlocked(each)) === entry;
  const none = isWaitingOnly ? "person.waiting.none" : isFiltered ? "timeline.none.found" : "timeline.none";
  return (
    <Stack gap="xs">
      {hasFilters && <Filters filters={filters} />}
      {!data && <Pending error={error} height={160} />}
      {entries?.length === 0 && <Text c="dimmed">{say(none)}</Text>}
      {moreLive !== undefined && (
        <PageLink href={`/admin/jobs?q=${encodeURIComponent(user.login)}`} size="sm">
          {say("timeline.all-waiting", { n: maxLiveJobs + moreLive })}
        </PageLink>
      )}
      <Timeline name={say("timeline.title")}>
        {entries?.map((entry) => (
          <Entry
            key={entry.id}
            entry={entry}
            login={user.login}
            isOpen={isOpen(entry)}
            row={rows.get(entry.id)}
            undo={setRowToUndo}
            changeCredit={changeCredit}
          />
        ))}
      </Timeline>
      <Group gap="xs">
        {hasNextPage && (
          <Button
            variant="subtle"
            size="xs"
            loading={isFetchingNextPage}
            onClick={() => void fetchNextPage()}
          >
            {say("timeline.more")}
          </Button>
        )}
        {!hasFilters && !isWaitingOnly && Boolean(entries?.length) && (
          <Button variant="subtle" size="xs" onClick={showFilters}>
            {say("timeline.filter")}
          </Button>
        )}
      </Group>
      <UndoAside row={rowToUndo} close={() => setRowToUndo(undefined)} />
    </Stack>
  );
}

/** Says whether a document cannot be printed until somebody acts. */
const isBlocked = ({ state, remedy, obstacles }: TimelineEntry): boolean =>
  (state === "refused" || state === "waiting") && (remedy ?? obstacles) !== undefined && remedy !== "release";

/** One obstacle is the entry's own sentence and remedy. Several are listed, each beside its act. */
const listsObstacles = ({ obstacles = [], remedy }: TimelineEntry): boolean =>
  obstacles.length > (remedy === undefined ? 0 : 1);

interface EntryProps extends Pick<Props, "changeCredit"> {
  readonly entry: TimelineEntry;
  readonly login: string;
  readonly isOpen: boolean;
  readonly row: StatementRow | undefined;
  readonly undo: (row: StatementRow) => void;
}

function Entry({ entry, login, isOpen, row, undo, changeCredit }: EntryProps) {
  const words = useWords();
  const { say, printerName } = words;
  const { at, state, service, title, printer, by, impressions, why, parts } = entry;
  const address = jobUrlOf(entry);
  const label = entry.origin ?? entry.purpose;
  const what = entry.asked
    ? say("timeline.asked")
    : say(service ? `copier.made.${service}` : label ? `money.${label}` : `timeline.state.${state}`);
  const sentence = reasonBeside(what, entry.sentence);
  const mark = entry.asked ? { Icon: IconQuestionMark } : entry.origin ? { Icon: IconGift } : marks[state];
  const hasDocument = address !== undefined && title !== undefined;
  const heading = isOpen ? sentence : undefined;
  const details = [
    hasDocument && (state !== "printed" || service) && what,
    impressions !== undefined && say("person.pages", { n: impressions }),
    printer && printerName(printer),
    heading === undefined && (by === undefined ? sentence : sentence?.replace(/\.$/, "")),
    by !== undefined && say("timeline.by", { name: nameActor(words.language, entry, "within") }),
  ];
  const remedies = <Remedies entry={entry} login={login} changeCredit={changeCredit} />;
  const isGone = state === "deleted" || state === "expired";
  const subject = hasDocument ? (
    <PageLink href={address} inherit c="inherit" underline={heading ? "always" : "hover"} dir="auto">
      {title || say(isGone ? "admin.job.title-gone" : "portal.untitled")}
    </PageLink>
  ) : (
    toUpperStart(what)
  );
  return (
    <TimelineItem
      at={at}
      {...(isOpen ? marks.refused : mark)}
      isOpen={isOpen}
      title={heading ?? subject}
      detail={
        <>
          {heading !== undefined && <>{subject} · </>}
          {parts ? <JobParts parts={parts} /> : details.filter(Boolean).join(" · ")}
          {why && <div>{why.join(" ")}</div>}
        </>
      }
      end={
        <Group gap="xs" wrap="nowrap">
          {!isBlocked(entry) && remedies}
          {row?.undoFor !== undefined && (
            <Button
              variant="subtle"
              size="compact-xs"
              aria-label={say("payouts.undo")}
              onClick={() => undo(row)}
            >
              {say("page.undo")}
            </Button>
          )}
          {row?.undone && <Hint span>{say("payouts.undone")}</Hint>}
          {formatAmounts(words, entry)}
        </Group>
      }
    >
      {isOpen &&
        (listsObstacles(entry) ? (
          <ObstacleList
            obstacles={entry.obstacles ?? []}
            said={heading}
            job={entry.job}
            login={login}
            printer={printer}
          />
        ) : (
          remedies
        ))}
    </TimelineItem>
  );
}

/**
 * Formats the price of a timeline event and the change that it made to the user's credit, omitting whichever
 * is missing.
 */
function formatAmounts({ money, priceText }: Words, { price, amount, parts }: TimelineEntry): string {
  if (parts) return priceText(parts.reduce((sum, part) => sum + (part.price ?? 0), 0));
  const creditChange = amount === undefined ? undefined : amount > 0 ? `+${money(amount)}` : money(amount);
  return [price === undefined ? undefined : priceText(price), creditChange].filter(Boolean).join(" · ");
}
