// Setup wizard step for the first terminal: a card installs its reader, a scan links its screen, and a switch
// counts its copier.
import { Button, Stack, Text } from "@mantine/core";
import { useQueries, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { CopierView } from "#features/copiers/routes.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useAction } from "#shared/actions.ts";
import { callApi, Problem } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, Pending, ProblemNotice } from "#shared/layout/states.tsx";
import { hostOf } from "../copiers/copier-form.tsx";
import { copiersQuery } from "../copiers/queries.ts";
import { printersQuery } from "../parts/queries.ts";
import { Sentence } from "../who-may-what/cards/sentence.tsx";
import { WordChoice } from "../who-may-what/word-choice.tsx";
import { findReader, type TerminalSpot, useFirstTerminal } from "./first-terminal.ts";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";
import classes from "./terminal.module.css";
import { CopierPart } from "./terminal-copier.tsx";
import { ReaderPart } from "./terminal-reader.tsx";
import { ScreenPart } from "./terminal-screen.tsx";

const maxAskedPrinters = 4;

/** Asks the first printers and the chosen one for a copy counter. */
function useCopyCounters(printers: readonly PrinterView[], chosen: string | undefined) {
  const asked = printers.filter(
    ({ name, uri }, index) => (index < maxAskedPrinters || name === chosen) && hostOf(uri) !== "",
  );
  const answers = useQueries({
    queries: asked.map(({ name, uri }) => ({
      queryKey: ["copy counter", name, uri],
      queryFn: () => callApi("POST /api/v1/copiers/proposal", { body: { address: hostOf(uri) } }),
      staleTime: "static" as const,
      gcTime: 0,
      meta: { isCostly: () => true },
    })),
  });
  return answers.map((answer, index) => ({ printer: asked[index]?.name ?? "", answer }));
}

type CopyCounters = ReturnType<typeof useCopyCounters>;

/** Names the printers that have not said whether they copy. Only the administrator knows if that matters. */
function UnknownCounters({ counters }: { readonly counters: CopyCounters }) {
  const { say, printerName } = useWords();
  const unknown = counters.filter(({ answer }) => !answer.data);
  if (unknown.length === 0) return null;
  const names = unknown.map(({ printer }) => printerName(printer)).join(", ");
  if (unknown.some(({ answer }) => answer.isPending))
    return (
      <Hint role="status" mt="md">
        {say("first-run.copier.asking", { names })}
      </Hint>
    );
  const errors = unknown.map(({ answer }) => answer.error);
  const askAgain = () => Promise.all(unknown.map(({ answer }) => answer.refetch()));
  return (
    <Stack gap="xs" align="flex-start" mt="md">
      <Text role="status">{say("first-run.copier.silent", { names })}</Text>
      <ProblemNotice
        error={errors.find((error) => !(error instanceof Problem && error.code === "copier-silent"))}
      />
      <Button variant="default" onClick={askAgain}>
        {say("first-run.copier.ask")}
      </Button>
    </Stack>
  );
}

/** Reader and screen follow their terminal. A copier stays with its printer, so it changes terminal. */
async function moveTerminal({ printer, terminal }: TerminalSpot, to: string, copiers: readonly CopierView[]) {
  if (!terminal || to === printer.name) return;
  const printers = [...new Set([to, ...terminal.printers.filter((name) => name !== printer.name)])];
  await callApi("PUT /api/v1/terminals/{terminal}", {
    params: { terminal: terminal.name },
    body: { printers },
  });
  for (const copier of copiers) {
    const isLeft = copier.printer === printer.name && copier.terminal === terminal.name;
    if (isLeft || (copier.printer === to && !copier.terminal))
      await callApi("PUT /api/v1/copiers/{copier}", {
        params: { copier: copier.name },
        body: { terminal: isLeft ? "" : terminal.name },
      });
  }
}

export function TerminalStep({ card, setCard, next, back }: StepProps) {
  const { say, printerName } = useWords();
  const { data: printers, error: printersError } = useQuery(printersQuery);
  const { data: copierList, error: copiersError } = useQuery(copiersQuery);
  const copiers = copierList?.copiers;
  const { terminal, isKnown, error } = useFirstTerminal();
  const [chosen, choose] = useState<string>();
  const wanted = terminal?.printers[0] ?? chosen;
  const counters = useCopyCounters(printers ?? [], wanted);
  const profiles = new Map(
    counters.flatMap(({ printer, answer: { data } }) =>
      data?.countsCopies ? [[printer, data.profile] as const] : [],
    ),
  );
  const printer =
    printers?.find(({ name }) => (wanted ? name === wanted : profiles.has(name))) ?? printers?.[0];
  const move = useAction(async (to: string) => {
    choose(to);
    if (printer) await moveTerminal({ printer, terminal }, to, copiers ?? []);
  });
  if (!printers || !copiers || !isKnown)
    return <Pending error={error ?? printersError ?? copiersError} height={320} />;
  const copier = copiers.find((each) => each.printer === printer?.name);
  const reader = findReader(terminal);
  const hasScreen = (terminal?.screens ?? 0) > 0;
  const isUntried = copier?.control === "none";
  const isBegun = reader !== undefined || hasScreen || copier !== undefined;
  const isReady = !isUntried && (hasScreen || card !== undefined || reader?.heardAt !== undefined);
  const note = isUntried ? "untried" : reader || hasScreen ? "others" : "without";
  const chip = printer && (
    <WordChoice
      value={printer.name}
      among={printers.map(({ name }) => name)}
      name={printerName}
      change={move.mutate}
    />
  );
  return (
    <WizardStep
      title={say(isReady ? "first-run.terminal.ready" : "first-run.terminal")}
      hint={isBegun ? undefined : say("first-run.terminal.hint")}
      back={back}
      note={say(`first-run.terminal.${note}`)}
      actions={
        <Button variant={isBegun ? "filled" : "default"} onClick={next}>
          {say(isBegun ? "first-run.next" : "first-run.skip")}
        </Button>
      }
    >
      <Text fz={16}>
        {printer ? (
          <Sentence text="first-run.terminal.place" words={{ printer: chip }} />
        ) : (
          say("first-run.photocopy.no-printer")
        )}
      </Text>
      <ProblemNotice error={move.error} />
      {printer && (
        <div className={classes.parts}>
          <ReaderPart printer={printer} terminal={terminal} card={card} setCard={setCard} />
          <ScreenPart printer={printer} terminal={terminal} />
          {(copier || profiles.has(printer.name)) && (
            <CopierPart
              key={printer.name}
              printer={printer}
              terminal={terminal}
              copier={copier}
              profile={profiles.get(printer.name)}
            />
          )}
        </div>
      )}
      <UnknownCounters
        counters={counters.filter((each) => !copiers.some((own) => own.printer === each.printer))}
      />
    </WizardStep>
  );
}
