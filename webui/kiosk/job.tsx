// Screen for one document: its print options and the resulting price.
import {
  IconAdjustments,
  IconArrowLeft,
  IconArrowRight,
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
  IconUserCheck,
} from "@tabler/icons-react";
import { priceOrOfferedText } from "../../daemon/words/offered-pages.ts";
import { refusedButtonNote, wayLabel, whereToPaySentence } from "../../daemon/words/release-steps.ts";
import { useWords } from "../shared/words.tsx";
import { BackButton, ButtonBar, Heading, KeyButton, ScreenBody } from "./controls.tsx";
import { useJobWording } from "./job-wording.ts";
import css from "./kiosk.module.css";
import { OptionButton, type OptionButtonProps } from "./option-button.tsx";
import { Keypad } from "./pad.tsx";
import parts from "./parts.module.css";
import { Payer, toPayerOption } from "./payer.tsx";
import { PayByCardButton } from "./paying.tsx";
import { PrinterStates } from "./printers.tsx";
import type { ScreenOf } from "./screens.ts";
import door from "./start-screen.module.css";
import { useWording, type Wording } from "./wording.ts";

type JobState = ScreenOf<"job">;

/** Screen of one document, with the buttons to go back, delete, pay by card or print. */
export function JobScreen({ screen }: { readonly screen: JobState }) {
  const wording = useJobWording();
  const { say, title, facts, money, printerName } = wording;
  const { row, missing, more = false } = screen;
  const optionButtons = useOptionButtons(screen);
  const hasOverflow = optionButtons.length > maxOptions;
  const { price, impressions } = row;
  // If the document's printer is stopped, the print button uses the other printer at this terminal.
  const fallbackPrinter = row.stopped && row.nearest?.here ? row.nearest : undefined;
  return (
    <>
      <ScreenBody>
        <Heading quiet>
          <span className={parts.clamped} dir="auto">
            {title(row.title)}
          </span>
        </Heading>
        <p className={`${css.text} ${parts.amount}`}>{facts(row)}</p>
        <JobNotices screen={screen} />
        <div className={parts.ways} data-part={hasOverflow ? (more ? "more" : "usual") : "all"}>
          {optionButtons.map((option) => (
            <OptionButton key={option.keys} {...option} />
          ))}
        </div>
      </ScreenBody>
      <ButtonBar>
        <BackButton />
        {hasOverflow && (
          <KeyButton
            keys="0"
            tight
            icon={IconAdjustments}
            label={say(more ? "kiosk.job.usual" : "kiosk.job.more")}
          />
        )}
        {!row.owner && <KeyButton keys="4" icon={IconTrash} label={say("kiosk.delete")} />}
        <PrinterStates only={[row.printer, row.nearest?.printer].flatMap((name) => name ?? [])} />
        {row.lock ? (
          <KeyButton keys="#" kind="main" icon={IconLockOpen} label={say(`lock.${row.lock}.type`)} />
        ) : row.rest?.suggested ? (
          <KeyButton keys="#" kind="main" icon={IconFileText} label={say("rest.choose")} />
        ) : row.refusal?.refused === "rule-approval-needed" ? (
          <KeyButton keys="#" kind="main" icon={IconUserCheck} label={say("print-approval.ask")} />
        ) : missing !== undefined && screen.cards ? (
          <PayByCardButton missing={missing} />
        ) : fallbackPrinter ? (
          <KeyButton
            keys={fallbackPrinter.inPart ? "5" : "5#"}
            kind="main"
            icon={IconPrinter}
            label={say(fallbackPrinter.inPart ? "kiosk.job.nearest" : "kiosk.print.at", {
              printer: printerName(fallbackPrinter.printer),
            })}
            sum={money(fallbackPrinter.price)}
          />
        ) : (
          <KeyButton
            keys="#"
            kind="main"
            icon={IconPrinter}
            label={
              impressions === undefined ? say("kiosk.print") : say("kiosk.print.pages", { n: impressions })
            }
            {...toPrintSum(row, wording)}
            disabled={price === undefined || impressions === undefined || missing !== undefined}
          />
        )}
      </ButtonBar>
    </>
  );
}

