// Shows who pays for documents or copies, and the screen on which the user chooses another payer.
import { IconWallet } from "@tabler/icons-react";
import { useWords } from "#shared/languages/words.tsx";
import { payerLabel, purseAmount } from "#words/money/purses.ts";
import css from "../kiosk.module.css";
import type { ScreenOf } from "../screens.ts";
import tiles from "../tiles.module.css";
import { Mark, Tile, Tiles, TitleBar } from "../tiles.tsx";

export function PayerScreen({ screen }: { readonly screen: ScreenOf<"payer"> }) {
  const { say, money, language } = useWords();
  const { choices, chosen, copies, hasMore, page, pages } = screen;
  return (
    <div className={tiles.body}>
      <TitleBar title={say(copies ? "payer.ask.copies" : "payer.ask")} />
      <Tiles key={page} columns="wide">
        {choices.map((choice, index) => (
          <Tile
            key={choice.purse}
            act={String(index + 1)}
            lead={<Mark isRound />}
            isChosen={choice.purse === chosen}
            label={payerLabel(language, choice)}
            note={purseAmount(language, choice, money)}
          />
        ))}
        {pages > 1 && <Tile act="0" label={say("kiosk.choices.more", { page, pages })} />}
        {hasMore && <p className={css.text}>{say(copies ? "payer.more.copies" : "payer.more")}</p>}
      </Tiles>
    </div>
  );
}

/** Says who pays, and leads to the choice if there is one. On the list, it is about copies. */
export function Payer({
  screen: { state, payer },
}: {
  readonly screen: ScreenOf<"list" | "job" | "basket">;
}) {
  const { say, money, language } = useWords();
  if (!payer?.pays && !payer?.keys) return null;
  return (
    <Tile
      act={payer.keys ?? ""}
      disabled={payer.keys === undefined}
      lead={<IconWallet aria-hidden />}
      label={say(state === "list" ? "payer.label.copies" : "payer.label")}
      note={payer.pays ? payerLabel(language, payer.pays, money) : say("payer.choose")}
    />
  );
}
