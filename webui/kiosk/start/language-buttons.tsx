// Switches the terminal's language for one session. The default returns for the next user.
import { IconWorld } from "@tabler/icons-react";
import { useEffect } from "react";
import { languageNames } from "#shared/languages/language-names.ts";
import { useWords } from "#shared/languages/words.tsx";
import { TouchButton } from "../controls.tsx";
import head from "../head.module.css";
import { useHelp } from "../help/help.tsx";
import css from "./languages.module.css";

/** The list hides the screen, so it closes by itself if somebody walks away. */
const listTimeoutMs = 15_000;

/** Offers the place's next language by one touch, and all of them in a list if it has more than two. */
export function LanguageButtons() {
  const { language, offered, lend, say } = useWords();
  const { open, toggle } = useHelp("languages");
  const [next, ...others] = offered.filter((each) => each !== language);
  if (next === undefined) return null;
  const hasList = others.length > 0;
  return (
    <>
      <TouchButton
        className={`${head.tool} ${hasList ? css.shortcut : ""}`}
        lang={next}
        onClick={() => lend(next)}
      >
        <span className={head.whole}>{languageNames[next]}</span>
        <span className={head.short}>{next.toUpperCase()}</span>
      </TouchButton>
      {hasList && (
        <TouchButton
          className={head.tool}
          aria-label={say("page.language")}
          aria-expanded={open}
          onClick={toggle}
        >
          <IconWorld aria-hidden />
        </TouchButton>
      )}
      {open && <LanguageList close={toggle} />}
    </>
  );
}

function LanguageList({ close }: { readonly close: () => void }) {
  const { language, offered, lend, say } = useWords();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the time runs from the opening, whatever is redrawn
  useEffect(() => {
    const timer = window.setTimeout(close, listTimeoutMs);
    return () => window.clearTimeout(timer);
  }, []);
  return (
    <div className={css.list} role="dialog" aria-modal="true" aria-label={say("page.language")}>
      {offered.map((each) => (
        <TouchButton
          key={each}
          lang={each}
          aria-pressed={each === language}
          autoFocus={each === language}
          onClick={() => {
            lend(each);
            close();
          }}
        >
          {languageNames[each]}
        </TouchButton>
      ))}
    </div>
  );
}
