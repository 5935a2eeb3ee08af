// Screen of one document: its options, with the price that follows.
import { UnstyledButton } from "@mantine/core";
import {
  type Icon,
  IconAdjustments,
  IconArrowLeft,
  IconCopy,
  IconFiles,
  IconFileText,
  IconLayoutGrid,
  IconLockOpen,
  IconPalette,
  IconPaperclip,
  IconPrinter,
  IconStack2,
  IconSwitchHorizontal,
  IconTrash,
} from "@tabler/icons-react";
import { PayByCard } from "./paying.tsx";
import { Act, Body, Heading, Key, Rail, still } from "./act.tsx";
import { usePress } from "./keys.ts";
import css from "./kiosk.module.css";
import parts from "./parts.module.css";
import door from "./start-screen.module.css";
import { Pad } from "./pad.tsx";
import rail from "./rail.module.css";
import { PrinterStates } from "./printers.tsx";
import type { ScreenOf } from "./screens.ts";
import { useJobWording } from "./job-wording.ts";
import { useWording, type Wording } from "./wording.ts";

type JobScreen = ScreenOf<"job">;

/** Screen of one document, with the buttons to go back, delete, pay by card or print. */
export function Job({ screen }: { readonly screen: JobScreen }) {
  const wording = useJobWording();
  const { say, title, facts, money, printerName } = wording;
  const { row, missing, more = false } = screen;
  const ways = waysOf(screen, wording);
  const several = ways.length > mostWays;
  const { price, impressions } = row;
  const ready = price !== undefined && impressions !== undefined && missing === undefined;
  // This printer is stopped: the one beside it has the button.
  const instead = row.stopped && row.nearest?.here ? row.nearest : undefined;
  return (
    <>
      <Body>
        <Heading quiet>
          <span className={parts.clamped} dir="auto">
            {title(row.title)}
          </span>
        </Heading>
        <p className={`${css.text} ${parts.amount}`}>{facts(row)}</p>
        <Said screen={screen} />
        <div className={parts.ways} data-part={several ? (more ? "more" : "usual") : "all"}>
          {ways.map((way) => (
            <Way key={way.keys} {...way} />
          ))}
        </div>
      </Body>
      <Rail>
        <Act keys="*" icon={IconArrowLeft} label={say("kiosk.back")} />
        {several && (
          <Act
            keys="0"
            tight
            icon={IconAdjustments}
            label={say(more ? "kiosk.job.usual" : "kiosk.job.more")}
          />
        )}
        {!row.owner && <Act keys="4" icon={IconTrash} label={say("kiosk.delete")} />}
        <PrinterStates only={[row.printer, row.nearest?.printer].flatMap((name) => name ?? [])} />
        {row.lock ? (
          <Act keys="#" kind="main" icon={IconLockOpen} label={say(`lock.${row.lock}.type`)} />
        ) : missing !== undefined && screen.cards ? (
          <PayByCard missing={missing} />
        ) : instead ? (
          <Act
            keys={instead.inPart ? "5" : "5#"}
            kind="main"
            icon={IconPrinter}
            label={say(instead.inPart ? "kiosk.job.nearest" : "kiosk.print.at", {
              printer: printerName(instead.printer),
            })}
            sum={money(instead.price)}
          />
        ) : (
          <Act
            keys="#"
            kind="main"
            icon={IconPrinter}
            label={
              impressions === undefined ? say("kiosk.print") : say("kiosk.print.pages", { n: impressions })
            }
            sum={
              price === undefined
                ? say(
                    row.refusal ? "screen.impossible" : row.checking ? "screen.examining" : "screen.pricing",
                  )
                : money(price)
            }
            disabled={!ready}
          />
        )}
      </Rail>
    </>
  );
}

function Said({ screen }: { readonly screen: JobScreen }) {
  const { say, problem, money, listWarnings: outlook } = useJobWording();
  const { row, missing, repriced } = screen;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard
    <div role="status" className={parts.told} tabIndex={0}>
      {row.checking && <p className={css.text}>{say("screen.examining.hint")}</p>}
      {row.refusal && <p className={css.warning}>{problem(row.refusal)}</p>}
      {/* Warning that disables the button: on the smallest screen the rest is one move further. */}
      {missing !== undefined && (
        <p className={css.warning}>{say("screen.missing", { missing: money(missing) })}</p>
      )}
      {outlook(row).map((text) => (
        <p key={text} className={css.warning}>
          {text}
        </p>
      ))}
      {repriced && missing === undefined && row.price !== undefined && (
        <p className={css.warning}>{say("screen.repriced", { total: money(row.price) })}</p>
      )}
      {screen.takesCard && <p className={css.text}>{say("screen.card-again")}</p>}
    </div>
  );
}

