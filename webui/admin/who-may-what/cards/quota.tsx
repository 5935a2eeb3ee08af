// The sentences about a group's quota, and the form behind their words.
import { SimpleGrid } from "@mantine/core";
import { NativeSelectField, SwitchField } from "../../../shared/choices.tsx";
import { useFields } from "../../../shared/fields.ts";
import type { ReactNode } from "react";
import type { QuotaView } from "../../../../daemon/features/who-may-what/routes/quotas.ts";
import { callApi } from "../../../shared/api.ts";
import { MoneyInput } from "../../../shared/money-input.tsx";
import { omitUndefined } from "../../../shared/omit-undefined.ts";
import { useWords, type Words } from "../../../shared/words.tsx";
import { describeLimits } from "../quota-words.ts";
import { quotaSpans, type WhoPays, WhoPaysChoice } from "../quotas.tsx";
import type { CardProps, Owner } from "./overview.ts";
import { Sentence, useAsOpened, Word, WordForm } from "./sentence.tsx";
import { CountInput } from "../../parts/count-input.tsx";

export function describeOffer({ say }: Words, { offered, pages = 0, color = 0, amount }: QuotaView): string {
  if (!offered) return say("may.quota.cap");
  return amount === undefined
    ? say("may.quota.offered", { n: Math.max(pages, color) })
    : say("may.quota.offered.amount");
}

export function QuotaSentences({ card }: CardProps) {
  const words = useWords();
  const { say } = words;
  const { quota } = card;
  if (!quota) return null;
  const word = (label: string, part: Part): ReactNode => (
    <Word needs="local.change" about="quota" of={card.title} label={label}>
      <QuotaWordForm card={card} part={part} />
    </Word>
  );
  const { pages, color, sheets, amount, beyond } = quota;
  // Colour pages are "among" the pages only where both count sides, and no amount stands between them.
  const among =
    pages !== undefined && !sheets && amount === undefined && (color ?? 0) <= pages ? color : undefined;
  const common = {
    limits: word(describeLimits(words, among === undefined ? quota : { pages, sheets }), "limits"),
    span: word(say(`may.quota.${quota.span}`), "span"),
    offer: word(describeOffer(words, quota), "offer"),
  };
  return (
    <p>
      {among === undefined ? (
        <Sentence text="may.quota" words={common} />
      ) : (
        <Sentence
          text="may.quota.with-color"
          words={{ ...common, color: word(say("may.quota.in-color", { n: among }), "limits") }}
        />
      )}
      {beyond && (
        <Sentence text="may.beyond" words={{ beyond: word(say(`may.beyond.${beyond}`), "offer") }} />
      )}
    </p>
  );
}

type Part = "limits" | "span" | "offer";

interface FormProps {
  readonly card: Owner;
  /** The only part that the form shows. */
  readonly part?: Part;
  /** Set to begin with a quota that offers its pages. */
  readonly offers?: boolean;
}

export function QuotaWordForm({ card, part, offers }: FormProps) {
  const { say } = useWords();
  const quota = useAsOpened(card.quota);
  const shows = (each: Part): boolean => part === undefined || part === each;
  const form = useFields({
    limits: { pages: quota?.pages, color: quota?.color, amount: quota?.amount },
    sheets: quota?.sheets ?? false,
    span: quota?.span ?? "month",
    pays: (quota?.beyond ?? (offers ? "credit" : "cap")) as WhoPays,
    now: shows("limits"),
  });
  const { limits, sheets, span, pays, now } = form.values;
  const params = { kind: card.kind ?? "group", name: quota?.name ?? card.name } as const;
  const offer = pays === "cap" ? {} : { offered: true, beyond: pays };
  const body = { ...omitUndefined(limits), sheets, span, now, ...offer, version: quota?.version ?? 0 };
  const isEmpty = Object.values(limits).every((limit) => limit === undefined);
  return (
    <WordForm
      save={isEmpty ? undefined : () => callApi("PUT /api/v1/quotas/{kind}/{name}", { params, body })}
      remove={
        quota && shows("limits")
          ? () => callApi("DELETE /api/v1/quotas/{kind}/{name}", { params })
          : undefined
      }
    >
      {shows("limits") && (
        <>
          <SimpleGrid cols={2} spacing="xs">
            {(["pages", "color"] as const).map((unit) => (
              <CountInput
                key={unit}
                label={say(`quota.${unit}`)}
                value={limits[unit]}
                change={(n) => form.setFieldValue(`limits.${unit}`, n)}
              />
            ))}
          </SimpleGrid>
          <MoneyInput
            label={say("quota.amount")}
            {...omitUndefined({ first: quota?.amount })}
            onAmount={(amount) => form.setFieldValue("limits.amount", amount)}
          />
          <SwitchField label={say("quota.sheets")} {...form.bind("sheets")} />
          {quota && <SwitchField label={say("quota.now")} {...form.bind("now")} />}
        </>
      )}
      {shows("span") && (
        <NativeSelectField
          label={say("quota.span")}
          {...form.bind("span")}
          data={quotaSpans.map((value) => ({ value, label: say(`quota.span.${value}`) }))}
        />
      )}
      {shows("offer") && <WhoPaysChoice {...form.bind("pays")} />}
    </WordForm>
  );
}
