// Setup wizard step that adds printers, discovered on the network or entered by address, along with a queue and
// a card reader.
import { Button, Input, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { Section } from "../parts/frame/section.tsx";
import { TitledNameInput, titleToStore } from "../parts/inputs/name-input.tsx";
import { printersQuery } from "../parts/queries.ts";
import { PrinterSearch } from "../printers/find-printer.tsx";
import { PrinterContactNotice } from "../printers/printer/printer-form.tsx";
import { isPasswordRefused, noLogin, PrinterLogin } from "../printers/printer/printer-login.tsx";
import classes from "./step.module.css";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

const formId = "printer";
const maxShownPrinters = 20;
const noPrinter = { uri: "", name: "", title: "", login: noLogin, wantsPassword: false };

async function addPrinter(printer: typeof noPrinter, newQueue: string, needsTerminal: boolean) {
  const { name, uri, login } = printer;
  const added = await callApi("PUT /api/v1/printers/{printer}", {
    params: { printer: name },
    body: { uri, title: titleToStore(printer), ...(login.user === "" ? {} : { login }) },
  });
  const { queues } = await callApi("GET /api/v1/queues");
  // All printers share one queue that holds jobs until their owner releases them.
  const shared = queues.find((queue) => queue.default && queue.mode === "pull");
  await callApi("PUT /api/v1/queues/{queue}", {
    params: { queue: shared?.name ?? newQueue },
    body: { mode: "pull", printers: [...new Set([...(shared?.printers ?? []), name])], makeDefault: true },
  });
  // The box's own card reader stands beside one printer only.
  if (needsTerminal && !shared?.printers.some((other) => other !== name))
    await callApi("POST /api/v1/first-run/terminal", { body: { printer: name } });
  return added;
}

export function PrinterStep({ run, choice, isDone, next, back }: StepProps) {
  // A library, or a box with a reader, gets its terminal here. Otherwise the Terminal step makes it.
  const needsTerminal = run.reader !== undefined || choice.kind === "library";
  const { say } = useWords();
  const { data: printers = [] } = useQuery(printersQuery);
  const form = useFields(noPrinter, {
    validate: {
      name: (name, { uri }) =>
        printers.some((other) => other.name === name && other.uri !== uri)
          ? say("first-run.printer.taken")
          : null,
    },
  });
  const add = useAction(
    (printer: typeof noPrinter) => addPrinter(printer, say("first-run.queue"), needsTerminal),
    ({ printer }) => (isPasswordRefused(printer) ? form.set("wantsPassword")(true) : form.reset()),
  );
  const { data } = add;
  const isHalfAdded = add.isError && printers.some(({ name }) => name === add.variables.name);
  const isChosen = form.values.uri !== "";
  return (
    <WizardStep
      title={say("first-run.printer")}
      hint={say("first-run.printer.hint")}
      back={back}
      skip={(isDone && !isChosen) || add.isPending ? undefined : next}
      actions={
        isDone && !isChosen ? (
          <Button key="next" onClick={next}>
            {say("first-run.next")}
          </Button>
        ) : (
          <Button type="submit" form={formId} loading={add.isPending} disabled={!isChosen}>
            {say("first-run.printer.add")}
          </Button>
        )
      }
    >
      <div className={classes.columns}>
        <Stack>
          <PrinterSearch
            key={printers.length}
            chosen={form.values.uri}
            choose={({ uri, suggested, suggestedTitle, wantsPassword = false }) =>
              form.setValues({ uri, name: suggested, title: suggestedTitle ?? suggested, wantsPassword })
            }
          />
          <Form action={add} onSubmit={form.onSubmit((printer) => add.mutate(printer))} id={formId}>
            {isChosen && (
              <TitledNameInput
                value={form.values}
                change={form.setValues}
                hint={say("first-run.printer.name")}
              />
            )}
            {form.values.wantsPassword && <PrinterLogin {...form.bind("login")} />}
          </Form>
          {form.errors["name"] && <Input.Error role="alert">{form.errors["name"]}</Input.Error>}
          <ProblemNotice error={add.error} />
          {isHalfAdded && <Text>{say("printer.half-added")}</Text>}
          {data && !data.reached && (
            <>
              <PrinterContactNotice {...data} />
              {!isPasswordRefused(data.printer) && <Text>{say("first-run.printer.anyway")}</Text>}
            </>
          )}
          <PageLink href="/admin/queues#print-servers" size="sm">
            {say("first-run.printer.server")}
          </PageLink>
        </Stack>
        {printers.length > 0 && <AddedPrinters printers={printers} />}
      </div>
    </WizardStep>
  );
}

function AddedPrinters({ printers }: { readonly printers: readonly PrinterView[] }) {
  const { say } = useWords();
  return (
    <Section isBare title={say("first-run.printer.added")}>
      {printers.slice(0, maxShownPrinters).map(({ name, title = name }) => (
        <Stack key={name} role="group" aria-label={title}>
          <StatusBadge tone="ready">{title}</StatusBadge>
        </Stack>
      ))}
    </Section>
  );
}
