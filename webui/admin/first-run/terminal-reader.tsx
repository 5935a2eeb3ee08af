// The first terminal's reader. The device that reads a card is installed, so a keyboard is never taken for one.
import { Anchor, Text } from "@mantine/core";
import { useEffect, useState } from "react";
import type { PluggedInView } from "#features/terminals/routes/readers.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { useCardReader } from "../parts/inputs/card-reader.ts";
import { ofAllBoxes } from "../parts/queries.ts";
import { DeviceDrawing } from "../printers/printer/printer-drawing.tsx";
import { describeDevice, toNewDevice } from "../terminals/device-names.ts";
import { NetworkReaderForm } from "../terminals/network-reader.tsx";
import { RemoveDevice } from "../terminals/remove-device.tsx";
import { Sentence } from "../who-may-what/cards/sentence.tsx";
import { ensureTerminal, findReader, type TerminalSpot } from "./first-terminal.ts";
import type { StepProps } from "./step-props.ts";
import { TerminalPart } from "./terminal-part.tsx";

type Props = TerminalSpot & Pick<StepProps, "card" | "setCard">;

/**
 * Listens to the recognised readers for as long as one is plugged in. An unknown device may be the keyboard of the
 * box, which is silent while the box listens to it, so that takes a click and ends by itself.
 */
function useReaderSearch({ setCard, ...spot }: Props) {
  const isWanted = findReader(spot.terminal) === undefined;
  const { data, error: searchError } = useApi("GET /api/v1/discovery/devices", {
    ...ofAllBoxes,
    enabled: isWanted,
  });
  const readers = data?.devices.filter(({ kind }) => kind === "reader") ?? [];
  const [unrecognised, setUnrecognised] = useState(false);
  const [error, setError] = useState<unknown>();
  const [round, setRound] = useState(0);
  const install = useAction(
    async ({ device }: { device: PluggedInView; number: string }) =>
      callApi("POST /api/v1/terminals/{terminal}/devices", {
        params: { terminal: await ensureTerminal(spot) },
        body: toNewDevice(device),
      }),
    (_, { number }) => setCard(number),
  );
  const isPlugged = unrecognised || readers.some(({ known }) => known);
  const listens = isWanted && isPlugged && !install.isPending && !install.isSuccess;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each round, and each device plugged in, asks again.
  useEffect(() => {
    if (!listens) return;
    const controller = new AbortController();
    const { signal } = controller;
    let pause: number | undefined;
    callApi("POST /api/v1/discovery/card-readings", { body: { unrecognised }, signal })
      .then(({ found }) => {
        setError(undefined);
        if (found) install.mutate(found);
      })
      .catch((problem: unknown) => signal.aborted || setError(problem))
      .then(() => {
        if (signal.aborted) return;
        setUnrecognised(false);
        pause = window.setTimeout(() => setRound(round + 1), pauseMs);
      });
    return () => {
      controller.abort();
      clearTimeout(pause);
    };
  }, [listens, unrecognised, round, readers.length, install.mutate]);
  const canTry = isWanted && !unrecognised && readers.some(({ known }) => !known);
  return {
    isPlugged: isPlugged || install.isPending,
    tryUnknown: canTry ? () => setUnrecognised(true) : undefined,
    error: install.error ?? error ?? searchError,
  };
}

const pauseMs = 500;

export function ReaderPart(props: Props) {
  const { terminal, card, setCard } = props;
  const words = useWords();
  const { say } = words;
  const reader = findReader(terminal);
  const search = useReaderSearch(props);
  const hasRead = card !== undefined || reader?.heardAt !== undefined;
  useCardReader(reader && !hasRead ? terminal?.name : undefined, setCard);
  const shared = { title: say("first-run.reader"), picture: <DeviceDrawing kind="reader" size={200} /> };
  // A reader that has never read a card may have a mistyped address.
  const removal = terminal && reader && !hasRead && <RemoveDevice terminal={terminal} device={reader} />;
  if (reader && reader.state !== "ready") {
    const { tone, label } = describeDevice(words, reader);
    return (
      <TerminalPart {...shared} tone={tone} state={label}>
        <Text>{reader.sentence}</Text>
        {removal}
      </TerminalPart>
    );
  }
  if (hasRead)
    return (
      <TerminalPart
        {...shared}
        tone="ready"
        state={say("first-run.part.ready")}
        headline={say("first-run.reader.read")}
      >
        {card && (
          <Text>
            <Sentence text="first-run.reader.number" words={{ number: <b>{card}</b> }} />
          </Text>
        )}
      </TerminalPart>
    );
  const isPlugged = reader !== undefined || search.isPlugged;
  const act = isPlugged ? "show" : "plug";
  return (
    <TerminalPart
      {...shared}
      tone={isPlugged ? "held" : "unknown"}
      state={say(isPlugged ? "first-run.reader.plugged" : "first-run.reader.none")}
      headline={say(`first-run.reader.${act}`)}
    >
      <Text>{say(`first-run.reader.${act}.hint`)}</Text>
      {search.tryUnknown && (
        <Anchor component="button" type="button" ta="left" onClick={search.tryUnknown}>
          {say("first-run.reader.unknown")}
        </Anchor>
      )}
      <ProblemNotice error={search.error} />
      {removal}
      {!isPlugged && <NetworkReaderForm getTerminal={() => ensureTerminal(props)} />}
    </TerminalPart>
  );
}
