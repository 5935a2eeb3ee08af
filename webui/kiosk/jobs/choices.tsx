// Screens for choosing a document's paper and finishing: one lists the options, and one lists the values of a
// single option.

import { useWords } from "#shared/languages/words.tsx";
import { optionLabel, optionValueLabel } from "#words/printing/option-labels.ts";
import type { ScreenOf } from "../screens.ts";
import tiles from "../tiles.module.css";
import { Mark, Tile, Tiles, TitleBar } from "../tiles.tsx";
import { OrderNotices } from "./order-notices.tsx";

/** Screen with one page of a document's print options, or of one option's values. */
export function OptionsScreen({ screen }: { readonly screen: ScreenOf<"choices"> }) {
  const { say, language } = useWords();
  const { option, entries, page, pages } = screen;
  return (
    <div className={tiles.body}>
      <TitleBar title={option === undefined ? say("option.title") : optionLabel(language, option)} />
      <Tiles key={`${option} ${page}`} columns="two">
        {entries.map((entry, index) => {
          const value = optionValueLabel(language, entry.option, entry.value);
          return option === undefined ? (
            <Tile
              key={entry.option}
              act={String(index + 1)}
              label={optionLabel(language, entry.option)}
              note={value}
            />
          ) : (
            <Tile
              key={entry.value}
              act={String(index + 1)}
              lead={<Mark isRound />}
              isChosen={entry.chosen === true}
              label={value}
            />
          );
        })}
        {pages > 1 && <Tile act="0" label={say("kiosk.choices.more", { page, pages })} />}
      </Tiles>
      <OrderNotices screen={screen} />
    </div>
  );
}
