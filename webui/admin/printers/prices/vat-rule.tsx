// Form that sets when VAT is due: when a job is printed, or when credit is paid in.
import { NumberInput, Radio, Stack } from "@mantine/core";
import { Section } from "#admin/parts/frame/section.tsx";
import { useApiAction } from "#shared/actions.ts";
import type { Answer } from "#shared/api.ts";
import { ActionRow } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";

export function VatRuleSection() {
  const { data } = useApi("GET /api/v1/ledger/vat-rule");
  return data ? <RuleForm key={data.version} rule={data} /> : null;
}

function RuleForm({ rule }: { readonly rule: Answer<"GET /api/v1/ledger/vat-rule"> }) {
  const { say, labelled } = useWords();
  const form = useFields({ due: rule.due, percent: (rule.permille / 10) as number | string });
  const { due, percent } = form.values;
  const permille = Math.round(Number(percent) * 10);
  const save = useApiAction("PUT /api/v1/ledger/vat-rule", {
    body: { due, permille, version: rule.version ?? 0 },
  });
  return (
    <Section title={say("vat.due")}>
      <Radio.Group aria-label={say("vat.due")} {...form.getInputProps("due")}>
        <Stack gap="xs">
          <Radio value="print" {...labelled("vat.with-print")} />
          <Radio value="payment" {...labelled("vat.with-payment")} />
        </Stack>
      </Radio.Group>
      {due === "payment" && (
        <NumberInput
          w={160}
          label={say("vat.rate")}
          {...form.getInputProps("percent")}
          min={0}
          max={100}
          decimalScale={1}
          suffix=" %"
        />
      )}
      <ActionRow action={save} disabled={due === rule.due && permille === rule.permille}>
        {say("page.save")}
      </ActionRow>
    </Section>
  );
}
