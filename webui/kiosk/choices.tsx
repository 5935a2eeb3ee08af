// Screens for choosing a document's paper and finishing: one lists the options, and one lists the values of a
// single option.
import { IconCheck, IconChevronRight, IconCircle, IconCircleCheck, IconDots } from "@tabler/icons-react";
import { optionLabel, optionValueLabel } from "../../daemon/words/option-labels.ts";
import { useWords } from "../shared/words.tsx";
import { BackButton, ButtonBar, Heading, KeyButton, ScreenBody } from "./controls.tsx";
import { OptionButton } from "./option-button.tsx";
import parts from "./parts.module.css";
import type { ScreenOf } from "./screens.ts";

/**
 * Screen with one page of a document's print options, or of one option's values, and the document's current
 * price.
 */
export function OptionsScreen({ screen }: { readonly screen: ScreenOf<"choices"> }) {
  const { say, money, language } = useWords();
  const { option, entries, page, pages, price } = screen;
  return (
    <>
      <ScreenBody>
        <Heading quiet>{option === undefined ? say("option.title") : optionLabel(language, option)}</Heading>
        <div className={parts.choices}>
          {entries.map((entry, index) => (
            <OptionButton
              key={`${entry.option} ${entry.value}`}
              keys={String(index + 1)}
              icon={option === undefined ? IconChevronRight : entry.chosen ? IconCircleCheck : IconCircle}
              label={option === undefined ? optionLabel(language, entry.option) : ""}
              {...(option === undefined ? {} : { isChosen: entry.chosen === true })}
              value={optionValueLabel(language, entry.option, entry.value)}
            />
          ))}
        </div>
      </ScreenBody>
      <ButtonBar>
        <BackButton />
        {pages > 1 && (
          <KeyButton keys="0" icon={IconDots} label={say("kiosk.choices.more", { page, pages })} />
        )}
        <KeyButton
          keys="#"
          kind="main"
          icon={IconCheck}
          label={say("kiosk.choices.done")}
          {...(price === undefined ? {} : { sum: money(price) })}
        />
      </ButtonBar>
    </>
  );
}
