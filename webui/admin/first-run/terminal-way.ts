// Lets the administrator release the test at the first terminal: by card where it has a reader, or else by code.
import { useState } from "react";
import type { SiteTerminal } from "#features/terminals/routes/site-devices.ts";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { useCardReader } from "../people/card-input.tsx";
import { findReader } from "./first-terminal.ts";
import type { StepProps } from "./step-props.ts";
import type { TerminalWay } from "./test-print.tsx";

export function useTerminalWay(
  terminal: SiteTerminal | undefined,
  { run, card, setCard }: Pick<StepProps, "run" | "card" | "setCard">,
): TerminalWay | undefined {
  const { say, printerName } = useWords();
  const { data: me } = useApi("GET /api/v1/me");
  const [code, setCode] = useState<string>();
  const hasReader = findReader(terminal)?.state === "ready";
  // Any card did for the reader's trial, so another may be shown until the administrator has one.
  // After the first run the terminal is in use, and a card that this page takes signs nobody in.
  const wantsCard = me?.cards === 0 && (run.open || card === undefined);
  useCardReader(hasReader && wantsCard ? terminal?.name : undefined, setCard);
  if (!terminal || !me) return undefined;
  const nothing = async (): Promise<void> => undefined;
  if (hasReader) {
    if (me.cards > 0) return { by: "card", prepare: nothing, hint: undefined };
    if (card === undefined) {
      const printer = printerName(terminal.printers[0] ?? terminal.name);
      return { by: "card", prepare: undefined, hint: say("first-run.test.card.first", { printer }) };
    }
    const request = { params: { login: me.login }, body: { number: card } };
    const prepare = () => callApi("POST /api/v1/users/{login}/cards", request);
    return { by: "card", prepare, hint: say("first-run.test.card", { number: card }) };
  }
  if (terminal.screens === 0) return undefined;
  const drawCode = async (): Promise<void> => setCode((await callApi("POST /api/v1/me/code")).code);
  return {
    by: "code",
    prepare: me.code ? nothing : drawCode,
    hint: code && say("first-run.test.code", { code }),
  };
}
