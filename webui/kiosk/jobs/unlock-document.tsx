// Screen on which the user types the password or PIN of a locked document.
import { IconKeyboard, IconLockOpen } from "@tabler/icons-react";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { maxLengthOf } from "#shared/limits.ts";
import { BackButton, ButtonBar, Heading, KeyButton, ProblemBody, ScreenBody, Spinner } from "../controls.tsx";
import { usePress } from "../input/keys.ts";
import { Keypad, MaskedDigits } from "../input/pad.tsx";
import { TextEntry } from "../input/text-entry.tsx";
import parts from "../parts.module.css";
import type { ScreenOf } from "../screens.ts";
import { useJobWording } from "./job-wording.ts";

export default function SecretScreen({ screen }: { readonly screen: ScreenOf<"secret"> }) {
  const { say, title, problem } = useJobWording();
  const press = usePress();
  // Print dialogs are told that a PIN has only digits, but a program may send letters.
  const [wantsLetters, setWantsLetters] = useState(false);
  const form = useFields({ secret: "" });
  const { mutate, error, isPending } = useApiAction(
    "POST /api/v1/kiosk/unlock",
    { body: form.values },
    { onSettled: () => form.reset(), refetch: false },
  );
  if (isPending || screen.busy)
    return (
      <ScreenBody>
        <Spinner />
        <Heading>{say("screen.secret.busy", { title: title(screen.title) })}</Heading>
      </ScreenBody>
    );
  // Show the problem on a screen of its own, because the keyboard leaves no room for it.
  if (screen.problem)
    return (
      <>
        <ProblemBody>{problem(screen.problem)}</ProblemBody>
        <ButtonBar>
          <BackButton />
          <KeyButton keys="#" kind="main" icon={IconLockOpen} label={say(`lock.${screen.lock}.type`)} />
        </ButtonBar>
      </>
    );
  if (screen.lock === "pin" && !wantsLetters)
    return (
      <div className={parts.entry}>
        <div>
          <Heading quiet>{say("lock.pin")}</Heading>
          <MaskedDigits count={screen.digits} />
          <KeyButton
            icon={IconKeyboard}
            label={say("kiosk.login.letters")}
            act={() => setWantsLetters(true)}
          />
        </div>
        <Keypad begun={screen.digits > 0} goesBack />
      </div>
    );
  return (
    <TextEntry
      title={title(screen.title)}
      fields={[
        {
          name: "secret",
          label: say(`lock.${screen.lock}`),
          hidden: true,
          most: maxLengthOf("POST /api/v1/kiosk/unlock", "secret"),
        },
      ]}
      form={form}
      sure={say("lock.open")}
      busy={false}
      error={error}
      send={mutate}
      back={() => press("*")}
    />
  );
}