/** Returns the second line of the print button. */
function toPrintSum(
  row: JobState["row"],
  { say, price, language }: ReturnType<typeof useJobWording>,
): { sum?: string } {
  if (row.price !== undefined) return { sum: price(row) };
  if (row.refusal) {
    const sum = refusedButtonNote(language, row.refusal);
    return sum === undefined ? {} : { sum };
  }
  return { sum: say(row.checking ? "screen.examining" : "screen.pricing") };
}

function JobNotices({ screen }: { readonly screen: JobState }) {
  const { say, problem, money, offer, language, listWarnings: outlook } = useJobWording();
  const whereToPay = screen.ways?.find(({ key }) => key === undefined)?.change;
  const { row, missing, repriced } = screen;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard
    <div role="status" className={parts.told} tabIndex={0}>
      {row.checking && <p className={css.text}>{say("screen.examining.hint")}</p>}
      {row.refusal && <p className={css.warning}>{problem(row.refusal)}</p>}
      {/* Put the warning that disables the print button first, because on the smallest screen the other warnings are visible only after scrolling. */}
      {missing !== undefined && (
        <p className={css.warning}>{say("screen.missing", { missing: money(missing) })}</p>
      )}
      {!screen.cards && whereToPay?.way === "add-credit" && (
        <p className={css.text}>{whereToPaySentence(language, whereToPay)}</p>
      )}
      {offer(row).map((text) => (
        <p key={text} className={row.offer?.beyond ? css.warning : css.good}>
          {text}
        </p>
      ))}
      {screen.payer?.keys === undefined && <Payer screen={screen} />}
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

/** Lists the ways out, then the payer and the options. A way out takes the place of the option with its key. */
function useOptionButtons(screen: JobState): OptionButtonProps[] {
  const wording = useJobWording();
  const ways = useWayButtons(screen);
  const options = [toPayerOption(screen, wording) ?? [], listOptionButtons(screen, wording)].flat();
  return [...ways, ...options.filter(({ keys }) => !ways.some((way) => keys.startsWith(way.keys)))];
}

/** Lists a button for each change after which the document would print, with its price then. */
function useWayButtons({ ways = [] }: JobState): OptionButtonProps[] {
  const words = useWords();
  return ways.flatMap(({ change, key, ...priced }) =>
    key === undefined
      ? []
      : {
          keys: key,
          icon: IconArrowRight,
          label: priceOrOfferedText(words, priced),
          value: wayLabel(words.language, change, words.currency),
        },
  );
}

/** Small screens fit only this many options, the most used ones. The rest are behind a "more" button. */
const maxOptions = 4;

/** Lists the option buttons, leaving out those that do not apply to this document. */
function listOptionButtons(
  { row, options }: JobState,
  { say, count, money, printerName }: Wording,
): OptionButtonProps[] {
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

/**
 * Lists the print options that users change less often: finishing, page ranges, layout, and options specific
 * to the printer.
 */
function listAdvancedWays(
  { finishing, pages, layout, printOptions }: JobState["options"],
  say: Wording["say"],
): OptionButtonProps[] {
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

/** Screen for typing a number: of copies, or of a page in a range. */
export function NumberEntryScreen({ screen }: { readonly screen: ScreenOf<"copies" | "pages"> }) {
  const { say, title, count } = useWording();
  const { digits } = screen;
  return (
    <div className={door.door}>
      <div className={door.aside}>
        <div className={door.said}>
          <Heading>
            {screen.state === "copies" ? say("kiosk.job.copies") : formatPagesPrompt(screen, say)}
          </Heading>
          <p className={css.text} dir="auto">
            {title(screen.title)}
          </p>
          <p className={css.figure} data-untouched={digits === ""} role="status">
            {digits || count(screen.now)}
          </p>
        </div>
        <KeyButton keys={"*".repeat(digits.length + 1)} icon={IconArrowLeft} label={say("kiosk.back")} />
      </div>
      <Keypad begun />
    </div>
  );
}

const formatPagesPrompt = ({ from, resume }: ScreenOf<"pages">, say: Wording["say"]): string =>
  resume
    ? say(resume.asks === "copy" ? "rest.copy" : "rest.page")
    : from === undefined
      ? say("kiosk.job.pages.from")
      : say("kiosk.job.pages.to", { from });
