// The way to each screen of the terminal, for the person with the waiting jobs. The compiler asks for an
// entry when a screen is added.
import { operations } from "../../../daemon/ipp-protocol/codes.ts";
import { until } from "../../e2e/box-process.ts";
import { onePageRaster } from "../one-page.ts";
import { payerKey } from "../../../daemon/terminals/payer-choice.ts";
import type { Screen } from "../../../daemon/terminals/screen.ts";
import type { Campus } from "./campus.ts";
import type { Case } from "./case.ts";
import { listRules } from "./furnish.ts";
import {
  addPerson,
  askIpp,
  leaveTerminal,
  newCard,
  newDigits,
  onceFor,
  openList,
  pressKeys,
  printJob,
  sendJob,
  sendLockedJob,
  sendSpecialJob,
  showCard,
  waitForScreen,
} from "./recipes/props.ts";
import { groupOf, printerOf } from "./size.ts";

interface Way {
  /**
   * The keys that lead from the job list to the previous screen. If absent, the case starts at the idle
   * screen.
   */
  readonly before?: string;
  /** Sets up what the screen needs, before the person comes to the terminal. */
  readonly arrange?: (campus: Campus) => Promise<unknown>;
  /** Undoes that, once the screen has been shown. */
  readonly undo?: (campus: Campus) => Promise<unknown>;
  readonly step: string | ((campus: Campus) => Promise<unknown>);
}

const addCardWithPin = onceFor(async (campus) => {
  const params = await addPerson(campus);
  const number = newCard(campus);
  await campus.owner.call("POST /users/{login}/cards", { params, body: { number } });
  await campus.owner.call("PUT /users/{login}/pin", { params, body: { pin: newDigits(campus) } });
  return number;
});

const setPrintedMessages = ({ owner }: Campus, notice: string | null): Promise<unknown> =>
  owner.call("PATCH /settings", { body: { values: { "messages.printed": notice } } });

/** Prints a job whose owner has to confirm the message about it. */
async function printWithMessage(campus: Campus): Promise<void> {
  await setPrintedMessages(campus, "confirm");
  await printJob(campus);
  await until("a message", async () => (await campus.person.call("GET /me/messages")).messages[0], 8_000);
  await setPrintedMessages(campus, null);
}

/** Puts a job at the top of the list, and deletes it afterwards. */
function withNewJob(send: (campus: Campus) => Promise<string>): Pick<Way, "arrange" | "undo"> {
  let job = "";
  return {
    arrange: async (campus) => {
      job = await send(campus);
    },
    undo: ({ owner }) => owner.call("DELETE /jobs/{job}", { params: { job } }),
  };
}

function sendTwoPages(campus: Campus): Promise<string> {
  const page = onePageRaster();
  return sendSpecialJob(campus, { document: Buffer.concat([page, page.subarray("RaS2".length)]) });
}

const setTrouble = ({ kiosk }: Campus, body: object): Promise<unknown> =>
  kiosk.call("PUT /kiosk/simulation/printers/{printer}", { params: { printer: printerOf(0) }, body });

const addRuleThatAsks = ({ owner, size }: Campus): Promise<unknown> => {
  const rule = { id: "question", when: { groups: [groupOf(0)] }, action: { do: "ask" } };
  return owner.call("PUT /rules", { body: { rules: [...listRules(size).slice(1), rule] } });
};
const restoreRules = ({ owner, size }: Campus): Promise<unknown> =>
  owner.call("PUT /rules", { body: { rules: listRules(size) } });

const onTheWay = (screen: Screen["state"]): string =>
  `it is shown on the way to "${screen}", and measured with it`;
const needsDevice = "it needs a payment device at the terminal";

/** How to reach each screen. A string instead gives the reason why that screen has no case of its own. */
const waysToScreens: Readonly<Record<Screen["state"], Way | string>> = {
  idle: { before: "", step: "*" },
  identify: { step: (campus) => askIpp(campus, { code: operations.identifyPrinter }) },
  code: { step: "1" },
  checking: onTheWay("list"),
  pin: { step: async (campus) => showCard(campus, await addCardWithPin(campus)), arrange: addCardWithPin },
  message: { step: (campus) => showCard(campus, newCard(campus)) },
  opening: onTheWay("list"),
  told: { arrange: printWithMessage, step: showCard, undo: openList },
  list: { step: showCard },
  job: { before: "1", step: "#" },
  copies: { before: "1#", step: "1" },
  pages: { ...withNewJob(sendTwoPages), before: "1#", step: "7" },
  choices: "it needs a printer with finishers or trays",
  secret: { ...withNewJob(sendLockedJob), before: "1#", step: "#" },
  payer: { before: "0#", step: payerKey },
  basket: { before: "0", step: "#" },
  change: needsDevice,
  "card-sale": needsDevice,
  paying: needsDevice,
  deleting: { before: "0#", step: "4" },
  notice: "it shows one refusal",
  releasing: onTheWay("result"),
  stopped: {
    arrange: sendJob,
    before: "1#",
    step: async (campus) => {
      await setTrouble(campus, { trouble: "empty" });
      await pressKeys(campus, "#");
    },
    undo: (campus) => setTrouble(campus, {}),
  },
  "price-changed": "it needs a price that changes between two keys",
  question: { arrange: addRuleThatAsks, undo: restoreRules, before: "1#", step: "#" },
  result: { arrange: sendJob, before: "1#", step: "#" },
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

async function walkTo(campus: Campus, screen: string, way: Way): ReturnType<Case["prepare"]> {
  const { arrange, before, step, undo } = way;
  await arrange?.(campus);
  if (before === undefined) await leaveTerminal(campus);
  else await openList(campus);
  if (before) await pressKeys(campus, before);
  return async () => {
    await (typeof step === "string" ? pressKeys(campus, step) : step(campus));
    const { lines } = await waitForScreen(campus, screen).finally(() => undo?.(campus));
    return lines.length;
  };
}
