// The first terminal's copier. Its switch adds it with the make that was recognised, and starts its trial.
import { Button, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useRef } from "react";
import type { CopierView } from "#features/copiers/routes.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Bar } from "#shared/layout/bar.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { defined } from "#words/defined.ts";
import { describeTrial } from "#words/printing/copier-trial.ts";
import { hostOf } from "../copiers/copier-form.tsx";
import { copiersQuery } from "../copiers/queries.ts";
import { slowPollMs } from "../parts/queries.ts";
import { useReviewed } from "../parts/review/review.tsx";
import { undoOf } from "../parts/undo.ts";
import { PrinterDrawing } from "../printers/printer/printer-drawing.tsx";
import { ensureTerminal, type TerminalSpot, watchMs } from "./first-terminal.ts";
import { TerminalPart } from "./terminal-part.tsx";

const made = 3;

interface Props extends TerminalSpot {
  readonly copier: CopierView | undefined;
  readonly profile: string | undefined;
}

/** The switch removes the copier, and could not bring back another way of counting or a panel's sign-in. */
const hasOwnSettings = (copier: CopierView): boolean =>
  copier.interface !== "counters" || copier.panelSignIn === true;

function useCounting({ copier, profile, ...spot }: Props) {
  const { say } = useWords();
  const { name, title, uri } = spot.printer;
  const subject = copier?.title ?? copier?.name ?? name;
  const params = { copier: copier?.name ?? name };
  const trial = useRef<AbortController>(undefined);
  const start = useAction(
    async () => {
      trial.current = new AbortController();
      const { signal } = trial.current;
      if (!copier) {
        const body = { printer: name, address: hostOf(uri), terminal: await ensureTerminal(spot) };
        await callApi("PUT /api/v1/copiers/{copier}", {
          params,
          body: { ...body, interface: "counters", ...defined({ title, profile }) },
        });
      }
      await callApi("POST /api/v1/copiers/{copier}/trial", {
        params,
        body: { part: "counted", made },
        signal,
      });
    },
    { refetch: "awaited" },
  );
  const removal = useAction(
    () => {
      trial.current?.abort();
      start.reset();
      return callApi("DELETE /api/v1/copiers/{copier}", { params });
    },
    {
      refetch: "awaited",
      toast: (answer) => ({ sentence: say("admin.copier.removed", { name: subject }), undo: undoOf(answer) }),
    },
  );
  const stop = useReviewed(
    removal,
    "DELETE /api/v1/copiers/{copier}",
    { params },
    { act: say("admin.remove"), subject },
  );
  useQuery({ ...copiersQuery, refetchInterval: start.isPending ? watchMs : slowPollMs });
  return { start, stop };
}

export function CopierPart(props: Props) {
  const { say } = useWords();
  const { start, stop } = useCounting(props);
  const { paper } = useQuery(establishmentQuery).data ?? {};
  const { printer, copier } = props;
  const { trial, countedSoFar, control = "none" } = copier ?? {};
  const isTesting = start.isPending || countedSoFar !== undefined;
  const isOn = (copier !== undefined || start.isPending) && !stop.isPending;
  const passed = !isTesting && control !== "none" ? trial : undefined;
  const state = passed
    ? say("first-run.copier.right", { counted: passed.counted, made: passed.made })
    : say(isTesting ? "first-run.copier.testing" : "first-run.copier.off");
  return (
    <TerminalPart
      title={say("first-run.copier")}
      tone={passed ? "ready" : isTesting ? "held" : isOn ? "needs" : "unknown"}
      state={state}
      picture={<PrinterDrawing printer={printer} size={220} copies />}
    >
      <SwitchField
        label={say("first-run.copier.switch")}
        labelPosition="left"
        styles={{ body: { justifyContent: "space-between" }, label: { fontSize: 16, fontWeight: 600 } }}
        value={isOn}
        change={(wanted) => (wanted ? start : stop).mutate()}
        disabled={stop.isPending || (copier ? hasOwnSettings(copier) : start.isPending)}
      />
      {!isOn && <Text>{say("first-run.copier.off.hint")}</Text>}
      {isOn && isTesting && (
        <>
          <Text fw={600}>
            {say("first-run.copier.make", { made, paper: paper === "letter" ? "Letter" : "A4" })}
          </Text>
          <Bar value={countedSoFar ?? 0} of={made} />
          <Text role="status">{say("first-run.copier.so-far", { counted: countedSoFar ?? 0, made })}</Text>
        </>
      )}
      {isOn && passed && control === "counted" && <Text>{say("first-run.copier.right.hint")}</Text>}
      <ProblemNotice error={start.error ?? stop.error} />
      {isOn && !isTesting && !passed && (
        <>
          {trial && !start.error && (
            <ErrorAlert role="alert">{describeTrial(say, "counted", trial).text}</ErrorAlert>
          )}
          <Button variant="default" w="fit-content" onClick={() => start.mutate()}>
            {say("first-run.again")}
          </Button>
        </>
      )}
    </TerminalPart>
  );
}
