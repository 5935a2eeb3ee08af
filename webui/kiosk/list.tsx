// List of the user's waiting documents. Touching a numbered row selects it, and the main button shows the
// total.
import {
  exceedOfferTogether,
  isWhollyOffered,
  totalOrOfferedText,
} from "../../daemon/words/offered-pages.ts";
import {
  IconAdjustments,
  IconCheck,
  IconChecks,
  IconChevronRight,
  IconCopy,
  IconLogout,
  IconPrinter,
  IconX,
} from "@tabler/icons-react";
import { payerLabel } from "../../daemon/words/purses.ts";
import { ButtonBar, Emblem, Heading, KeyBadge, KeyButton, ScreenBody, TouchButton } from "./controls.tsx";
import { useJobWording } from "./job-wording.ts";
import { usePress } from "./keys.ts";
import css from "./kiosk.module.css";
import { Payer } from "./payer.tsx";
import { PrinterStates } from "./printers.tsx";
import tiles from "./rows.module.css";
import { ScanButton } from "./scan-button.tsx";
import type { ListRow, ScreenOf } from "./screens.ts";
import { useWording } from "./wording.ts";

type ListState = ScreenOf<"list">;

/** Screen with the current page of the user's waiting documents, or a notice that no document is waiting. */
export function JobListScreen({ screen }: { readonly screen: ListState }) {
  const { say, offer } = useJobWording();
  const { jobs, page, pages, unlisted, unchosen } = screen;
  const offered = screen.rows.find(isWhollyOffered);
  if (jobs === 0) return <EmptyList screen={screen} />;
  const pageLabel = pages > 1 ? ` · ${say("screen.list.page", { page, pages })}` : "";
  return (
    <>
      <ScreenBody>
        <Heading quiet>
          {unchosen ? say("screen.unchosen") : `${say("screen.list", { n: jobs })}${pageLabel}`}
        </Heading>
        {offered && <p className={css.good}>{offer(offered).join(" ")}</p>}
        <JobRows screen={screen} />
        {unlisted > 0 && <p className={css.text}>{say("screen.list.unlisted", { n: unlisted })}</p>}
      </ScreenBody>
      <ListButtons screen={screen} />
    </>
  );
}

/**
 * Shown when no document is waiting. If the user's sign-in has unlocked a copier, it shows the photocopies
 * made in this session.
 */
function EmptyList({ screen }: { readonly screen: ListState }) {
  const { copied, debt } = screen;
  const copierHint = debt ? "kiosk.copier.debt" : "kiosk.copier.hint";
  const { say, money } = useWording();
  return (
    <>
      <ScreenBody center>
        <Emblem icon={copied ? IconCopy : IconPrinter} />
        <Heading>
          {copied === undefined
            ? say("kiosk.list.none")
            : copied.pages === 0
              ? say(copied.obstacle ? "kiosk.copier-locked" : "kiosk.copier")
              : say("screen.copied", {
                  n: copied.pages,
                  amount: copied.offered ? say("offer.price") : money(copied.amount),
                })}
        </Heading>
        <p className={css.text}>
          {copied?.obstacle
            ? say(`screen.no-copies.${copied.obstacle}`)
            : say(copied ? copierHint : "kiosk.list.none.hint")}
        </p>
        <Payer screen={screen} />
      </ScreenBody>
      <ButtonBar>
        <PrinterStates />
        <ScanButton />
        <KeyButton keys="*" kind="main" icon={IconLogout} label={say("kiosk.leave")} />
      </ButtonBar>
    </>
  );
}

/** How many documents fit in one column of the document list, on smaller screens and on the largest. */
export const rowsPerColumn = 4;
export const rowsPerLargeColumn = 6;

