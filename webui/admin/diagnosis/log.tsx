// Log page: shows the newest lines first, with filters and a live mode.
import { Badge, Button, Group, Stack, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconSearch } from "@tabler/icons-react";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { LogLine, LogView } from "#features/diagnosis/routes/log.ts";
import { useAddressParams } from "#shared/address.ts";
import { apiUrl, callApi } from "#shared/api.ts";
import { DownloadLink } from "#shared/buttons.tsx";
import { NativeSelectField, SwitchField } from "#shared/forms/choices.tsx";
import { TextField } from "#shared/forms/form.tsx";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { Hint, LoadError, StatusBadge } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { derivedKey } from "#shared/queries.ts";
import { parseLocalTime } from "#shared/time-zone.ts";
import { logLevels } from "#words/choices.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Allowed } from "../parts/permissions.tsx";
import classes from "./log.module.css";
import { LogExportButtons, type LogFilter } from "./log-file.tsx";

type Level = (typeof logLevels)[number];
const defaultLevel: Level = "info";
/** Polling interval in live mode. Each poll fetches only the new lines. */
const livePollMs = 1_500;
const pageSize = 200;
const maxLines = 1_000;
const maxPartLength = maxLengthOf("GET /api/v1/log", "part");
const maxTextLength = maxLengthOf("GET /api/v1/log", "text");

export function LogPage() {
  const { say, date } = useWords();
  const zone = useZone();
  const { chosen, choose } = useLogSelection();
  const [live, setLive] = useState(true);
  const [limit, setLimit] = useState(pageSize);
  const [debouncedSelection] = useDebouncedValue(chosen, 200);
  const filter = toLogFilter(debouncedSelection, zone);
  const query = { ...filter, limit };
  const { data, error } = useQuery({
    queryKey: derivedKey("GET /api/v1/log", query),
    queryFn: async ({ signal, client, queryKey }) => {
      const cached = client.getQueryData<LogView>(queryKey);
      if (!cached) return callApi("GET /api/v1/log", { query, signal });
      const { lines, more, ...view } = await callApi("GET /api/v1/log", {
        query: { ...query, since: cached.at },
        signal,
      });
      const all = more ? lines : [...lines, ...cached.lines.filter(({ at }) => at < cached.at)];
      return { ...view, more: more || cached.more || all.length > limit, lines: all.slice(0, limit) };
    },
    refetchInterval: live ? livePollMs : false,
    placeholderData: keepPreviousData,
  });
  if (error && !data) return <LoadError error={error} />;
  return (
    <>
      <PageHead hint={data?.from === undefined ? say("log.hint") : say("log.from", { at: date(data.from) })}>
        <Allowed to="box.see">
          <DownloadLink href={apiUrl("GET /api/v1/diagnostics")}>{say("log.diagnostics")}</DownloadLink>
        </Allowed>
      </PageHead>
      <Allowed to="box.see">
        <Text c="dimmed" mb="md" maw={720}>
          {say("log.diagnostics.hint")}
        </Text>
      </Allowed>
      <Section
        title={say("log.lines")}
        aside={<SwitchField label={say("log.live")} value={live} change={setLive} />}
      >
        <LogFilters chosen={chosen} choose={choose} />
        <LogExportButtons wanted={filter} />
        {data?.lines.length === 0 && (
          <EmptyState title={say("table.none")}>{say("table.none.hint")}</EmptyState>
        )}
        <LogLines lines={data?.lines ?? []} />
        {data?.more && limit < maxLines && (
          <Button
            variant="default"
            style={{ alignSelf: "center" }}
            onClick={() => setLimit(Math.min(maxLines, limit + pageSize))}
          >
            {say("page.more")}
          </Button>
        )}
      </Section>
    </>
  );
}

/** The filter as it appears in the form and in the URL, so that a shared link opens the same lines. */
interface LogSelection {
  readonly level: Level;
  readonly part: string;
  readonly q: string;
  readonly from: string;
  readonly until: string;
}

function useLogSelection() {
  const { params, put } = useAddressParams();
  const readParam = (name: string, maxLength: number): string => (params.get(name) ?? "").slice(0, maxLength);
  const chosen: LogSelection = {
    level: logLevels.find((each) => each === params.get("level")) ?? defaultLevel,
    part: readParam("part", maxPartLength),
    q: readParam("q", maxTextLength),
    from: readParam("from", 16),
    until: readParam("until", 16),
  };
  const choose = (change: Partial<LogSelection>): void =>
    put(change.level === defaultLevel ? { ...change, level: "" } : change);
  return { chosen, choose };
}

/** Converts the form's values to an API filter. Times are in the site's time zone, like those in the log. */
function toLogFilter({ level, part, q, from, until }: LogSelection, zone: string | undefined): LogFilter {
  const since = parseLocalTime(zone, from);
  const minute = parseLocalTime(zone, until);
  return {
    level,
    ...(part === "" ? {} : { part }),
    ...(q === "" ? {} : { text: q }),
    ...(since === undefined ? {} : { since: Math.max(0, since) }),
    // The end time is typed to the minute, so add 60 seconds to include that whole minute.
    ...(minute === undefined ? {} : { before: Math.max(0, minute) + 60_000 }),
  };
}

function LogFilters({ chosen, choose }: ReturnType<typeof useLogSelection>) {
  const { say, optionsOf } = useWords();
  return (
    <Group align="flex-end">
      <NativeSelectField
        w={130}
        label={say("log.level")}
        value={chosen.level}
        data={optionsOf("log.level", logLevels)}
        change={(chosen) => choose({ level: chosen })}
      />
      <TextField
        w={120}
        label={say("log.part")}
        placeholder="books"
        maxLength={maxPartLength}
        value={chosen.part}
        change={(text) => choose({ part: text.trim() })}
      />
      <TextField
        w={190}
        type="search"
        label={say("log.text")}
        leftSection={<IconSearch size={18} aria-hidden />}
        maxLength={maxTextLength}
        value={chosen.q}
        change={(q) => choose({ q })}
      />
      <TextField
        w={215}
        type="datetime-local"
        label={say("log.since")}
        value={chosen.from}
        change={(from) => choose({ from })}
      />
      <TextField
        w={215}
        type="datetime-local"
        label={say("log.until")}
        value={chosen.until}
        change={(until) => choose({ until })}
      />
    </Group>
  );
}

function LogLines({ lines }: { readonly lines: readonly LogLine[] }) {
  const { say } = useWords();
  if (lines.length === 0) return null;
  return (
    <ul className={classes.lines} aria-label={say("log.lines")}>
      {lines.map((line, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two lines may say the same at the same time
        <LogEntry key={`${line.at} ${line.event} ${lines.length - at}`} line={line} />
      ))}
    </ul>
  );
}

const tones = { debug: "unknown", info: "ready", warn: "waiting", error: "needs" } as const;

function LogEntry({ line: { at, level, part, event, facts } }: { readonly line: LogLine }) {
  const { say, date } = useWords();
  return (
    <li className={classes.line}>
      <Text className="figures">{date(at)}</Text>
      <StatusBadge tone={tones[level]}>{say(`log.level.${level}`)}</StatusBadge>
      <Stack gap={2} className={classes.what}>
        <Group gap="xs">
          <Text>{event}</Text>
          {part !== "" && (
            <Badge variant="light" tt="none" c="var(--mantine-color-text)">
              {part}
            </Badge>
          )}
        </Group>
        {Object.entries(facts).map(([name, fact]) => (
          <Hint key={name} style={{ whiteSpace: "pre-wrap" }} dir="auto">
            {name} {fact}
          </Hint>
        ))}
      </Stack>
    </li>
  );
}
