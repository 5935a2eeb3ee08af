// Screens for one document: its options or its refusal, and the typing of a number.
import { IconArrowLeft } from "@tabler/icons-react";
import { useContext, useState } from "react";
import { Heading, KeyButton } from "../controls.tsx";
import { HasKeypadContext } from "../input/keys.ts";
import { Keypad } from "../input/pad.tsx";
import css from "../kiosk.module.css";
import parts from "../parts.module.css";
import type { Remedy, ScreenOf } from "../screens.ts";
import { useWording, type Wording } from "../wording.ts";
import { JobOptions } from "./job-options.tsx";
import { isHindered, RefusalScreen } from "./refusal.tsx";

interface JobScreenProps {
  readonly screen: ScreenOf<"job">;
  readonly remedy: Remedy | undefined;
  readonly choose: (remedy: Remedy | undefined) => void;
}

export function JobScreen({ screen, remedy, choose }: JobScreenProps) {
  const hasKeypad = useContext(HasKeypadContext);
  // The options stay under the finger even if one copy more is refused. A keypad's keys follow the refusal.
  const [wantsOptions, setWantsOptions] = useState(!hasKeypad && !isHindered(screen));
  const showOptions = (): void => {
    choose(undefined);
    setWantsOptions(true);
  };
  return isHindered(screen) && !wantsOptions ? (
    <RefusalScreen screen={screen} remedy={remedy} choose={choose} showOptions={showOptions} />
  ) : (
    <JobOptions screen={screen} showRemedies={() => setWantsOptions(false)} />
  );
}

/** Screen for typing a number: of copies, or of a page in a range. */
export function NumberEntryScreen({ screen }: { readonly screen: ScreenOf<"copies" | "pages"> }) {
  const { say, count } = useWording();
  const { digits } = screen;
  return (
    <div className={parts.entry}>
      <div>
        <Heading quiet>
          {screen.state === "copies" ? say("kiosk.job.copies") : formatPagesPrompt(screen, say)}
        </Heading>
        <p className={css.figure} data-untouched={digits === ""} role="status">
          {digits || count(screen.now)}
        </p>
        <KeyButton keys={"*".repeat(digits.length + 1)} icon={IconArrowLeft} label={say("kiosk.back")} />
      </div>
      <Keypad begun />
    </div>
  );
}

const formatPagesPrompt = ({ from, resume }: ScreenOf<"pages">, say: Wording["say"]): string =>
  resume
    ? say(resume.asks === "copy" ? "rest.copy" : "rest.page")
    : from === undefined
      ? say("kiosk.job.pages.from")
      : say("kiosk.job.pages.to", { from });
