// Help texts for the kiosk screens, each with its section of the manual.

import type { HelpAddress } from "#help/chapters.ts";
import type { Key } from "#words/index.ts";
import type { KioskScreen } from "../screens.ts";

type HelpKey = Extract<Key, `kiosk.help.${string}.${number}`>;
interface Help {
  readonly sentences: readonly HelpKey[];
  readonly place: HelpAddress;
}

const signInHelp: Help = {
  sentences: ["kiosk.help.door.1", "kiosk.help.door.2", "kiosk.help.door.3"],
  place: "at-the-printer",
};
const listHelp: Help = {
  sentences: ["kiosk.help.list.1", "kiosk.help.list.2", "kiosk.help.list.3"],
  place: "at-the-printer#list",
};
const messageHelp: Help = {
  sentences: ["kiosk.help.told.1", "kiosk.help.told.2"],
  place: "at-the-printer#told",
};
const optionsHelp: Help = {
  sentences: ["kiosk.help.choice.1", "kiosk.help.choice.2"],
  place: "at-the-printer#options",
};
const secretHelp: Help = {
  sentences: ["kiosk.help.secret.1", "kiosk.help.secret.2"],
  place: "print#password",
};
const paymentHelp: Help = {
  sentences: ["kiosk.help.paying.1", "kiosk.help.paying.2"],
  place: "at-the-printer#printing",
};
const photocopyHelp: Help = {
  sentences: ["kiosk.help.photocopy.1", "kiosk.help.photocopy.2"],
  place: "at-the-printer#photocopy",
};
const cardSaleHelp: Help = {
  sentences: ["kiosk.help.card-sale.1", "kiosk.help.card-sale.2"],
  place: "at-the-printer#card",
};
const printingHelp: Help = {
  sentences: ["kiosk.help.printing.1", "kiosk.help.printing.2"],
  place: "at-the-printer#printing",
};
const stoppedHelp: Help = {
  sentences: ["kiosk.help.stopped.1", "kiosk.help.stopped.2", "kiosk.help.stopped.3"],
  place: "trouble#stopped",
};
const resultHelp: Help = {
  sentences: ["kiosk.help.result.1", "kiosk.help.result.2"],
  place: "credit#charged",
};

/**
 * Help for each kiosk screen. The type covers every screen state, so adding a screen without help fails to
 * compile.
 */
export const kioskHelp: Readonly<Record<Exclude<KioskScreen["state"], "countdown">, Help>> = {
  idle: signInHelp,
  identify: signInHelp,
  code: signInHelp,
  checking: signInHelp,
  pin: signInHelp,
  message: signInHelp,
  opening: listHelp,
  told: messageHelp,
  list: listHelp,
  job: optionsHelp,
  copies: optionsHelp,
  pages: optionsHelp,
  choices: optionsHelp,
  payer: { sentences: ["kiosk.help.payer.1", "kiosk.help.payer.2"], place: "credit#payer" },
  secret: secretHelp,
  basket: optionsHelp,
  paying: paymentHelp,
  change: paymentHelp,
  copying: photocopyHelp,
  receipt: photocopyHelp,
  "copy-question": {
    sentences: ["kiosk.help.copy-question.1", "kiosk.help.copy-question.2"],
    place: "at-the-printer#copy",
  },
  "card-sale": cardSaleHelp,
  deleting: optionsHelp,
  notice: optionsHelp,
  "price-changed": optionsHelp,
  question: optionsHelp,
  releasing: printingHelp,
  stopped: stoppedHelp,
  result: resultHelp,
};

/** Returns a screen's help. The countdown uses the job list's help. */
export const screenHelpOf = (state: KioskScreen["state"]): Help =>
  state === "countdown" ? listHelp : kioskHelp[state];
