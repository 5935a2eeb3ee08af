// The open copier: who pays, a key for each payer with its own count, and the prices.
import { IconAlertTriangle, IconCircleCheck, IconDots, IconList } from "@tabler/icons-react";
import { payerLabel, purseAmount } from "#words/money/purses.ts";
import { copyPayerLeadKey, copyPayerName } from "#words/printing/copy-question.ts";
import { colorSentence, copierHeadingKey, noCopiesSentence } from "#words/printing/photocopy-sentences.ts";
import { Heading, TouchButton } from "./controls.tsx";
import look from "./copier.module.css";
import frame from "./frame.module.css";
import { KeyBar } from "./frame.tsx";
import { usePress } from "./input/keys.ts";
import { PrinterPicture } from "./jobs/printer-choice.tsx";
import css from "./kiosk.module.css";
import { AmountList } from "./money/amounts.tsx";
import { changeOf, type ScreenOf } from "./screens.ts";
import tiles from "./tiles.module.css";
import { Mark, Tile } from "./tiles.tsx";
import { useWording, type Wording } from "./wording.ts";

interface Props {
  readonly screen: ScreenOf<"list">;
}

/** A longer name of a payer is written smaller. */
const maxLargeName = 18;

export function CopierScreen({ screen }: Props) {
  return (
    <div className={tiles.body}>
      <div className={tiles.beside}>
        <PrinterPicture />
        <Standing screen={screen} />
      </div>
      <PayerKeys screen={screen} />
    </div>
  );
}

function describeStanding({ copied, copier }: Props["screen"], wording: Wording): string {
  const { say, money, language } = wording;
  if (!copied) return say("photocopy.opening");
  const { pages, amount, offered, paysBeyond } = copied;
  if (paysBeyond && copier?.pays)
    return say("kiosk.copier.unpaid", { name: payerLabel(language, copier.pays) });
  if (pages === 0) return say(copierHeadingKey(copied));
  return say("screen.copied", { n: pages, amount: offered ? say("offer.price") : money(amount) });
}

function Standing({ screen }: Props) {
  const wording = useWording();
  const { say, charges } = wording;
  const { copied, copier, debt } = screen;
  const obstacle = copied?.paysBeyond ? undefined : noCopiesSentence(wording, screen);
  const payer = copyPayerName(wording, (!copied?.paysBeyond && copier?.pays) || { purse: "credit" });
  const hint = [obstacle, colorSentence(wording, screen)].join(" ").trim();
  const Icon = copied?.obstacle ? IconAlertTriangle : IconCircleCheck;
  return (
    <div className={look.said} role="status">
      <div className={look.standing} data-tone={copied?.obstacle ? "needs" : "ready"}>
        {copied && <Icon aria-hidden />}
        <Heading quiet>{describeStanding(screen, wording)}</Heading>
      </div>
      {!obstacle && charges && (
        <>
          <p className={look.lead}>{say(copyPayerLeadKey(copied))}</p>{" "}
          <p className={look.payer} data-long={payer.length > maxLargeName} dir="auto">
            {payer}
          </p>
        </>
      )}
      {(hint || debt || !charges) && (
        <p className={css.text}>{hint || say(debt ? "kiosk.copier.debt" : "kiosk.copier.hint")}</p>
      )}
    </div>
  );
}

function PayerKeys({ screen: { copyPayers, copied, copier, payer } }: Props) {
  const { say, money, language } = useWording();
  if (!copyPayers) return null;
  const shares = copied?.shares ?? (copied?.pages ? [{ ...copied, purse: "credit" }] : []);
  const describe = (choice: (typeof copyPayers.choices)[number]): string | undefined => {
    const share = shares.find(({ purse }) => purse === choice.purse);
    if (share) return say("screen.copied", { n: share.pages, amount: money(share.amount) });
    if (choice.stopped) return say("copy-question.cannot");
    const amount = purseAmount(language, choice, money);
    if (amount === undefined) return undefined;
    if (choice.purse !== "credit") return say("kiosk.copier.left", { amount });
    return (choice.credit ?? choice.spendable) ? say("screen.credit", { credit: amount }) : undefined;
  };
  return (
    <div className={`${tiles.actions} ${look.keys}`}>
      {copyPayers.choices.map((choice) => (
        <Tile
          key={choice.purse}
          act={{ on: "payer", purse: choice.purse }}
          lead={<Mark isRound />}
          isChosen={choice.purse === (copied?.paysBeyond ? "credit" : copier?.pays?.purse)}
          label={payerLabel(language, choice)}
          note={describe(choice)}
        />
      ))}
      {copyPayers.hasOthers && (
        <Tile
          act={{ on: "other-payer" }}
          badge={payer?.keys}
          lead={<IconDots aria-hidden />}
          label={say("kiosk.copier.other")}
        />
      )}
    </div>
  );
}

/** Nothing prints from here, so the prices and the way to the list take the places of the two other keys. */
export function CopierKeys({ screen }: Props) {
  const { copyPrices, jobs, noPrinter, slot, chosen } = screen;
  const { say, money } = useWording();
  const press = usePress();
  const { mono, color } = copyPrices ?? {};
  return (
    <KeyBar change={changeOf(screen)} slot={slot} badge={chosen === 0 ? "*" : undefined}>
      <div className={look.prices}>
        {mono !== undefined && (
          <AmountList
            kind="tariff"
            rows={
              color === undefined
                ? [[say("photocopy.page"), money(mono)]]
                : [
                    [say("kiosk.copier.mono"), money(mono)],
                    [say("kiosk.copier.color"), money(color)],
                  ]
            }
          />
        )}
      </div>
      <TouchButton
        className={`${frame.key} ${look.list}`}
        data-key="list"
        onClick={() => press({ on: "stay" })}
      >
        <IconList aria-hidden />
        <span className={frame.lines}>
          <b>{say("kiosk.result.list")}</b>{" "}
          {!noPrinter && (
            <span>{jobs === 0 ? say("kiosk.copier.list.none") : say("kiosk.copier.list", { n: jobs })}</span>
          )}
        </span>
      </TouchButton>
    </KeyBar>
  );
}
