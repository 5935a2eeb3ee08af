// Links from a page to its section of the manual. They open in another tab, so that typed input is not lost.
import { Anchor } from "@mantine/core";
import { IconHelp } from "@tabler/icons-react";
import type { HelpAddress } from "#help/chapters.ts";
import { toFullLanguage } from "#words/index.ts";
import classes from "./help.module.css";
import { useWords } from "./languages/words.tsx";

/** Name of the browser tab that all help links reuse. */
export const helpTab = "quoin-help";

/** Icon button that opens a section of the manual in the user's language. */
export function HelpButton({ place }: { readonly place: HelpAddress }) {
  const { say, language } = useWords();
  return (
    <a
      href={`/help/${toFullLanguage(language)}/${place}`}
      target={helpTab}
      className={classes.button}
      title={say("help.open")}
      aria-label={say("help.open.tab")}
    >
      <IconHelp aria-hidden />
    </a>
  );
}

/** Text link to the manual, for pages without a header. */
export function HelpLink({ place }: { readonly place: HelpAddress }) {
  const { say, language } = useWords();
  return (
    <Anchor
      href={`/help/${toFullLanguage(language)}/${place}`}
      target={helpTab}
      aria-label={say("help.open.tab")}
    >
      {say("help.open")}
    </Anchor>
  );
}
