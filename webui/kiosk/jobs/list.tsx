// List of the user's waiting documents, each with its state. Touching one selects it for the green key.
import {
  IconAdjustmentsHorizontal,
  IconAlertCircle,
  IconArrowLeft,
  IconChecks,
  IconClock,
  IconList,
  IconLock,
  IconTrash,
} from "@tabler/icons-react";
import { type ReactElement, useContext } from "react";
import { isWhollyOffered } from "#words/money/offered-pages.ts";
import { payerLabel, usableSentence } from "#words/money/purses.ts";
import { shortAddressText } from "#words/short-address.ts";
import { Heading } from "../controls.tsx";
import { HasKeypadContext, usePress } from "../input/keys.ts";
import css from "../kiosk.module.css";
import { PortalCode } from "../portal-code.tsx";
import type { ListRow, ScreenOf } from "../screens.ts";
import tiles from "../tiles.module.css";
import { IconKey, Mark, Tile, TileGroup, Tiles } from "../tiles.tsx";
import { useWording } from "../wording.ts";
import { type JobWording, useJobWording } from "./job-wording.ts";
import { OrderNotices } from "./order-notices.tsx";
import { Payer } from "./payer.tsx";

/** The keypad's # key leads to the basket, which lists only the selected documents. */
type ListState = ScreenOf<"list" | "basket">;

/** A longer list begins with its further keys, because they would be pages away at its end. */
const maxRowsBeforeKeys = 4;

const maxKeysInRow = 3;

interface ListProps<Screen> {
  readonly screen: Screen;
  /** The keys that lead to photocopies, scans and more credit. */
  readonly services: readonly ReactElement[];
}

export function JobListScreen({ screen, services }: ListProps<ListState>) {
  const { say, offer, language, money } = useJobWording();
  const hasKeypad = useContext(HasKeypadContext);
  const list = screen.state === "list" ? screen : undefined;
  const rows = (!hasKeypad && list?.allRows) || screen.rows;
  const ordered = offer(...(screen.order?.rows ?? []));
  const remarks = [...(ordered.length > 0 ? ordered : offer(...rows.filter(isWhollyOffered).slice(0, 1)))];
  // A refusal for lack of money names the amount itself.
  if (screen.usable && !screen.order?.rows.some(({ refusal }) => refusal?.with?.account))
    remarks.unshift(usableSentence(language, screen.usable, money));
  const ownKeys = useListKeys(screen);
  const hasOwnKeys = rows.length > 1 || (list?.pages ?? 1) > 1 || services.length > 0 || screen.payer?.keys;
  const allKeys = hasOwnKeys ? [...ownKeys, ...services] : [];
  const keys = (allKeys.length > maxKeysInRow ? [ownKeys, services] : [allKeys]).map(
    (row) =>
      row[0] && (
        <div key={row[0].key} className={tiles.actions}>
          {row}
        </div>
      ),
  );
  const areKeysFirst = rows.length > maxRowsBeforeKeys && !hasKeypad;
  return (
    <div className={tiles.body}>
      <div className={list?.unchosen ? tiles.heading : css.unseen}>
        <Heading quiet>
          {list?.unchosen ? say("screen.unchosen") : say("screen.list", { n: list?.jobs ?? rows.length })}
        </Heading>
      </div>
      <Tiles key={list?.page}>
        {areKeysFirst && keys[0]}
        {rows.map((row, index) => (
          <JobRow
            key={row.job}
            row={row}
            badge={list && String(index + 1)}
            isOrdered={rows.length === 1 && screen.order?.rows[0]?.job === row.job}
          />
        ))}
        {keys.slice(areKeysFirst ? 1 : 0)}
        {list && list.unlisted > 0 && (
          <p className={css.text}>{say("screen.list.unlisted", { n: list.unlisted })}</p>
        )}
      </Tiles>
      <OrderNotices screen={screen} remarks={remarks} />
    </div>
  );
}

function useListKeys(screen: ListState): ReactElement[] {
  const { say } = useWording();
  const hasKeypad = useContext(HasKeypadContext);
  const payer = (screen.payer?.pays ?? screen.payer?.keys) !== undefined && (
    <Payer key="payer" screen={screen} />
  );
  if (screen.state === "basket")
    return [
      <Tile key="back" act="*" lead={<IconArrowLeft aria-hidden />} label={say("kiosk.back")} />,
      !screen.digitsChoose && (
        <Tile key="delete" act="4" lead={<IconTrash aria-hidden />} label={say("kiosk.delete")} />
      ),
      payer,
    ].filter((key) => key !== false);
  const { jobs, chosen, choosable, page, pages } = screen;
  const allLabel = say(choosable > 0 ? "kiosk.list.all" : "kiosk.list.clear");
  return [
    jobs > 1 && <Tile key="all" act="0" lead={<IconChecks aria-hidden />} label={allLabel} />,
    hasKeypad && pages > 1 && <Tile key="more" act="9" label={say("kiosk.choices.more", { page, pages })} />,
    chosen > 1 && (
      <Tile key="chosen" act="#" lead={<IconList aria-hidden />} label={say("kiosk.list.chosen")} />
    ),
    payer,
  ].filter((key) => key !== false);
}