function JobRows({ screen }: { readonly screen: ListState }) {
  const { say } = useWording();
  const { rows, pages } = screen;
  const hasPayerChoice = screen.payer?.keys !== undefined;
  const cells = rows.length + (pages > 1 || hasPayerChoice ? 1 : 0);
  return (
    <div className={tiles.rows} data-many={cells > rowsPerColumn} data-full={cells > rowsPerLargeColumn}>
      {rows.map((row, index) => (
        <JobRow key={row.job} row={row} number={index + 1} />
      ))}
      {hasPayerChoice && <Payer screen={screen} />}
      {pages > 1 && <NextPageButton label={say("kiosk.list.next")} />}
    </div>
  );
}

function JobRow({ row, number }: { readonly row: ListRow; readonly number: number }) {
  const { say, title, amount, ink, price, money, printerName, language } = useJobWording();
  const offeredPages = isWhollyOffered(row) ? 0 : (row.offer?.use.pages ?? 0);
  const press = usePress();
  return (
    <TouchButton
      className={tiles.row}
      aria-pressed={row.chosen}
      data-away={row.away !== undefined}
      onClick={() => press(String(number))}
    >
      <KeyBadge of={String(number)} />
      <span className={tiles.name} dir="auto">
        <RowTitle text={title(row.title)} />
      </span>
      <span className={tiles.facts}>
        {row.sentTwice && `${say("job.twice")} · `}
        {row.rest && `${say("rest.short")} · `}
        {amount(row)}
        {row.impressions !== undefined && <span className={tiles.ink}> · {ink(row)}</span>}
        {offeredPages > 0 && ` · ${say("offer.part.short", { n: offeredPages })}`}
        {row.paidBy && ` · ${payerLabel(language, row.paidBy)}`}
        {row.nearest &&
          printsHere(row) &&
          ` · ${say("kiosk.cheaper", { price: money(row.nearest.price), printer: printerName(row.nearest.printer) })}`}
        {row.stopped &&
          ` · ${say("kiosk.printer.state", { printer: printerName(row.printer ?? ""), state: say("printer.stopped") })}`}
      </span>
      <span className={tiles.price}>{price(row)}</span>
      <span className={tiles.check} aria-hidden>
        {row.chosen && <IconCheck stroke={3} />}
      </span>
    </TouchButton>
  );
}

/**
 * A document's title in the document list. A trailing number stays visible when the title is cut, to tell
 * "Sheet 12.pdf" from "Sheet 13.pdf".
 */
function RowTitle({ text }: { readonly text: string }) {
  const numberAt = text.search(/ \(?\d{1,4}\)?(\.\w{2,4})?$/);
  if (numberAt < 1) return text;
  return (
    <>
      <span className={tiles.stem}>{text.slice(0, numberAt)}</span>
      <span className={tiles.number}>{text.slice(numberAt)}</span>
    </>
  );
}

function NextPageButton({ label }: { readonly label: string }) {
  const press = usePress();
  return (
    <TouchButton className={tiles.row} data-turn onClick={() => press("9")}>
      <KeyBadge of="9" />
      <span className={tiles.name}>{label}</span>
      <IconChevronRight aria-hidden className={tiles.check} />
    </TouchButton>
  );
}

function ListButtons({ screen }: { readonly screen: ListState }) {
  const { say } = useWording();
  const { chosen, choosable, rows } = screen;
  const selectedPrinters = rows.filter((row) => row.chosen).flatMap(({ printer }) => printer ?? []);
  return (
    <ButtonBar>
      {/* If documents are selected, send the * key twice: once to clear the selection and once to sign out. */}
      <KeyButton keys={chosen > 0 ? "**" : "*"} icon={IconLogout} label={say("kiosk.leave")} />
      {choosable > 0 && <KeyButton keys="0" icon={IconChecks} label={say("kiosk.list.all")} />}
      {choosable === 0 && chosen > 0 && <KeyButton keys="*" icon={IconX} label={say("kiosk.list.clear")} />}
      {mayPrintAtOnce(screen) && <KeyButton keys="#" icon={IconAdjustments} label={say("kiosk.options")} />}
      {chosen === 0 && <ScanButton />}
      <PrinterStates only={selectedPrinters} />
      <PrintButton screen={screen} />
    </ButtonBar>
  );
}

