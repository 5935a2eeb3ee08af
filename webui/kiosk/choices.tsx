// Screens for a document's paper and finishing: its options, and the values of one of them.
import {
  IconArrowLeft,
  IconCheck,
  IconChevronRight,
  IconCircle,
  IconCircleCheck,
  IconDots,
} from "@tabler/icons-react";
import { optionLabel, optionValueLabel } from "../../daemon/words/option-labels.ts";
import { Act, Body, Heading, Rail } from "./act.tsx";
import { Way } from "./job.tsx";
import parts from "./parts.module.css";
import type { ScreenOf } from "./screens.ts";
import { useWords } from "../shared/words.tsx";

/** One page of options or of values, with the document's price as it is now. */
export function Choices({ screen }: { readonly screen: ScreenOf<"choices"> }) {
  const { say, money, language } = useWords();
  const { option, entries, page, pages, price } = screen;
  return (
    <>
      <Body>
        <Heading quiet>{option === undefined ? say("option.title") : optionLabel(language, option)}</Heading>
        <div className={parts.choices}>
          {entries.map((entry, index) => (
            <Way
              key={`${entry.option} ${entry.value}`}
              keys={String(index + 1)}
              icon={option === undefined ? IconChevronRight : entry.chosen ? IconCircleCheck : IconCircle}
              label={option === undefined ? optionLabel(language, entry.option) : ""}
              {...(option === undefined ? {} : { isChosen: entry.chosen === true })}
              value={optionValueLabel(language, entry.option, entry.value)}
            />
          ))}
        </div>
      </Body>
      <Rail>
        <Act keys="*" icon={IconArrowLeft} label={say("kiosk.back")} />
        {pages > 1 && <Act keys="0" icon={IconDots} label={say("kiosk.choices.more", { page, pages })} />}
        <Act
          keys="#"
          kind="main"
          icon={IconCheck}
          label={say("kiosk.choices.done")}
          {...(price === undefined ? {} : { sum: money(price) })}
        />
      </Rail>
    </>
  );
}