/** Shown when no document is waiting: where to find one that came without a name. */
export function EmptyList({
  screen,
  services,
  portal,
}: ListProps<ScreenOf<"list">> & { readonly portal: string }) {
  const wording = useWording();
  const { say } = wording;
  const { origin } = new URL(portal);
  const gap = screen.noPrinter ? "screen.list.no-printer" : screen.cutOff && "screen.list.cut-off";
  return (
    <div className={tiles.body}>
      <div className={tiles.beside}>
        {!gap && <PortalCode portal={`${origin}/me`} />}
        <div>
          <Heading quiet>{say(screen.noPrinter ? "kiosk.printer.none" : "kiosk.list.none")}</Heading>
          <p className={css.text}>{say(gap ?? "kiosk.list.none.hint")}</p>
          {!gap && <p className={tiles.address}>{shortAddressText(wording.language, origin)}</p>}
        </div>
      </div>
      {screen.usable && (
        <OrderNotices
          screen={screen}
          remarks={[usableSentence(wording.language, screen.usable, wording.money)]}
        />
      )}
      <div className={tiles.actions}>
        {services}
        <Payer screen={screen} />
      </div>
    </div>
  );
}

interface JobRowProps {
  readonly row: ListRow;
  readonly badge: string | undefined;
  /** The green key prints a lone document without a touch, so it is shown ticked. */
  readonly isOrdered: boolean;
}

/** A document that cannot print is not selected by a touch, but opened, to show why and what to do. */
function JobRow({ row, badge, isOrdered }: JobRowProps) {
  const wording = useJobWording();
  const { say, title, price } = wording;
  const press = usePress();
  const { job, chosen, refusal, lock } = row;
  const isHeld = !chosen && (refusal ?? lock) !== undefined;
  const isAwaited = refusal?.refused === "rule-approval-awaited";
  const Obstacle = lock ? IconLock : isAwaited ? IconClock : IconAlertCircle;
  return (
    <TileGroup kind={isHeld ? "held" : "document"}>
      <Tile
        act={{ on: isHeld ? "options" : "document", job }}
        badge={badge}
        isChosen={isHeld ? undefined : chosen || isOrdered}
        lead={isHeld ? <Obstacle aria-hidden /> : <Mark />}
        label={<RowTitle text={title(row.title)} />}
        note={describeRow(row, wording)}
        price={row.price === undefined ? undefined : price(row)}
      />
      <IconKey
        icon={IconAdjustmentsHorizontal}
        label={say("kiosk.options")}
        act={() => press({ on: "options", job })}
      />
    </TileGroup>
  );
}

/** Writes a document's second line: what keeps it from printing, and then what it is. */
function describeRow(row: ListRow, { say, facts, price, money, printerName, language }: JobWording): string {
  const { refusal, nearest, stopped } = row;
  if (refusal?.refused === "rule-approval-awaited")
    return say("print-approval.awaited-from", { approver: String(refusal.with?.manager) });
  const offeredPages = isWhollyOffered(row) ? 0 : (row.offer?.use.pages ?? 0);
  return [
    row.price === undefined && price(row),
    stopped &&
      say("kiosk.printer.state", { printer: printerName(row.printer ?? ""), state: say("printer.stopped") }),
    row.sentTwice && say("job.twice"),
    row.unverified && say("job.unverified"),
    row.rest && say("rest.short"),
    facts(row),
    row.twoSided && say("sides.two-sided-long-edge"),
    offeredPages > 0 && say("offer.part.short", { n: offeredPages }),
    row.paidBy && payerLabel(language, row.paidBy),
    !row.paidBy?.purse.startsWith("activity:") && row.activity,
    nearest && say("kiosk.cheaper", { price: money(nearest.price), printer: printerName(nearest.printer) }),
  ]
    .filter(Boolean)
    .join(" · ");
}

/**
 * A document's title in the document list. A trailing number stays visible when the title is cut, to tell
 * "Sheet 12.pdf" from "Sheet 13.pdf".
 */
function RowTitle({ text }: { readonly text: string }) {
  const numberAt = text.search(/ \(?\d{1,4}\)?(\.\w{2,4})?$/);
  if (numberAt < 1) return text;
  return (
    <span className={tiles.numbered}>
      <span className={tiles.stem}>{text.slice(0, numberAt)}</span>
      <span>{text.slice(numberAt)}</span>
    </span>
  );
}