/**
 * Says whether the document can print at this terminal now. In that case, a cheaper printer elsewhere is only
 * a hint for the user.
 */
const printsHere = ({ price, stopped, refusal }: ListRow): boolean =>
  price !== undefined && !stopped && !refusal;

/**
 * Says whether the selected documents can print without the review screen being shown first. Each of them
 * must be visible in the document list, have a price, and be printable at this terminal now without changes.
 * The user's credit must cover them.
 */
function mayPrintAtOnce({ rows, chosen, total, credit }: ListState): boolean {
  const ready = rows.filter(
    (row) =>
      row.chosen &&
      row.price !== undefined &&
      !row.refusal &&
      !row.checking &&
      !row.stopped &&
      !row.leavesOut &&
      !row.resized &&
      !row.away &&
      !row.offer?.beyond &&
      !row.rest &&
      !row.sentTwice,
  );
  return (
    chosen > 0 &&
    ready.length === chosen &&
    !exceedOfferTogether(ready) &&
    (credit === undefined || total <= credit)
  );
}

function PrintButton({ screen }: { readonly screen: ListState }) {
  const wording = useWording();
  const { say, money, printerName } = wording;
  const { chosen, total, jobs, rows } = screen;
  if (chosen === 0)
    return jobs === 1 ? (
      <KeyButton keys="#" kind="main" icon={IconPrinter} label={say("kiosk.print")} />
    ) : (
      <PrintAllButton screen={screen} />
    );
  // If this printer is stopped, offer the other printer at this terminal, provided that it can print the
  // document unchanged.
  const [only, ...others] = rows.filter((row) => row.chosen);
  const fallbackPrinter = chosen === 1 && others.length === 0 && only?.stopped ? only.nearest : undefined;
  if (fallbackPrinter?.here && !fallbackPrinter.inPart)
    return (
      <KeyButton
        keys="#5#"
        kind="main"
        icon={IconPrinter}
        label={say("kiosk.print.at", { printer: printerName(fallbackPrinter.printer) })}
        sum={money(fallbackPrinter.price)}
      />
    );
  // Locked documents have no price yet, so do not show a total of 0 as if they were free.
  const areAllPriced = rows.every((row) => !row.chosen || row.price !== undefined);
  if (!mayPrintAtOnce(screen))
    return (
      <KeyButton
        keys="#"
        kind="main"
        icon={IconPrinter}
        label={say("kiosk.on")}
        {...(areAllPriced || total > 0 ? { sum: money(total) } : {})}
      />
    );
  return (
    <KeyButton
      keys="##"
      kind="main"
      icon={IconPrinter}
      label={say("kiosk.print.jobs", { n: chosen })}
      sum={totalOrOfferedText(
        wording,
        total,
        rows.filter((row) => row.chosen),
      )}
    />
  );
}

/**
 * Button that selects all documents and opens the screen with their total price. The button itself shows the
 * total only if all documents fit on the current page of the document list and all have a price.
 */
function PrintAllButton({ screen: { rows, jobs } }: { readonly screen: ListState }) {
  const wording = useWording();
  const sum = rows.reduce<number | undefined>(
    (total, { price }) => (total === undefined || price === undefined ? undefined : total + price),
    0,
  );
  const isTotalKnown = rows.length === jobs && sum !== undefined && rows.every(({ sentTwice }) => !sentTwice);
  return (
    <KeyButton
      keys="0#"
      kind="main"
      icon={IconPrinter}
      label={wording.say("kiosk.go.all")}
      {...(isTotalKnown && !exceedOfferTogether(rows) ? { sum: totalOrOfferedText(wording, sum, rows) } : {})}
    />
  );
}
