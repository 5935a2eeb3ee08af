// List of waiting documents: each row has its number, a touch chooses it, the sum is on the big button.
import { UnstyledButton } from "@mantine/core";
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
import { Act, Body, Heading, Key, Rail, still } from "./act.tsx";
import { usePress } from "./keys.ts";
import css from "./kiosk.module.css";
import tiles from "./rows.module.css";
import { PrinterStates } from "./printers.tsx";
import { ScanAct } from "./scan-act.tsx";
import type { Row, ScreenOf } from "./screens.ts";
import { useJobWording } from "./job-wording.ts";
import { useWording } from "./wording.ts";

type ListScreen = ScreenOf<"list">;

/** Screen with the current page of the list, or the notice that nothing waits. */
export function List({ screen }: { readonly screen: ListScreen }) {
  const { say } = useWording();
  const { jobs, page, pages, unlisted, unchosen } = screen;
  if (jobs === 0) return <Nothing copied={screen.copied} />;
  const where = pages > 1 ? ` · ${say("screen.list.page", { page, pages })}` : "";
  return (
    <>
      <Body>
        <Heading quiet>
          {unchosen ? say("screen.unchosen") : `${say("screen.list", { n: jobs })}${where}`}
        </Heading>
        <Rows screen={screen} />
        {unlisted > 0 && <p className={css.text}>{say("screen.list.unlisted", { n: unlisted })}</p>}
      </Body>
      <Acts screen={screen} />
    </>
  );
}

/** List without documents. Beside an open copier it tells the copies of this visit. */
function Nothing({ copied }: { readonly copied: ListScreen["copied"] | undefined }) {
  const { say, money } = useWording();
  const Emblem = copied ? IconCopy : IconPrinter;
  return (
    <>
      <Body center>
        <Emblem aria-hidden className={css.emblem} data-tone="card" stroke={1.5} />
        <Heading>
          {copied === undefined
            ? say("kiosk.list.none")
            : copied.pages === 0
              ? say("kiosk.copier")
              : say("screen.copied", { n: copied.pages, amount: money(copied.amount) })}
        </Heading>
        <p className={css.text}>{say(copied ? "kiosk.copier.hint" : "kiosk.list.none.hint")}</p>
      </Body>
      <Rail>
        <PrinterStates />
        <ScanAct />
        <Act keys="*" kind="main" icon={IconLogout} label={say("kiosk.leave")} />
      </Rail>
    </>
  );
}

/** More than one column holds: at the smaller screens, and at the largest. */
export const few = 4;
export const fewAtLarge = 6;

function Rows({ screen }: { readonly screen: ListScreen }) {
  const { say } = useWording();
  const { rows, pages } = screen;
  const cells = rows.length + (pages > 1 ? 1 : 0);
  return (
    <div className={tiles.rows} data-many={cells > few} data-full={cells > fewAtLarge}>
      {rows.map((row, place) => (
        <Choice key={row.job} row={row} number={place + 1} />
      ))}
      {pages > 1 && <PageTurn label={say("kiosk.list.next")} />}
    </div>
  );
}

function Choice({ row, number }: { readonly row: Row; readonly number: number }) {
  const { say, title, amount, ink, price, money, printerName } = useJobWording();
  const press = usePress();
  return (
    <UnstyledButton
      {...still}
      className={tiles.row}
      aria-pressed={row.chosen}
      data-away={row.away !== undefined}
      onClick={() => press(String(number))}
    >
      <Key of={String(number)} />
      <span className={tiles.name} dir="auto">
        <Title text={title(row.title)} />
      </span>
      <span className={tiles.facts}>
        {row.sentTwice && `${say("job.twice")} · `}
        {amount(row)}
        {row.impressions !== undefined && <span className={tiles.ink}> · {ink(row)}</span>}
        {row.nearest &&
          isHere(row) &&
          ` · ${say("kiosk.cheaper", { price: money(row.nearest.price), printer: printerName(row.nearest.printer) })}`}
        {row.stopped &&
          ` · ${say("kiosk.printer.state", { printer: printerName(row.printer ?? ""), state: say("printer.stopped") })}`}
      </span>
      <span className={tiles.price}>{price(row)}</span>
      <span className={tiles.check} aria-hidden>
        {row.chosen && <IconCheck stroke={3} />}
      </span>
    </UnstyledButton>
  );
}

