// Shows one side of a job's preview, with buttons for the previous and next side. Used by portal and kiosk.
import { type Icon, IconChevronLeft, IconChevronRight } from "@tabler/icons-react";
import type { ComponentType, ReactNode } from "react";
import type { SidePreviewView } from "#features/jobs/routes/previews.ts";
import { colorSidesSentence, toSideRanges } from "#words/printing/color-sides.ts";
import { useWords } from "./languages/words.tsx";

export interface TurnKeyProps {
  readonly icon: Icon;
  readonly label: string;
  readonly act: () => void;
  readonly disabled: boolean;
}

interface SideViewerProps {
  readonly preview: SidePreviewView;
  readonly turnTo: (side: number) => void;
  readonly TurnKey: ComponentType<TurnKeyProps>;
  /** A style sheet with the classes `stage`, `caption` and `notes`. */
  readonly classes: Readonly<Record<string, string>>;
  /** List items that come before its own notes. */
  readonly children?: ReactNode;
}

/** Its parts are cells of the caller's grid. */
export function SideViewer({ preview, turnTo, TurnKey, classes, children }: SideViewerProps) {
  const { say, language } = useWords();
  const { side, sides, firstSide, colorSides, png, hasEdge } = preview;
  const caption = say("portal.preview.side", { side, sides });
  const isMixed = colorSides.length > 0 && colorSides.length <= sides - firstSide;
  return (
    <>
      <div className={classes["stage"]}>
        <img src={`data:image/png;base64,${png}`} alt={caption} />
      </div>
      <TurnKey
        icon={IconChevronLeft}
        label={say("portal.preview.previous")}
        disabled={side <= firstSide}
        act={() => turnTo(side - 1)}
      />
      <p className={classes["caption"]} aria-live="polite">
        {caption} · {say(colorSides.includes(side) ? "portal.in-color" : "portal.in-black")}
      </p>
      <TurnKey
        icon={IconChevronRight}
        label={say("portal.preview.next")}
        disabled={side >= sides}
        act={() => turnTo(side + 1)}
      />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard */}
      <ul className={classes["notes"]} tabIndex={0}>
        {children}
        {isMixed && <li>{colorSidesSentence(language, toSideRanges(colorSides))}</li>}
        {hasEdge && <li>{say("portal.preview.edge")}</li>}
      </ul>
    </>
  );
}
