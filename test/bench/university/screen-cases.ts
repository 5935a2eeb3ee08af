// The way to each screen of the terminal, for the person with the waiting jobs. The compiler asks for an
// entry when a screen is added.
import { payerKey } from "../../../daemon/terminals/payer-choice.ts";
import type { Screen } from "../../../daemon/terminals/screen.ts";
import type { Campus } from "./campus.ts";
import type { Case } from "./case.ts";
import { leaveTerminal, newCard, openList, pressKeys, showCard, waitForScreen } from "./recipes/props.ts";

interface Way {
  /**
   * The keys that lead from the job list to the previous screen. If absent, the case starts at the idle
   * screen.
   */
  readonly before?: string;
  readonly step: string | ((campus: Campus) => Promise<unknown>);
}

const onTheWay = (screen: Screen["state"]): string =>
  `it is shown on the way to "${screen}", and measured with it`;
const needsDevice = "it needs a payment device at the terminal";

/** How to reach each screen. A string instead gives the reason why that screen has no case of its own. */
const waysToScreens: Readonly<Record<Screen["state"], Way | string>> = {
  idle: { before: "", step: "*" },
  identify: "it shows the name of one queue",
  code: { step: "1" },
  checking: onTheWay("list"),
  pin: "it comes before anything of the person's is read",
  message: { step: (campus) => showCard(campus, newCard(campus)) },
  opening: onTheWay("list"),
  told: "it shows one message, after the work of the list",
  list: { step: showCard },
  job: { before: "1", step: "#" },
  copies: { before: "1#", step: "1" },
  pages: "it needs a document of several pages",
  choices: "it needs a printer with finishers or trays",
  secret: "it needs a locked document",
  payer: { before: "0#", step: payerKey },
  basket: { before: "0", step: "#" },
  change: needsDevice,
  "card-sale": needsDevice,
  paying: needsDevice,
  deleting: { before: "0#", step: "4" },
  notice: "it shows one refusal",
  releasing: onTheWay("result"),
  stopped: "it needs a printer that jams",
  "price-changed": "it needs a price that changes between two keys",
  question: "it needs a rule that asks",
  result: { before: "1#", step: "#" },
  countdown: "it draws the screen under it after thirty idle seconds",
};

export const unmeasuredScreens = Object.fromEntries(
  Object.entries(waysToScreens).flatMap(([screen, way]) =>
    typeof way === "string" ? [[`screen ${screen}`, way]] : [],
  ),
);

export const listScreenCases = (): Case[] =>
  Object.entries(waysToScreens).flatMap(([screen, way]) =>
    typeof way === "string"
      ? []
      : [{ name: `screen ${screen}`, prepare: (campus) => walkTo(campus, screen, way) }],
  );

async function walkTo(campus: Campus, screen: string, { before, step }: Way): ReturnType<Case["prepare"]> {
  if (before === undefined) await leaveTerminal(campus);
  else await openList(campus);
  if (before) await pressKeys(campus, before);
  return async () => {
    await (typeof step === "string" ? pressKeys(campus, step) : step(campus));
    return (await waitForScreen(campus, screen)).lines.length;
  };
}
