// Queue form fields that choose whether the box converts the output of a computer's printer driver, or passes
// it to the printer unchanged. They explain the risks of passing it on unchanged. Also lists the jobs passed
// on in that way for which the printer counted more pages than the box did.

import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { IconAlertTriangle } from "@tabler/icons-react";
import { MultiSelectField } from "#admin/parts/inputs/list-fields.tsx";
import { RadioField } from "#admin/parts/inputs/radio-field.tsx";
import type { QueueDriverView } from "#features/printers/routes/drivers.ts";
import type { QueueView } from "#features/printers/routes/queues.ts";
import { useApiAction } from "#shared/actions.ts";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";

const kinds = ["converted", "driver", "raw"] as const;

const languageNames: Readonly<Record<QueueDriverView["language"], string>> = {
  "application/postscript": "PostScript",
  "application/pdf": "PDF",
  "application/vnd.hp-PCL": "PCL 5",
  "application/vnd.hp-PCLXL": "PCL 6 (XL)",
};

export interface DriverChoice {
  readonly kind: (typeof kinds)[number];
  readonly driver: QueueDriverView;
}

export const driverChoiceOf = (queue: QueueView | undefined): DriverChoice => ({
  kind: queue?.driver ? "driver" : queue?.raw ? "raw" : "converted",
  driver: queue?.driver ?? { name: "", language: "application/postscript", printers: [] },
});

/**
 * Returns the queue's printer driver settings to save, or nothing if they are unchanged. Saving also records
 * that the driver fits the present models of the queue's printers, which may be false if a printer was
 * replaced after the driver was chosen.
 */
export function driverFieldsOf(
  choice: DriverChoice,
  queue: QueueView | undefined,
  printers: readonly string[],
) {
  if (JSON.stringify(choice) === JSON.stringify(driverChoiceOf(queue))) return {};
  const driverPrinters = choice.driver.printers.filter((name) => printers.includes(name));
  // The commands that were learned from one driver say nothing about another.
  const { commands: _, ...withoutCommands } = choice.driver;
  const driver = choice.driver.name === queue?.driver?.name ? choice.driver : withoutCommands;
  return {
    raw: choice.kind === "raw",
    driver: choice.kind === "driver" && { ...driver, printers: driverPrinters },
  };
}

interface Props extends Bound<DriverChoice> {
  /** Printers of the queue. */
  readonly printers: string[];
}

export function DriverFields({ value: { kind, driver }, change, printers }: Props) {
  const { say, printerName, labelled } = useWords();
  const choose = (chosen: DriverChoice["kind"]): void =>
    change({
      kind: chosen,
      driver: driver.printers.length > 0 ? driver : { ...driver, printers },
    });
  const edit = (part: Partial<QueueDriverView>): void => change({ kind, driver: { ...driver, ...part } });
  return (
    <>
      <RadioField
        label={say("admin.queue.files")}
        values={kinds}
        labelOf={(each) => say(`admin.queue.files.${each}`)}
        hintOf={(each) => say(`admin.queue.files.${each}.hint`)}
        value={kind}
        change={choose}
      />
      {kind !== "converted" && (
        <Alert color="orange" icon={<IconAlertTriangle aria-hidden />} role="note">
          {say(`admin.queue.files.${kind}.risk`)}
        </Alert>
      )}
      {kind === "driver" && (
        <>
          <TextField
            label={say("admin.queue.driver.name")}
            required
            value={driver.name}
            change={(name) => edit({ name })}
          />
          <SelectField
            label={say("admin.queue.driver.language")}
            data={Object.entries(languageNames).map(([language, label]) => ({ value: language, label }))}
            value={driver.language}
            change={(language) => edit({ language })}
          />
          <MultiSelectField
            {...labelled("admin.queue.driver.printers")}
            data={printers.map((name) => ({ value: name, label: printerName(name) }))}
            value={driver.printers.filter((name) => printers.includes(name))}
            onChange={(chosen) => edit({ printers: chosen })}
            searchable
            limit={50}
          />
        </>
      )}
    </>
  );
}

/**
 * Lists the jobs that the box passed to a printer unconverted, and for which the printer counted more pages
 * than the box did. Renders nothing if there are none.
 */
export function Overruns() {
  const { say, printerName } = useWords();
  const { data } = useApi("GET /api/v1/overruns");
  const { mutate, error } = useApiAction("DELETE /api/v1/overruns/{job}", (job: string) => ({
    params: { job },
  }));
  if (!data?.overruns.length) return null;
  return (
    <Alert
      color="orange"
      icon={<IconAlertTriangle aria-hidden />}
      title={say("admin.overruns")}
      role="note"
      mb="md"
    >
      <Stack gap="xs">
        <SteadyRows>
          {data.overruns.map(({ job, login, userName = login, printer, counted, reserved }) => {
            const facts = { printer: printerName(printer), counted, reserved };
            return (
              <Group key={job} justify="space-between">
                <Text flex="1 1 16rem">
                  {userName
                    ? say("doctor.overrun", { ...facts, login: userName })
                    : say("doctor.overrun-unowned", facts)}
                </Text>
                <Button variant="default" onClick={() => mutate(job)}>
                  {say("admin.overruns.clear")}
                </Button>
              </Group>
            );
          })}
        </SteadyRows>
        <Text size="sm">{say("admin.overruns.hint")}</Text>
        <ProblemNotice error={error} />
      </Stack>
    </Alert>
  );
}
