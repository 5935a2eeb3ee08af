// The bar of keys at the foot of the screen. Its three places never move: leave, the printer, print.
import { IconLogout } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { returnSentence } from "#words/printing/photocopy-sentences.ts";
import { KeyBadge, TouchButton } from "./controls.tsx";
import frame from "./frame.module.css";
import { usePress } from "./input/keys.ts";

interface KeyBarProps {
  /** The amount that leaving returns. */
  readonly change?: number;
  readonly slot?: Parameters<typeof returnSentence>[2];
  /** The keypad key that leaves too. */
  readonly badge?: string | undefined;
  /** Takes the place of the other two keys on a screen from which nothing prints. */
  readonly aside?: ReactNode;
  readonly children?: ReactNode;
}

export function KeyBar({ change = 0, slot, badge, aside, children }: KeyBarProps) {
  const { say, money } = useWords();
  const press = usePress();
  return (
    <footer className={frame.bar}>
      <TouchButton className={frame.key} data-key="leave" onClick={() => press({ on: "leave" })}>
        <IconLogout aria-hidden />
        <span className={frame.lines}>
          <b>{say("kiosk.leave")}</b>{" "}
          {change > 0 && (
            <>
              <span className={frame.sentence}>{returnSentence({ say, money }, change, slot)}</span>
              <span className={frame.amount}>{money(change)}</span>
            </>
          )}
        </span>
        {badge !== undefined && <KeyBadge of={badge} />}
      </TouchButton>
      {children ?? <div className={frame.aside}>{aside}</div>}
    </footer>
  );
}
