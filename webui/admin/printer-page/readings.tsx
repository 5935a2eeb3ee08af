// The tab of a printer's meter readings: the days up to a chosen one, and that day's reading as a file.
import { Group, Stack, Table, Text } from "@mantine/core";
import { IconMail } from "@tabler/icons-react";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { ReadingView } from "#features/reports/routes.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { Pending, StatusBadge } from "#shared/layout/states.tsx";
import { LinkButton } from "#shared/links.tsx";
import { dayMs } from "#shared/time-units.ts";
import { dateFormat } from "#words/format.ts";
import { Allowed } from "../parts/permissions.tsx";
import { useIsServiceOn } from "../parts/settings/services-on.ts";
import { readingsQuery } from "../printers/queries.ts";
import { ExportMenu } from "../reports/files.tsx";
import classes from "../reports/report.module.css";
import { reportUrl, scheduledMailsUrl } from "../reports/report-address.ts";

const shownDays = 62;
const counterNames = ["total", "black", "color", "blackLarge", "colorLarge"] as const;

export function PrinterReadings({ printer }: { readonly printer: string }) {
  const { say } = useWords();
  const [day, setDay] = useState<string>();
  const isMailOn = useIsServiceOn()("mail");
  // A day's reading ends the report of the day before.
  const period =
    day && Date.parse(day) > 0 ? { to: new Date(Date.parse(day) - dayMs).toISOString().slice(0, 10) } : {};
  const { data, error } = useQuery({
    ...readingsQuery({ printer, ...(day && { to: day }), limit: shownDays }),
    placeholderData: keepPreviousData,
  });
  const last = data?.readings.at(-1);
  return (
    <Stack>
      <Group align="flex-end" gap="sm">
        <TextField
          type="date"
          mr="auto"
          label={say("meter.up-to")}
          value={day ?? last?.day ?? ""}
          change={setDay}
        />
        <LinkButton href={reportUrl("meters", period)} variant="subtle">
          {say("meter.all")}
        </LinkButton>
        {last && <ExportMenu name="meters" query={{ printer, ...period }} isLong={false} />}
        {last && isMailOn && (
          <Allowed to="local.change">
            <LinkButton
              href={`${scheduledMailsUrl}?${new URLSearchParams({ add: "meters", printer })}`}
              leftSection={<IconMail aria-hidden />}
            >
              {say("report.mail.monthly")}
            </LinkButton>
          </Allowed>
        )}
      </Group>
      {(error || !data) && <Pending error={error} height={320} />}
      {data && !last && <EmptyState title={say("meter.none")}>{!day && say("meter.none.hint")}</EmptyState>}
      {data && last && <ReadingsTable readings={data.readings.toReversed()} />}
      {data?.more && (
        <Text fz={13} c="dimmed">
          {say("meter.more")}
        </Text>
      )}
    </Stack>
  );
}

function ReadingsTable({ readings }: { readonly readings: readonly ReadingView[] }) {
  const { say, count, when, language } = useWords();
  const counters = counterNames.filter((name) => readings.some((reading) => reading[name] !== undefined));
  const format = (value: number | undefined): string => (value === undefined ? "" : count(value));
  const days = dateFormat(language, { dateStyle: "medium" }, "UTC");
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll a wide table.
    <section className={classes.figures} aria-label={say("report.meters")} tabIndex={0}>
      <Table aria-label={say("report.meters")}>
        <thead>
          <tr>
            {(["day", ...counters, "pages", "serial", "row"] as const).map((name) => (
              <th key={name} scope="col">
                {say(`meter.${name}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {readings.map((reading) => (
            <tr key={reading.row}>
              <th scope="row" title={when(reading.at)}>
                {days.format(Date.parse(reading.day))}
                {reading.break && (
                  <div>
                    <StatusBadge tone="waiting">{say(`meter.break.${reading.break}`)}</StatusBadge>
                  </div>
                )}
              </th>
              {counters.map((name) => (
                <td key={name}>{format(reading[name])}</td>
              ))}
              <td>{format(reading.pages)}</td>
              <td>{reading.serial}</td>
              <td title={`${say("meter.hash")} ${reading.hash}`}>{count(reading.row)}</td>
            </tr>
          ))}
        </tbody>
      </Table>
    </section>
  );
}