/** More than these, the ones most often changed, have no room on small screens: they are one touch further. */
const mostWays = 4;

/** Options without a meaning for this document are left out. */
function waysOf({ row, options }: JobScreen, { say, count, money, printerName }: Wording): WayProps[] {
  const { copies, color, offers, sides, otherPrinter } = options;
  const nearest = row.nearest?.here ? row.nearest : undefined;
  const printer = nearest
    ? {
        label: say("kiosk.job.nearest", { printer: printerName(nearest.printer) }),
        value: money(nearest.price),
      }
    : {
        label: say("screen.option.printer"),
        value: row.printer === undefined ? say("printer.unknown") : printerName(row.printer),
      };
  return [
    ...(row.owner
      ? []
      : [{ keys: "1", icon: IconCopy, label: say("screen.option.copies"), value: count(copies) }]),
    ...(color
      ? [
          {
            keys: "2",
            icon: IconPalette,
            label: say("screen.option.color"),
            value: say(
              offers === "color"
                ? "rule.keep-color"
                : offers === "black"
                  ? "rule.do.black"
                  : `color.short.${color}`,
            ),
          },
        ]
      : []),
    ...(sides
      ? [
          {
            keys: "3",
            icon: IconFiles,
            label: say("screen.option.sides"),
            value: say(`sides.short.${sides}`),
          },
        ]
      : []),
    ...(otherPrinter && !(row.stopped && nearest)
      ? [{ keys: "5", icon: IconSwitchHorizontal, ...printer }]
      : []),
    ...listAdvancedWays(options, say),
  ];
}

/** Lists the options that users change less often: finishing, page ranges, layout and the printer's own. */
function listAdvancedWays(
  { finishing, pages, layout, printOptions }: JobScreen["options"],
  say: Wording["say"],
): WayProps[] {
  const optionsSet = printOptions?.length
    ? say("kiosk.choices.set", { n: printOptions.length })
    : say("option.auto");
  return [
    ...(finishing
      ? [
          {
            keys: "6",
            icon: IconPaperclip,
            label: say("ticket.finishing"),
            value: say(`ticket.finishing.${finishing}`),
          },
        ]
      : []),
    ...(pages === undefined
      ? []
      : [
          {
            keys: "7",
            icon: IconFileText,
            label: say("screen.option.pages"),
            value: pages || say("ticket.pages.all"),
          },
        ]),
    ...(layout
      ? [
          {
            keys: "8",
            icon: IconLayoutGrid,
            label: say("ticket.layout"),
            value: layout === "booklet" ? say("ticket.layout.booklet") : layout,
          },
        ]
      : []),
    ...(printOptions ? [{ keys: "9", icon: IconStack2, label: say("option.title"), value: optionsSet }] : []),
  ];
}

interface WayProps {
  readonly keys: string;
  readonly icon: Icon;
  readonly label: string;
  readonly value: string;
  /** In a list of values: whether this is the current one. */
  readonly isChosen?: boolean;
}

/** A button for one choice, with its key and its current value. */
export function Way({ keys, icon: Icon, label, value, isChosen }: WayProps) {
  const press = usePress();
  return (
    <UnstyledButton {...still} className={parts.way} aria-pressed={isChosen} onClick={() => press(keys)}>
      <Key of={keys} />
      <span className={rail.lines}>
        <span className={rail.note}>{label}</span>
        <b>{value}</b>
      </span>
      <Icon aria-hidden className={parts.icon} />
    </UnstyledButton>
  );
}

/** A number is typed: of copies, or of a page. */
export function HowMany({ screen }: { readonly screen: ScreenOf<"copies" | "pages"> }) {
  const { say, title, count } = useWording();
  const { digits } = screen;
  return (
    <div className={door.door}>
      <div className={door.aside}>
        <div className={door.said}>
          <Heading>{screen.state === "copies" ? say("kiosk.job.copies") : pagesText(screen, say)}</Heading>
          <p className={css.text} dir="auto">
            {title(screen.title)}
          </p>
          <p className={css.figure} data-untouched={digits === ""} role="status">
            {digits || count(screen.now)}
          </p>
        </div>
        <Act keys={"*".repeat(digits.length + 1)} icon={IconArrowLeft} label={say("kiosk.back")} />
      </div>
      <Pad begun />
    </div>
  );
}

const pagesText = ({ from }: ScreenOf<"pages">, say: Wording["say"]): string =>
  from === undefined ? say("kiosk.job.pages.from") : say("kiosk.job.pages.to", { from });
