// Timeline of a user's documents and credit, newest first, each with its reason and remedy: the answer to "why could she not print?".
import { Anchor, Button, Group, Skeleton, Stack, Text } from "@mantine/core";
import { keepPreviousData, useInfiniteQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Link } from "wouter";
import type { TimelineEntry } from "../../../daemon/http/schemas/timeline.ts";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { State, ProblemNotice } from "../../shared/states.tsx";
import type { Tone } from "../../shared/theme.ts";
import { useUndo } from "../../shared/undo.tsx";
import { When } from "../../shared/when.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { endedJobAt, jobAt, printerAt } from "../parts/addresses.ts";
import { Filters, useFilters } from "../jobs/filters.tsx";
import { type Permission, usePermissions } from "../parts/permissions.tsx";
import { Section } from "../parts/section.tsx";

const atOnce = 12;

const tones: Readonly<Record<TimelineEntry["state"], Tone>> = {
  waiting: "held",
  printing: "ready",
  printed: "ready",
  "partly-printed": "needs",
  "not-printed": "needs",
  deleted: "unknown",
  expired: "unknown",
  refused: "needs",
  stopped: "needs",
  "top-up": "ready",
  refund: "ready",
  adjustment: "waiting",
};
const states = Object.keys(tones) as TimelineEntry["state"][];

export function Timeline({ user }: { readonly user: UserView }) {
  const { login } = user;
  const { say } = useWords();
  const filters = useFilters(states);
  const { query } = filters;
  const { data, fetchNextPage, hasNextPage, isFetchingNextPage, error } = useInfiniteQuery({
    queryKey: ["timeline", login, query],
    queryFn: ({ pageParam, signal }) =>
      ask("GET /api/v1/users/{login}/timeline", {
        params: { login },
        query: { ...query, limit: atOnce, ...defined({ before: pageParam }) },
        signal,
      }),
    initialPageParam: undefined as number | undefined,
    getNextPageParam: ({ next }) => next,
    placeholderData: keepPreviousData,
  });
  const entries = data?.pages.flatMap((page) => page.entries);
  const isNarrowed = Object.keys(query).length > 0;
  return (
    <Section title={say("timeline.title")}>
      <Filters filters={filters} />
      {error && !data && <ProblemNotice error={error} />}
      {!entries && !error && <Skeleton h={160} />}
      {entries?.length === 0 && (
        <Text c="dimmed">{say(isNarrowed ? "timeline.none.found" : "timeline.none")}</Text>
      )}
      <Stack component="ol" gap="sm" m={0} p={0} style={{ listStyle: "none" }}>
        {entries?.map((entry) => (
          <li key={entry.id}>
            <Line entry={entry} />
          </li>
        ))}
      </Stack>
      {hasNextPage && (
        <Group>
          <Button
            variant="subtle"
            size="compact-md"
            loading={isFetchingNextPage}
            onClick={() => void fetchNextPage()}
          >
            {say("timeline.more")}
          </Button>
        </Group>
      )}
    </Section>
  );
}

const isLive = ({ state, remedy }: TimelineEntry): boolean =>
  state === "waiting" ||
  state === "printing" ||
  remedy === "keep" ||
  remedy === "stop" ||
  remedy === "release" ||
  remedy === "credit";

const addressOf = (entry: TimelineEntry): string | undefined =>
  entry.job === undefined
    ? undefined
    : isLive(entry)
      ? jobAt(entry.number ?? entry.job)
      : endedJobAt(entry.job);

function Line({ entry }: { readonly entry: TimelineEntry }) {
  const words = useWords();
  const { say, printerName } = words;
  const { at, state, service, title, printer, sentence, by } = entry;
  const address = addressOf(entry);
  const why = [
    printer && printerName(printer),
    by === undefined ? sentence : sentence?.replace(/\.$/, ""),
    by === undefined ? undefined : say("timeline.by", { name: by }),
  ]
    .filter(Boolean)
    .join(" · ");
  return (
    <div>
      <Group gap="sm" wrap="nowrap">
        <State tone={tones[state]}>
          {say(service ? `copier.made.${service}` : `timeline.state.${state}`)}
        </State>
        {address !== undefined && title !== undefined && (
          <Anchor component={Link} href={address} lineClamp={2} dir="auto">
            {title ||
              say(state === "deleted" || state === "expired" ? "admin.job.title-gone" : "portal.untitled")}
          </Anchor>
        )}
        <Text className="figures" ml="auto" flex="none">
          {amountsOf(words, entry)}
        </Text>
      </Group>
      <Group gap="sm" justify="space-between" wrap="nowrap">
        <Group gap="xs" flex={1}>
          <When at={at} />
          {why !== "" && (
            <Text size="sm" c="dimmed" dir="auto">
              {why}
            </Text>
          )}
        </Group>
        <Remedy entry={entry} />
      </Group>
    </div>
  );
}

/** Price, or the change of credit. */
function amountsOf({ money }: Words, { price, amount }: TimelineEntry): string {
  const moved = amount === undefined ? undefined : amount > 0 ? `+${money(amount)}` : money(amount);
  return [price === undefined ? undefined : money(price), moved]
    .filter((part) => part !== undefined)
    .join(" · ");
}

type Remedy = NonNullable<TimelineEntry["remedy"]>;

/** Permission without which a remedy is not shown. */
const permissionFor: Readonly<Record<Remedy, Permission>> = {
  credit: "money.add",
  release: "jobs.release",
  keep: "jobs.change",
  stop: "jobs.change",
  refund: "money.refund",
  quota: "prices.change",
  right: "prices.change",
  rule: "prices.change",
  hours: "printers.change",
  queue: "printers.change",
};

/** Page of the setting that refused a print. */
function settingOf({ remedy, printer }: TimelineEntry): string | undefined {
  if (remedy === "right") return "/admin/rights";
  if (remedy === "rule") return "/admin/rules";
  if (remedy === "queue") return "/admin/queues";
  return remedy === "hours" ? (printer === undefined ? "/admin/printers" : printerAt(printer)) : undefined;
}

/** Offers an entry's remedy. Credit is added on this page, a deletion is undone at once; the rest is done beside the job and its price. */
function Remedy({ entry }: { readonly entry: TimelineEntry }): ReactNode {
  const { say } = useWords();
  const tell = useUndo();
  const { remedy, job = "", title = "" } = entry;
  const keeping = useAct(
    () => ask("POST /api/v1/jobs/{job}/keep", { params: { job } }),
    () => tell({ sentence: say("timeline.kept", { title }) }),
  );
  const may = usePermissions();
  if (remedy === undefined || !may(permissionFor[remedy])) return null;
  const look = { variant: "light", size: "compact-sm", flex: "none" } as const;
  const word = say(`timeline.remedy.${remedy}`);
  if (remedy === "keep")
    return (
      <>
        <ProblemNotice error={keeping.error} />
        <Button {...look} loading={keeping.isPending} onClick={() => keeping.mutate()}>
          {word}
        </Button>
      </>
    );
  if (remedy === "credit" || remedy === "quota")
    return (
      <Button {...look} component="a" href={`#${remedy}`}>
        {word}
      </Button>
    );
  return (
    <Button {...look} component={Link} href={settingOf(entry) ?? addressOf(entry) ?? ""}>
      {word}
    </Button>
  );
}
