// The pages of the terminal without scripts that are about photocopies. Pure.
import { withPrice } from "#words/money/offered-pages.ts";
import { payerLabel } from "#words/money/purses.ts";
import { placeCharges } from "#words/place-usage.ts";
import { copyPayerLeadKey, copyPayerName } from "#words/printing/copy-question.ts";
import {
  colorSentence,
  copierHeadingKey,
  listTariff,
  nextStepSentence,
  noCopiesSentence,
} from "#words/printing/photocopy-sentences.ts";
import type { Header, ScreenOf } from "../screen.ts";
import { copiedText } from "../text/text-screen.ts";
import { endingItems, listTerms } from "../walk-up/walk-up-text.ts";
import {
  keypadKey,
  type Optional,
  offerChoices,
  type PanelKey,
  type PanelPage,
  type PanelViewer,
} from "./page.ts";

export const photocopyKey = ({ copier }: Header, { say }: PanelViewer): Optional<PanelKey> =>
  copier && { label: say("photocopy.title"), action: { on: "photocopy" } };

const tariffText = (prices: Parameters<typeof listTariff>[1], viewer: PanelViewer): string =>
  listTariff(viewer, prices)
    .map((line) => line.join(" "))
    .join(" · ");

export function copierPage(screen: ScreenOf<"list">, viewer: PanelViewer): PanelPage {
  const { say } = viewer;
  const { copied, copier, copyPrices, copyPayers } = screen;
  const lead = say(copyPayerLeadKey(copied));
  const payer = `${lead} ${copyPayerName(viewer, copier?.pays ?? { purse: "credit" })}.`;
  return {
    success: copied && copied.pages > 0 && copiedText(copied, viewer),
    heading: say(copied ? copierHeadingKey(copied) : "photocopy.opening"),
    sentences: [
      noCopiesSentence(viewer, screen) ?? (placeCharges() ? payer : say("kiosk.copier.hint")),
      colorSentence(viewer, screen),
      copyPrices && tariffText(copyPrices, viewer),
    ],
    middle: { label: say("kiosk.result.list"), action: { on: "stay" } },
    right: copyPayers && { label: say("payer.ask"), action: { on: "other-payer" } },
  };
}

export function copyQuestionPage(
  { pages, payers }: ScreenOf<"copy-question">,
  viewer: PanelViewer,
): PanelPage {
  const { say, money, language } = viewer;
  const answers = payers.map((payer): Optional<PanelKey> => {
    const { purse, amount, canPay } = payer;
    const yes =
      purse === "credit" || purse === "establishment"
        ? say(`copy-question.yes.${purse}`)
        : say("copy-question.yes", { name: payerLabel(language, payer) });
    return canPay && { label: withPrice(yes, money(amount)), action: { on: "payer", purse } };
  });
  return {
    heading: say("copy-question", { n: pages }),
    sentences: [say("copy-question.silence")],
    ...offerChoices(answers, viewer),
    right: { label: say("copy-question.no"), action: { on: "not-mine" } },
  };
}

export function walkUpPage(screen: ScreenOf<"copying">, viewer: PanelViewer): PanelPage {
  const { say, money } = viewer;
  const { offer, left, cardAmounts, declined, unsure } = screen;
  if (unsure) return { heading: say("refused.card-unsure") };
  return {
    corner: `${say("photocopy.left")} ${money(left)}`,
    heading: nextStepSentence(viewer, screen),
    sentences: [
      colorSentence(viewer, screen),
      ...(offer ? [tariffText(offer, viewer), ...listTerms(viewer, offer)] : []),
    ],
    choices: cardAmounts.map((amount, i) =>
      keypadKey(withPrice(say("photocopy.card"), money(amount)), String(i + 1)),
    ),
    right: declined && say("photocopy.declined"),
  };
}

export const receiptPage = ({ ending }: ScreenOf<"receipt">, viewer: PanelViewer): PanelPage => ({
  heading: viewer.say(ending ? "photocopy.thanks" : "screen.change"),
  sentences: ending ? endingItems(ending, viewer).map((item) => [item].flat().join(" · ")) : [],
});
