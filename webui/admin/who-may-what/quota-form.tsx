// The form that sets the quota of a person, a group, a department or an activity.
import { SimpleGrid } from "@mantine/core";
import type { QuotaView } from "#features/who-may-what/routes/quotas.ts";
import { callApi } from "#shared/api.ts";
import { NativeSelectField, SwitchField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { mistakeOf } from "#shared/forms/mistakes.ts";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { spans } from "#words/choices.ts";
import { defined } from "#words/defined.ts";
import { CountInput } from "../parts/inputs/count-input.tsx";
import { RadioField } from "../parts/inputs/radio-field.tsx";
import { useAsOpened, useWordRemoval, WordForm } from "./cards/sentence.tsx";

/** `cap`: the quota offers nothing. The other choices say what happens beyond what it offers. */
const whoPaysChoices = ["cap", "refuse", "credit"] as const;
type WhoPays = (typeof whoPaysChoices)[number];

interface FormProps {
  /** A group, unless it has another `kind`. */
  readonly owner: { readonly kind?: QuotaView["kind"]; readonly name: string; readonly quota?: QuotaView };
  /** Set to begin with a quota that offers its pages. */
  readonly offers?: boolean;
  /** Proposes that new limits hold from the next period. */
  readonly isDeferred?: boolean;
}

export function QuotaForm({ owner, offers, isDeferred }: FormProps) {
  const { say, optionsOf, charges } = useWords();
  const quota = useAsOpened(owner.quota);
  const form = useFields({
    limits: { pages: quota?.pages, color: quota?.color, amount: quota?.amount },
    sheets: quota?.sheets ?? false,
    span: quota?.span ?? "month",
    pays: (quota?.beyond ?? (offers && charges ? "credit" : "cap")) as WhoPays,
    now: !isDeferred,
  });
  const { limits, sheets, span, pays, now } = form.values;
  const params = { kind: owner.kind ?? "group", name: quota?.name ?? owner.name } as const;
  const remove = useWordRemoval("DELETE /api/v1/quotas/{kind}/{name}", { params });
  const offer = pays === "cap" ? {} : { offered: true, beyond: pays };
  const body = { ...defined(limits), sheets, span, now, ...offer, version: quota?.version ?? 0 };
  const isEmpty = Object.values(limits).every((limit) => limit === undefined);
  return (
    <WordForm
      save={isEmpty ? undefined : () => callApi("PUT /api/v1/quotas/{kind}/{name}", { params, body })}
      remove={quota && remove}
    >
      <SimpleGrid cols={2} spacing="xs">
        {(["pages", "color"] as const).map((unit) => (
          <CountInput
            key={unit}
            label={say(`quota.${unit}`)}
            {...mistakeOf(isEmpty && unit === "pages" && say("quota.empty"))}
            value={limits[unit]}
            change={(n) => form.setFieldValue(`limits.${unit}`, n)}
          />
        ))}
      </SimpleGrid>
      {(charges || quota?.amount !== undefined) && (
        <MoneyInput
          label={say("quota.amount")}
          first={quota?.amount}
          onAmount={(amount) => form.setFieldValue("limits.amount", amount)}
        />
      )}
      <SwitchField label={say("quota.sheets")} {...form.bind("sheets")} />
      {quota && <SwitchField label={say("quota.now")} {...form.bind("now")} />}
      <NativeSelectField
        label={say("quota.span")}
        {...form.bind("span")}
        data={optionsOf("quota.span", spans)}
      />
      {(charges || quota?.beyond) && (
        <RadioField
          label={say("quota.pays")}
          values={whoPaysChoices}
          labelOf={(each) => say(`quota.pays.${each}`)}
          {...form.bind("pays")}
        />
      )}
    </WordForm>
  );
}
