// One line of a card: its heading, then short parts whose underlined words open the setting behind them.
import { type ReactNode, useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { toUpperStart } from "#words/format.ts";
import classes from "./cards.module.css";

export interface Part {
  /** The part's word, in lower case unless it is a name. */
  readonly label: string;
  /** Puts the word into the text around it. */
  readonly frame?: ((word: string) => string) | undefined;
  /** Makes the word a button or a link. */
  readonly toWord?: ((label: string) => ReactNode) | undefined;
  /** Starts a new sentence. After a comma, the "if" of a rule would read as a condition of the quota before it. */
  readonly isSentence?: boolean;
  /** Set for a setting without effect, which is struck out. */
  readonly isVoid?: boolean;
  /** Says for whom the part does not hold. */
  readonly note?: ReactNode;
}

/** What fits into two rows of a card on a desktop. */
const maxLength = 125;
const wordMark = "\0";

const toText = ({ label, frame }: Part): string => frame?.(label) ?? label;

const markBefore = (part: Part | undefined): string => (part ? (part.isSentence ? "." : ",") : "");

function countFitting(parts: readonly Part[]): number {
  let length = 0;
  const first = parts.findIndex((part, n) => (length += toText(part).length + 2) > maxLength && n > 0);
  return first === -1 ? parts.length : first;
}

interface Props {
  readonly about: "payer" | "limit" | "ban" | "permission";
  readonly parts: readonly Part[];
}

export function Line({ about, parts }: Props) {
  const { say } = useWords();
  const [showsAll, setShowsAll] = useState(false);
  if (parts.length === 0) return null;
  const shown = showsAll ? parts : parts.slice(0, countFitting(parts));
  return (
    <>
      <dt>{say(`may.line.${about}`)}</dt>
      <dd>
        {shown.map((part, n) => (
          <PartText
            // biome-ignore lint/suspicious/noArrayIndexKey: an open form must outlive a change of its word
            key={n}
            part={part}
            isFirst={n === 0 || part.isSentence === true}
            end={markBefore(shown[n + 1])}
          />
        ))}
        {shown.length < parts.length && (
          <button type="button" className={classes.link} onClick={() => setShowsAll(true)}>
            {say("may.line.more", { n: parts.length - shown.length })}
          </button>
        )}
      </dd>
    </>
  );
}

function PartText({
  part,
  isFirst,
  end,
}: {
  readonly part: Part;
  readonly isFirst: boolean;
  readonly end: string;
}) {
  const { frame = (word) => word, toWord, isVoid, note } = part;
  const [before = "", after = ""] = frame(wordMark).split(wordMark);
  const label = isFirst && before === "" ? toUpperStart(part.label) : part.label;
  const word = toWord?.(label) ?? <b className={classes.fixed}>{label}</b>;
  const endsWithWord = after === "" && !note;
  return (
    <>
      {isFirst ? toUpperStart(before) : before}
      <span className={classes.unbroken}>
        {isVoid ? <s>{word}</s> : word}
        {endsWithWord && end && (
          <span className={classes.comma} data-mark={end}>
            {end}
          </span>
        )}
      </span>
      {after}
      {note && <span className={classes.loss}> ({note})</span>}
      {!endsWithWord && end}{" "}
    </>
  );
}
