// Lets the administrator release the test at the first terminal: by card where it has a reader, or else by code.
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { SiteTerminal } from "#features/terminals/routes/site-devices.ts";
import { callApi } from "#shared/api.ts";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { useCardReader } from "../parts/inputs/card-reader.ts";
import { queuesQuery } from "../printers/queries.ts";
import { findReader } from "./first-terminal.ts";
import type { StepProps } from "./step-props.ts";
import type { TerminalWay } from "./test-print.tsx";

const canChooseAt = ({ screens, devices }: SiteTerminal): boolean =>
  screens > 0 || devices.some(({ kind }) => kind === "keypad");

export function useTerminalWay(
  terminal: SiteTerminal | undefined,
  { card, setCard }: Pick<StepProps, "card" | "setCard">,
): TerminalWay | undefined {
  const { say, printerName } = useWords();
  const { data: me } = useApi("GET /api/v1/me");
  const queue = useQuery(queuesQuery).data?.find((each) => each.default);
  const [code, setCode] = useState<string>();
  // A library's cards are its patrons'. One that became the administrator's would sign in without its PIN.
  const isLibrary = useQuery(establishmentQuery).data?.kind === "library";
  const prefersCode = isLibrary && (terminal?.screens ?? 0) > 0;
  const hasReader = !prefersCode && findReader(terminal)?.state === "ready";
  // The card that was shown may have got an owner since, from a list of people.
  const check = useApi("GET /api/v1/first-run/school", {
    query: { card: card ?? "" },
    enabled: card !== undefined && me?.cards === 0,
    gcTime: 0,
  });
  const isTaken = check.data?.isCardTaken === true;
  useEffect(() => {
    if (isTaken) setCard(undefined);
  }, [isTaken, setCard]);
  const wantsCard = me?.cards === 0 && card === undefined;
  useCardReader(hasReader && wantsCard ? terminal?.name : undefined, setCard);
  if (!terminal || !me) return undefined;
  const nothing = async (): Promise<void> => undefined;
  if (hasReader) {
    const leavesWaiting = queue?.release === "manual" && !canChooseAt(terminal);
    const letCardsPrint = async (): Promise<void> => {
      if (!leavesWaiting) return;
      const body = { mode: queue.mode, printers: queue.printers, release: "automatic" } as const;
      await callApi("PUT /api/v1/queues/{queue}", { params: { queue: queue.name }, body });
    };
    const outcome = say(leavesWaiting ? "first-run.ready.reader-alone" : "first-run.ready.card");
    const way = { by: "card", outcome } as const;
    if (me.cards > 0) return { ...way, prepare: letCardsPrint, hint: undefined };
    if (card === undefined) {
      const printer = printerName(terminal.printers[0] ?? terminal.name);
      return { ...way, prepare: undefined, hint: say("first-run.test.card.first", { printer }) };
    }
    if (check.isPending || isTaken) return { ...way, prepare: undefined, hint: undefined };
    const request = { params: { login: me.login }, body: { number: card } };
    const prepare = () => callApi("POST /api/v1/users/{login}/cards", request).then(letCardsPrint);
    // Any card did for the reader's trial, so it may not be the administrator's.
    const changeCard = (): void => setCard(undefined);
    return { ...way, prepare, changeCard, hint: say("first-run.test.card", { number: card }) };
  }
  if (terminal.screens === 0) return undefined;
  const drawCode = async (): Promise<void> => setCode((await callApi("POST /api/v1/me/code")).code);
  return {
    by: "code",
    outcome: say("first-run.ready.code"),
    prepare: me.code ? nothing : drawCode,
    hint: code && say("first-run.test.code", { code }),
  };
}
