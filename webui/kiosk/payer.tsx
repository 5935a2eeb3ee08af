// Shows who pays for documents or copies, and the screen on which the user chooses another payer.
import { IconCircle, IconCircleCheck, IconDots, IconWallet } from "@tabler/icons-react";
import { payerLabel } from "../../daemon/words/purses.ts";
import { useWords, type Words } from "../shared/words.tsx";
import { BackButton, ButtonBar, Heading, KeyButton, ScreenBody } from "./controls.tsx";
import { OptionButton, type OptionButtonProps } from "./option-button.tsx";
import css from "./kiosk.module.css";
import parts from "./parts.module.css";
import type { ScreenOf } from "./screens.ts";

export function PayerScreen({ screen }: { readonly screen: ScreenOf<"payer"> }) {
  const { say, money, language } = useWords();
  const { choices, chosen, copies, hasMore, page, pages } = screen;
  return (
    <>
      <ScreenBody>
        <Heading quiet>{say(copies ? "payer.ask.copies" : "payer.ask")}</Heading>
        <div className={parts.choices}>
          {choices.map((choice, index) => (
            <OptionButton
              key={choice.purse}
              keys={String(index + 1)}
              icon={choice.purse === chosen ? IconCircleCheck : IconCircle}
              isChosen={choice.purse === chosen}
              label={choice.spendable === undefined ? "" : money(choice.spendable)}
              value={payerLabel(language, choice)}
            />
          ))}
        </div>
        {hasMore && <p className={css.text}>{say(copies ? "payer.more.copies" : "payer.more")}</p>}
      </ScreenBody>
      <ButtonBar>
        <BackButton />
        {pages > 1 && (
          <KeyButton keys="0" icon={IconDots} label={say("kiosk.choices.more", { page, pages })} />
        )}
      </ButtonBar>
    </>
  );
}

type PaidScreen = ScreenOf<"list" | "job" | "basket">;

/** Describes the button that says who pays and leads to the choice. On the list, it is about copies. */
export function toPayerOption(
  { state, payer }: PaidScreen,
  { say, money, language }: Pick<Words, "say" | "money" | "language">,
): OptionButtonProps | undefined {
  if (payer?.keys === undefined) return undefined;
  return {
    keys: payer.keys,
    icon: IconWallet,
    label: say(state === "list" ? "payer.label.copies" : "payer.label"),
    value: payer.pays ? payerLabel(language, payer.pays, money) : say("payer.choose"),
  };
}

/** Says who pays: as a button where there is a choice, and else as a sentence. */
export function Payer({ screen }: { readonly screen: PaidScreen }) {
  const words = useWords();
  const { say, money, language } = words;
  const option = toPayerOption(screen, words);
  const pays = screen.payer?.pays;
  if (option) return <OptionButton {...option} />;
  if (!pays) return null;
  return (
    <p className={css.text} dir="auto">
      {say(screen.state === "list" ? "payer.note.copies" : "payer.note", {
        payer: payerLabel(language, pays, money),
      })}
    </p>
  );
}
