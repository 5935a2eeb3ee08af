// Builds the last line of a text screen, which says what the keypad keys do on that screen. Pure.
import { unreachable } from "#domain/bug.ts";
import type { Money } from "#domain/money/money.ts";
import { asksAboutOldCards } from "#domain/reports/user-notification.ts";
import { say } from "#words/index.ts";
import type { Header, Screen, ScreenOf } from "../screen.ts";
import { choicesOnPage } from "../states-and-timeouts.ts";
import { priceText, type Viewer } from "../viewer.ts";
import { walkUpKeys } from "../walk-up/walk-up-text.ts";

/**
 * Returns a hint that tells the user to press keypad keys to choose a job. It is for screens that appear
 * before the job list, such as a message. Empty if the user has no jobs.
 */
const listKeys = ({ jobs }: { readonly jobs: number }, { language }: Viewer): string =>
  jobs > 0 ? `   ${say(language, "keys.choose")}` : "";

const copierKey = ({ copier }: Header, { language }: Viewer): string =>
  copier?.key ? `${copier.key} ${say(language, "keys.copier")}   ` : "";

const reprintKey = ({ kept }: ScreenOf<"list">, { language }: Viewer): string =>
  kept?.key ? `${kept.key} ${say(language, "keys.again")}   ` : "";

const payByCardKeys = (missing: Money, viewer: Viewer): string =>
  say(viewer.language, "keys.by-card", { amount: priceText(viewer, missing) });

export function formatKeysLine(screen: Screen, viewer: Viewer): string {
  const { language } = viewer;
  switch (screen.state) {
    case "copy-question":
      return say(language, "keys.copy-question");
    case "idle":
      if (screen.confirmsCopies) return say(language, "keys.copy-question.next");
      return screen.sellsCards === undefined ? "" : say(language, "keys.buy-card");
    case "identify":
    case "checking":
    case "opening":
      return "";
    case "countdown":
      return say(language, "keys.countdown");
    case "code":
    case "pin":
    case "secret":
      return say(language, "keys.entry");
    case "message":
      return say(language, "keys.any");
    case "notice":
      return `${say(language, "keys.back")}${listKeys(screen, viewer)}`;
    case "told":
      if (asksAboutOldCards(screen.message))
        return `${say(language, "pad.keep-cards")}   ${say(language, "keys.on")}`;
      return screen.message.notice === "confirm"
        ? `${say(language, "keys.told")}${listKeys(screen, viewer)}`
        : `${copierKey(screen, viewer)}${say(language, "keys.on")}${listKeys(screen, viewer)}`;
    case "list":
      return jobListKeys(screen, viewer);
    case "job":
      return jobKeys(screen, viewer);
    case "copies":
    case "pages":
      return say(language, "keys.copies");
    case "choices":
      return say(language, screen.pages > 1 ? "keys.choices.more" : "keys.choices");
    case "payer":
      return say(language, screen.pages > 1 ? "keys.choices.more" : "keys.choices");
    case "basket":
      return basketKeys(screen, viewer);
    case "change":
      return screen.returned || screen.code || screen.problem ? say(language, "pad.leave") : "";
    case "copying":
    case "receipt":
      return walkUpKeys(screen, viewer);
    case "card-sale":
      if (screen.busy) return "";
      if (screen.login !== undefined) return say(language, "keys.any");
      return say(language, screen.ready ? "keys.card-sale" : "keys.paying");
    case "paying":
      return say(language, "keys.paying");
    case "deleting":
      return screen.busy ? "" : say(language, "keys.deleting");
    case "releasing":
      return screen.progress ? say(language, "keys.releasing") : "";
    case "stopped":
      return stoppedKeys(screen, viewer);
    case "price-changed":
      return say(language, "keys.price-changed", { total: priceText(viewer, screen.total) });
    case "question":
      if (!screen.choices) return say(language, "keys.question");
      return activityKeys(screen, viewer);
    case "result":
      if (screen.waiting > 0) return copierKey(screen, viewer) + say(language, "keys.result");
      return say(language, screen.copier ? "keys.result.copies" : "keys.result.none");
    default:
      return unreachable(screen);
  }
}

function jobListKeys(screen: ScreenOf<"list">, viewer: Viewer): string {
  const { language } = viewer;
  if (screen.jobs === 0)
    return reprintKey(screen, viewer) + copierKey(screen, viewer) + say(language, "keys.list.none");
  return (
    reprintKey(screen, viewer) +
    copierKey(screen, viewer) +
    say(language, screen.pages > 1 ? "keys.list.more" : screen.chosen > 0 ? "keys.list.chosen" : "keys.list")
  );
}

function jobKeys({ row, missing, cards }: ScreenOf<"job">, viewer: Viewer): string {
  const { language } = viewer;
  const { price: total, impressions: n } = row;
  if (row.lock) return say(language, "keys.locked");
  if (missing !== undefined && cards) return payByCardKeys(missing, viewer);
  const ready = total !== undefined && n !== undefined && missing === undefined;
  return ready
    ? say(language, "keys.print", { n, total: priceText(viewer, total) })
    : say(language, "keys.back");
}

function activityKeys({ copies, total = 0 }: ScreenOf<"question">, { language }: Viewer): string {
  const hasMore = total > choicesOnPage;
  if (copies) return say(language, hasMore ? "keys.copy-activity.more" : "keys.copy-activity");
  return say(language, hasMore ? "keys.activity.more" : "keys.activity");
}

function basketKeys(screen: ScreenOf<"basket">, viewer: Viewer): string {
  const { language } = viewer;
  const { impressions: n, total } = screen.covered ?? screen;
  const ready = n > 0 && (screen.missing === undefined || screen.covered);
  if (screen.missing !== undefined && screen.cards && !screen.covered)
    return payByCardKeys(screen.missing, viewer);
  const other = say(
    language,
    screen.digitsChoose ? "keys.choose" : screen.otherPrinter ? "keys.basket.printer" : "keys.basket",
  );
  return `${other}   ${ready ? say(language, "keys.print", { n, total: priceText(viewer, total) }) : say(language, "keys.back")}`;
}

const stoppedKeys = ({ mayStop, resumable }: ScreenOf<"stopped">, { language }: Viewer): string =>
  [
    ...(resumable ? [say(language, "keys.stopped.finish")] : []),
    say(language, mayStop ? "keys.stopped.offer" : "keys.stopped"),
  ].join("   ");
