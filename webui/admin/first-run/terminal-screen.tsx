// The first terminal's screen, which is linked by a short address that works once and renews itself.
import { Skeleton, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import Code from "#shared/qr-code.tsx";
import { slowPollMs } from "../parts/queries.ts";
import { DeviceDrawing } from "../printers/printer/printer-drawing.tsx";
import type { TerminalSpot } from "./first-terminal.ts";
import classes from "./terminal.module.css";
import { TerminalPart } from "./terminal-part.tsx";

export const ScreenPart = (spot: TerminalSpot) =>
  spot.terminal?.screens ? <LinkedScreen /> : <ScreenToLink {...spot} />;

function ScreenToLink({ printer, terminal }: TerminalSpot) {
  const { say } = useWords();
  const body = { terminal: terminal?.name ?? printer.name, printer: printer.name };
  const { data, error } = useQuery({
    queryKey: ["screen code", body],
    queryFn: () => callApi("POST /api/v1/screen-code", { body }),
    // A box that restarts forgets the code before its time.
    refetchInterval: ({ state }) => Math.min(state.data?.lastsMs ?? slowPollMs, slowPollMs),
    gcTime: 0,
    meta: { isCostly: () => true },
  });
  const label = say("first-run.code", { uri: data?.address ?? "" });
  return (
    <TerminalPart
      title={say("first-run.screen")}
      tone="held"
      state={say("first-run.screen.unlinked")}
      picture={
        data ? (
          <Code className={classes.code} text={data.address} label={label} />
        ) : (
          <Skeleton w={184} h={184} />
        )
      }
      headline={say("first-run.screen.scan")}
    >
      <Text>
        {say("first-run.screen.open")}
        <br />
        <b>{data?.address}</b>
      </Text>
      <ProblemNotice error={error} />
    </TerminalPart>
  );
}

function LinkedScreen() {
  const { say } = useWords();
  return (
    <TerminalPart
      title={say("first-run.screen")}
      tone="ready"
      state={say("first-run.part.ready")}
      picture={<DeviceDrawing kind="terminal" size={200} />}
      headline={say("first-run.screen.linked")}
    >
      <Text>{say("first-run.screen.linked.hint")}</Text>
    </TerminalPart>
  );
}
