// Setup wizard step that adds the first printer, discovered on the network or entered by address, along with
// a queue and a card reader.
import { Stack, Text } from "@mantine/core";
import { useState } from "react";
import { useAction } from "../../../shared/actions.ts";
import { callApi } from "../../../shared/api.ts";
import { ProblemNotice } from "../../../shared/states.tsx";
import { useWords } from "../../../shared/words.tsx";
import { TitledNameInput, titleToStore } from "../../parts/name-input.tsx";
import { PrinterSearch } from "../../printers/find-printer.tsx";
import { PrinterContactNotice } from "../../printers/printer-form.tsx";
import { StepButtons, WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

export function PrinterStep({ run, step, next, back }: StepProps) {
  const { say } = useWords();
  const [uri, setUri] = useState("");
  const [naming, setNaming] = useState({ name: "", title: "" });
  const { name } = naming;
  const { mutate, data, error, isPending } = useAction(
    async () => {
      const added = await callApi("PUT /api/v1/printers/{printer}", {
        params: { printer: name },
        body: { uri, title: titleToStore(naming) },
      });
      const { queues } = await callApi("GET /api/v1/queues");
      const defaultQueue = queues.find((queue) => queue.default);
      // Setup creates only one queue that holds jobs until a card is presented ("pull" mode). If it exists
      // already, add this printer to it.
      const printers = [...new Set([...(defaultQueue?.mode === "pull" ? defaultQueue.printers : []), name])];
      const queue = defaultQueue?.mode === "pull" ? defaultQueue.name : say("first-run.queue");
      await callApi("PUT /api/v1/queues/{queue}", {
        params: { queue },
        body: { mode: "pull", printers, makeDefault: true },
      });
      await callApi("POST /api/v1/first-run/terminal", { body: { printer: name } });
      return added;
    },
    (added) => added.reached && next({ printer: name }),
  );
  const skip = () => (data ? next({ printer: name }) : next());
  const skipLabel =
    run.printer === undefined && !data ? say("first-run.printer.without") : say("first-run.next");
  return (
    <WizardStep
      title={say("first-run.printer")}
      hint={say("first-run.printer.hint")}
      step={step}
      {...(back ? { back } : {})}
    >
      <PrinterSearch
        chosen={uri}
        choose={(found) => {
          setUri(found.uri);
          setNaming({ name: found.suggested, title: found.suggestedTitle ?? found.suggested });
        }}
      />
      <form
        onSubmit={(event) => {
          event.preventDefault();
          mutate();
        }}
      >
        <Stack>
          {uri !== "" && (
            <>
              <Text className="figures" size="sm" c="dimmed" style={{ overflowWrap: "anywhere" }}>
                {uri}
              </Text>
              <TitledNameInput value={naming} change={setNaming} hint={say("place.title.hint")} />
            </>
          )}
          <ProblemNotice error={error} />
          {data && !data.reached && (
            <>
              <PrinterContactNotice {...data} />
              <Text>{say("first-run.printer.anyway")}</Text>
            </>
          )}
          <StepButtons
            act={say("first-run.printer.add")}
            loading={isPending}
            disabled={uri === ""}
            skip={{ word: skipLabel, go: skip }}
          />
        </Stack>
      </form>
    </WizardStep>
  );
}