/** Title of a row. A number at its end is set apart, to stay in sight: it tells "Sheet 12.pdf" from "Sheet 13.pdf". */
function Title({ text }: { readonly text: string }) {
  const numberAt = text.search(/ \(?\d{1,4}\)?(\.\w{2,4})?$/);
  if (numberAt < 1) return text;
  return (
    <>
      <span className={tiles.stem}>{text.slice(0, numberAt)}</span>
      <span className={tiles.number}>{text.slice(numberAt)}</span>
    </>
  );
}

function PageTurn({ label }: { readonly label: string }) {
  const press = usePress();
  return (
    <UnstyledButton {...still} className={tiles.row} data-turn onClick={() => press("9")}>
      <Key of="9" />
      <span className={tiles.name}>{label}</span>
      <IconChevronRight aria-hidden className={tiles.check} />
    </UnstyledButton>
  );
}

function Acts({ screen }: { readonly screen: ListScreen }) {
  const { say } = useWording();
  const { chosen, choosable, rows } = screen;
  const where = rows.filter((row) => row.chosen).flatMap(({ printer }) => printer ?? []);
  return (
    <Rail>
      {/* Once to choose nothing, once to leave. */}
      <Act keys={chosen > 0 ? "**" : "*"} icon={IconLogout} label={say("kiosk.leave")} />
      {choosable > 0 && <Act keys="0" icon={IconChecks} label={say("kiosk.list.all")} />}
      {choosable === 0 && chosen > 0 && <Act keys="*" icon={IconX} label={say("kiosk.list.clear")} />}
      {mayPrintAtOnce(screen) && <Act keys="#" icon={IconAdjustments} label={say("kiosk.options")} />}
      {chosen === 0 && <ScanAct />}
      <PrinterStates only={where} />
      <Print screen={screen} />
    </Rail>
  );
}

/** True where the document prints here now: a cheaper printer elsewhere is no more than a line. */
const isHere = ({ price, stopped, refusal }: Row): boolean => price !== undefined && !stopped && !refusal;

/** Everything chosen is in sight, has its price here, is covered, and comes out now and as it is: there is nothing to look at before. */
function mayPrintAtOnce({ rows, chosen, total, credit }: ListScreen): boolean {
  const ready = rows.filter(
    (row) =>
      row.chosen &&
      row.price !== undefined &&
      !row.refusal &&
      !row.checking &&
      !row.stopped &&
      !row.leavesOut &&
      !row.away &&
      !row.sentTwice,
  );
  return chosen > 0 && ready.length === chosen && (credit === undefined || total <= credit);
}

function Print({ screen }: { readonly screen: ListScreen }) {
  const { say, money, printerName } = useWording();
  const { chosen, total, jobs, rows } = screen;
  if (chosen === 0)
    return jobs === 1 ? (
      <Act keys="#" kind="main" icon={IconPrinter} label={say("kiosk.print")} />
    ) : (
      <PrintAll screen={screen} />
    );
  // This printer is stopped, and the one beside it prints the document as it is.
  const [only, ...others] = rows.filter((row) => row.chosen);
  const instead = chosen === 1 && others.length === 0 && only?.stopped ? only.nearest : undefined;
  if (instead?.here && !instead.inPart)
    return (
      <Act
        keys="#5#"
        kind="main"
        icon={IconPrinter}
        label={say("kiosk.print.at", { printer: printerName(instead.printer) })}
        sum={money(instead.price)}
      />
    );
  // Locked documents have no price yet, and are not free.
  const priced = rows.every((row) => !row.chosen || row.price !== undefined);
  if (!mayPrintAtOnce(screen))
    return (
      <Act
        keys="#"
        kind="main"
        icon={IconPrinter}
        label={say("kiosk.on")}
        {...(priced || total > 0 ? { sum: money(total) } : {})}
      />
    );
  return (
    <Act
      keys="##"
      kind="main"
      icon={IconPrinter}
      label={say("kiosk.print.jobs", { n: chosen })}
      sum={money(total)}
    />
  );
}

/** Chooses everything and goes on to its price; the sum is on the button where the page has all of it. */
function PrintAll({ screen: { rows, jobs } }: { readonly screen: ListScreen }) {
  const { say, money } = useWording();
  const sum = rows.reduce<number | undefined>(
    (total, { price }) => (total === undefined || price === undefined ? undefined : total + price),
    0,
  );
  const isWhole = rows.length === jobs && sum !== undefined && rows.every(({ sentTwice }) => !sentTwice);
  return (
    <Act
      keys="0#"
      kind="main"
      icon={IconPrinter}
      label={say("kiosk.go.all")}
      {...(isWhole ? { sum: money(sum) } : {})}
    />
  );
}
