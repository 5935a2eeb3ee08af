// The details of a recorded change. They may name hundreds of printers before they say what changed, so a long
// list is folded in the middle.
import { Anchor } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { useWords } from "#shared/languages/words.tsx";

const maxUnfolded = 12;
const shownAtEachEnd = 3;

interface Props {
  readonly details: readonly string[];
  readonly render: (details: readonly string[]) => ReactNode;
}

export function ChangeDetails({ details, render }: Props) {
  const { say } = useWords();
  const [isUnfolded, setUnfolded] = useState(false);
  if (isUnfolded || details.length <= maxUnfolded) return render(details);
  return (
    <>
      {render(details.slice(0, shownAtEachEnd))}{" "}
      <Anchor component="button" type="button" size="sm" mr="auto" onClick={() => setUnfolded(true)}>
        {say("audit.more-details", { n: details.length - 2 * shownAtEachEnd })}
      </Anchor>{" "}
      {render(details.slice(-shownAtEachEnd))}
    </>
  );
}
