// Fields that set who can print to a queue, and the trusted computers whose users need not confirm their
// identity.

import { TagsField } from "#admin/parts/inputs/list-fields.tsx";
import { RadioField } from "#admin/parts/inputs/radio-field.tsx";
import { Allowed } from "#admin/parts/permissions.tsx";
import type { QueueView } from "#features/printers/routes/queues.ts";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { maxItemsOf } from "#shared/limits.ts";

type IdentityNeeded = QueueView["least"];
const choices = ["named", "bound", "proven"] as const satisfies readonly IdentityNeeded[];

interface Props {
  readonly least: Bound<IdentityNeeded>;
  readonly trusted: Bound<string[]>;
}

/**
 * Fields for how reliably a sender must be identified, and for the trusted computers. The choice "none" (no
 * identification) is offered only if it is the current value.
 */
export function SenderFields({ least, trusted }: Props) {
  const { say, labelled } = useWords();
  const options: readonly IdentityNeeded[] = least.value === "none" ? ["none", ...choices] : choices;
  return (
    <>
      <RadioField
        label={say("queue.who")}
        values={options}
        labelOf={(each) => say(`queue.who.${each}`)}
        hintOf={(each) => say(`queue.who.${each}.hint`)}
        {...least}
      />
      <Allowed to="queues.change">
        <TagsField
          {...labelled("queue.trusted")}
          placeholder={trusted.value.length === 0 ? say("queue.trusted.add") : ""}
          value={trusted.value}
          onChange={trusted.change}
          splitChars={[",", ";", " "]}
          acceptValueOnBlur
          maxTags={maxItemsOf("PUT /api/v1/queues/{queue}", "trustedComputers")}
          clearable
          clearButtonProps={{ "aria-label": say("admin.clear") }}
        />
      </Allowed>
    </>
  );
}

/** Describes who can print to a queue, and mentions trusted computers if there are any. */
export const describeSenders = (
  { say }: Words,
  { least: minStrength, trustedComputers }: QueueView,
): string => {
  const label = say(`queue.who.${minStrength}`);
  return trustedComputers.length === 0 ? label : say("queue.trusted.also", { who: label });
};
