// Screens for several selected documents: their total price, deleting them, and confirming a price that
// changed.

import { exceedOfferTogether, totalOrOfferedText } from "../../daemon/words/offered-pages.ts";
import { IconArrowLeft, IconPrinter, IconSwitchHorizontal, IconTrash } from "@tabler/icons-react";
import { payerLabel } from "../../daemon/words/purses.ts";
import { effectSentences } from "../../daemon/words/rule-effect.ts";
import { BackButton, ButtonBar, Heading, KeyButton, ScreenBody, Spinner } from "./controls.tsx";
import { useJobWording } from "./job-wording.ts";
import css from "./kiosk.module.css";
import parts from "./parts.module.css";
import { Payer } from "./payer.tsx";
import { PayByCardButton } from "./paying.tsx";
import { PrinterStates } from "./printers.tsx";
import type { ListRow, ScreenOf } from "./screens.ts";
import { useWording } from "./wording.ts";

type BasketState = ScreenOf<"basket">;

/** Screen that lists the chosen documents, with the button that prints them all. */
export function BasketScreen({ screen }: { readonly screen: BasketState }) {
  const { say } = useWording();
  const { rows, otherPrinter } = screen;
  return (
    <>
      <ScreenBody>
        <Heading quiet>{say("kiosk.basket", { n: rows.length })}</Heading>
        <BasketNotices screen={screen} />
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard */}
        <ul className={parts.list} tabIndex={0} aria-label={say("kiosk.list")}>
          {rows.map((row) => (
            <BasketRow key={row.job} row={row} />
          ))}
        </ul>
        <Payer screen={screen} />
      </ScreenBody>
      <ButtonBar>
        <BackButton />
        {!screen.digitsChoose && <KeyButton keys="4" icon={IconTrash} label={say("kiosk.delete")} />}
        {otherPrinter && (
          <KeyButton keys="5" icon={IconSwitchHorizontal} label={say("kiosk.job.next-printer")} />
        )}
        <PrinterStates
          only={rows.flatMap(({ printer, nearest }) =>
            [printer, nearest?.printer].flatMap((name) => name ?? []),
          )}
        />
        <PrintButton screen={screen} />
      </ButtonBar>
    </>
  );
}

function BasketRow({ row }: { readonly row: ListRow }) {
  const { title, facts, price, problem, offerHint, language, listWarnings: outlook } = useJobWording();
  return (
    <li className={parts.line}>
      <span className={parts.name} dir="auto">
        {title(row.title)}
      </span>
      <span className={parts.price}>{price(row)}</span>
      <span className={parts.facts}>
        {[
          row.refusal ? problem(row.refusal) : facts(row),
          row.paidBy ? payerLabel(language, row.paidBy) : "",
          offerHint(row) ?? "",
          outlook(row).join(" "),
        ]
          .filter((text) => text !== "")
          .join(" · ")}
      </span>
    </li>
  );
}

function BasketNotices({ screen }: { readonly screen: BasketState }) {
  const { say, money } = useWording();
  const { rows, missing, covered, repriced, total } = screen;
  return (
    <div role="status">
      {missing !== undefined && (
        <p className={css.warning}>{say("screen.missing", { missing: money(missing) })}</p>
      )}
      {exceedOfferTogether(rows) && <p className={css.warning}>{say("offer.together")}</p>}
      {covered && (
        <p className={css.text}>
          {say("screen.covered", { n: covered.count, of: rows.length, total: money(covered.total) })}
        </p>
      )}
      {repriced && missing === undefined && (
        <p className={css.warning}>{say("screen.repriced", { total: money(total) })}</p>
      )}
      {screen.takesCard && <p className={css.text}>{say("screen.card-again")}</p>}
      {rows.some((row) => row.checking) && <p className={css.text}>{say("screen.examining.hint")}</p>}
    </div>
  );
}

function PrintButton({ screen }: { readonly screen: BasketState }) {
  const wording = useWording();
  const { say } = wording;
  const { covered, missing, rows } = screen;
  const { impressions, total } = covered ?? screen;
  const label = covered
    ? say("kiosk.print.covered", { n: covered.count, of: rows.length })
    : say("kiosk.print.pages", { n: impressions });
  const ready = impressions > 0 && (missing === undefined || covered !== undefined);
  if (missing !== undefined && !covered && screen.cards) return <PayByCardButton missing={missing} />;
  return (
    <KeyButton
      keys="#"
      kind="main"
      icon={IconPrinter}
      label={label}
      sum={totalOrOfferedText(wording, total, rows)}
      disabled={!ready}
    />
  );
}

/**
 * Screen that asks for confirmation before deleting documents, then shows a spinner while they are deleted.
 */
export function DeletionScreen({ screen }: { readonly screen: ScreenOf<"deleting"> }) {
  const { say, title } = useWording();
  const { titles, busy } = screen;
  return (
    <>
      <ScreenBody center>
        {busy ? <Spinner /> : <IconTrash aria-hidden className={css.emblem} data-tone="needs" stroke={1.5} />}
        <Heading>
          {busy ? say("screen.deleting.busy") : say("kiosk.delete.ask", { n: titles.length })}
        </Heading>
        {!busy && <p className={css.text}>{say("kiosk.delete.hint", { n: titles.length })}</p>}
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard */}
        <ul className={parts.titles} tabIndex={0} aria-label={say("kiosk.list")}>
          {titles.map((each, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two documents may have one title
            <li key={index} dir="auto">
              {title(each)}
            </li>
          ))}
        </ul>
      </ScreenBody>
      <ButtonBar>
        <KeyButton keys="*" icon={IconArrowLeft} label={say("kiosk.delete.keep")} disabled={busy} />
        <KeyButton keys="#" kind="danger" icon={IconTrash} label={say("kiosk.delete")} disabled={busy} />
      </ButtonBar>
    </>
  );
}

/**
 * Screen with the old and the new price. The keypad key # accepts the new price, and * leaves the document
 * waiting.
 */
export function PriceChangedScreen({ screen }: { readonly screen: ScreenOf<"price-changed"> }) {
  const { say, title, money, printerName, language } = useWording();
  const { printer, before, total, effect, cutOff } = screen;
  const changeKey = effect ? "screen.rules-changed" : "screen.price-changed";
  return (
    <>
      <ScreenBody center>
        <Heading>{say(effect ? "kiosk.rules-changed" : "kiosk.price")}</Heading>
        <p className={css.figure}>
          {before !== total && <s>{money(before)}</s>} {money(total)}
        </p>
        <p className={css.text}>
          {say(cutOff ? "refused.price-changed.cut-off" : changeKey, {
            title: title(screen.title),
            printer: printerName(printer),
            before: money(before),
            total: money(total),
          })}
        </p>
        {effect && <p className={css.text}>{effectSentences(language, effect).join(" ")}</p>}
      </ScreenBody>
      <ButtonBar>
        <KeyButton keys="*" icon={IconArrowLeft} label={say("kiosk.price.keep")} />
        <PrinterStates only={[printer]} />
        <KeyButton
          keys="#"
          kind="main"
          icon={IconPrinter}
          label={say("kiosk.price.accept")}
          sum={money(total)}
        />
      </ButtonBar>
    </>
  );
}
