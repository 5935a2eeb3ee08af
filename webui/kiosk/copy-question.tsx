// Asks whether the copies that just came out are those of the person who was signed in. No answer is chosen beforehand.
import { useState } from "react";
import { payerLabel } from "#words/money/purses.ts";
import { Heading } from "./controls.tsx";
import look from "./copier.module.css";
import { KeyBar } from "./frame.tsx";
import { PrinterPicture } from "./jobs/printer-choice.tsx";
import css from "./kiosk.module.css";
import type { ScreenOf } from "./screens.ts";
import walkUp from "./start/walk-up.module.css";
import tiles from "./tiles.module.css";
import { Tile } from "./tiles.tsx";
import { useWording } from "./wording.ts";

type Question = ScreenOf<"copy-question">;

const keysInRow = 3;

export function CopyQuestionScreen({ screen: { pages, payers } }: { readonly screen: Question }) {
  const { say } = useWording();
  const [first, setFirst] = useState(0);
  const hasOthers = payers.length > keysInRow;
  const shown = hasOthers ? payers.slice(first, first + keysInRow - 1) : payers;
  const next = first + shown.length < payers.length ? first + shown.length : 0;
  const isRowFull = payers.length >= keysInRow;
  const byKeypad = payers.find(({ canPay }) => canPay);
  const no = (
    <Tile
      act={{ on: "not-mine" }}
      badge="*"
      label={say("copy-question.no")}
      note={say("copy-question.no.note")}
    />
  );
  return (
    <>
      <div className={tiles.body}>
        <div className={tiles.beside}>
          <PrinterPicture />
          <div className={look.said}>
            <Heading>{say("copy-question", { n: pages })}</Heading>
            <p className={`${css.text} ${walkUp.roomy}`}>
              {say(isRowFull ? "copy-question.silence" : "copy-question.when")}
            </p>
          </div>
        </div>
        <div className={`${tiles.actions} ${look.keys}`}>
          {shown.map((payer) => (
            <YesKey key={payer.purse} payer={payer} badge={payer === byKeypad ? "#" : undefined} />
          ))}
          {hasOthers && <Tile act={() => setFirst(next)} label={say("kiosk.copier.other")} />}
          {!isRowFull && no}
        </div>
      </div>
      <KeyBar
        aside={
          isRowFull ? <div className={`${tiles.actions} ${look.no}`}>{no}</div> : say("copy-question.silence")
        }
      />
    </>
  );
}

function YesKey({
  payer,
  badge,
}: {
  readonly payer: Question["payers"][number];
  readonly badge: string | undefined;
}) {
  const { say, money, language } = useWording();
  const { purse, canPay } = payer;
  const amount = money(payer.amount);
  const own = purse === "credit" || purse === "establishment";
  const note =
    purse === "establishment"
      ? undefined
      : say(own ? "copy-question.credit" : "copy-question.budget", { amount });
  return (
    <Tile
      act={{ on: "payer", purse }}
      badge={badge}
      disabled={!canPay}
      label={
        own
          ? say(`copy-question.yes.${purse}`)
          : say("copy-question.yes", { name: payerLabel(language, payer) })
      }
      note={canPay ? note : say("copy-question.cannot")}
    />
  );
}
