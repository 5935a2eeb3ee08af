// Screens that ask before documents are deleted, or are printed at a price that has changed.
import { IconArrowLeft, IconTrash } from "@tabler/icons-react";
import { paidBySentence } from "#words/money/purses.ts";
import { effectSentences } from "#words/printing/rule-effect.ts";
import { ButtonBar, Heading, KeyButton, ScreenBody, Spinner } from "../controls.tsx";
import css from "../kiosk.module.css";
import parts from "../parts.module.css";
import type { ScreenOf } from "../screens.ts";
import { useWording } from "../wording.ts";

/**
 * Screen that asks for confirmation before deleting documents, then shows a spinner while they are deleted.
 */
export function DeletionScreen({ screen }: { readonly screen: ScreenOf<"deleting"> }) {
  const { say, title } = useWording();
  const { titles, busy } = screen;
  return (
    <>
      <ScreenBody>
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
 * Screen with the old and the new price, or the new payer. The keypad key # accepts the new price, and * leaves the document
 * waiting.
 */
export function PriceChangedScreen({ screen }: { readonly screen: ScreenOf<"price-changed"> }) {
  const { say, title, priceText, printerName, language } = useWording();
  const { printer, before, total, effect, cutOff, paidBy } = screen;
  const payer = paidBy && paidBySentence(language, paidBy.purse, paidBy.title);
  const isPayerOnly = payer !== undefined && !effect && before === total;
  const changeKey = effect ? "screen.rules-changed" : "screen.price-changed";
  return (
    <>
      <ScreenBody>
        <Heading>{isPayerOnly ? payer : say(effect ? "kiosk.rules-changed" : "kiosk.price")}</Heading>
        <p className={css.figure}>
          {before !== total && <s>{priceText(before)}</s>} {priceText(total)}
        </p>
        <p className={css.text}>
          {isPayerOnly
            ? title(screen.title)
            : say(cutOff ? "refused.price-changed.cut-off" : changeKey, {
                title: title(screen.title),
                printer: printerName(printer),
                before: priceText(before),
                total: priceText(total),
              })}
        </p>
        {effect && <p className={css.text}>{effectSentences(language, effect).join(" ")}</p>}
        {payer && !isPayerOnly && <p className={css.text}>{payer}</p>}
      </ScreenBody>
      <ButtonBar>
        <KeyButton keys="*" icon={IconArrowLeft} label={say("kiosk.price.keep")} />
      </ButtonBar>
    </>
  );
}
