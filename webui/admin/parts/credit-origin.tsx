// Asks whether credit is taken, offered or carried over, with a sentence on what each means.

import { Radio, Stack } from "@mantine/core";
import type { ComponentProps } from "react";
import type { ImportQuery } from "#features/lists/routes/imports.ts";
import { ComingDateField } from "#shared/forms/coming-date-field.tsx";
import { useWords } from "#shared/languages/words.tsx";

export type CreditOrigin = NonNullable<ImportQuery["creditAs"]>;

export const newCreditOrigins = ["taken", "offered"] as const;
export type NewCreditOrigin = (typeof newCreditOrigins)[number];
export const listedCreditOrigins = ["carried-over", "taken", "offered"] as const;

interface Props<Origin> {
  readonly origins: readonly Origin[];
  readonly value: Origin | undefined;
  readonly change: (origin: Origin) => void;
  readonly label?: string;
  /** The texts that name and explain each origin. */
  readonly texts?: "origin" | "voucher.origin";
  /** Unless this is set, the surrounding form cannot be sent while nothing is chosen. */
  readonly isOptional?: boolean;
  /** Set where a payment goes into a till. */
  readonly hasTill?: boolean;
}

export function CreditOriginInput<Origin extends CreditOrigin>({
  origins,
  value,
  change,
  label,
  texts = "origin",
  isOptional,
  hasTill,
}: Props<Origin>) {
  const { say, labelled } = useWords();
  return (
    <Radio.Group
      label={label ?? say("origin.question")}
      value={value ?? null}
      onChange={(chosen) => change(chosen as Origin)}
    >
      <Stack gap="xs" mt="xs">
        {origins.map((origin: CreditOrigin) => (
          <Radio
            key={origin}
            value={origin}
            {...labelled(`${texts}.${origin}`)}
            {...(hasTill && origin === "taken" && { description: say("origin.taken.till") })}
            required={!isOptional}
          />
        ))}
      </Stack>
    </Radio.Group>
  );
}

/** Field for the last day of offered credit. The box chooses the day if the field stays empty. */
export function LastDayInput(props: ComponentProps<typeof ComingDateField>) {
  const { say } = useWords();
  return (
    <ComingDateField
      label={say("admin.credit.grant.until")}
      description={say("origin.until.hint")}
      {...props}
    />
  );
}
