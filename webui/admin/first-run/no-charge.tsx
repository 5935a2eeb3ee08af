// The step "Who pays" at a place that charges nothing: its paper, its currency, a limit, and a preview.

import { Anchor, Button, NumberInput, Select, Stack } from "@mantine/core";
import { IconCoins, IconFileText, IconListCheck, IconUsers } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import type { EstablishmentView } from "#features/settings/routes/establishment.ts";
import type { LocaleView } from "#features/settings/routes/place.ts";
import type { QuotaView } from "#features/who-may-what/routes/quotas.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, Pending, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { localeOf } from "#words/languages.ts";
import { officePapers } from "#words/place-usage.ts";
import { placeQuery } from "../diagnosis/queries.ts";
import { Section } from "../parts/frame/section.tsx";
import { saveChargesNothing } from "../settings/charging-card.tsx";
import {
  type LocaleValues,
  nameRegion,
  saveLocale,
  toLocaleValues,
  useCurrencies,
} from "../settings/locale-fields.tsx";
import { everybody } from "../who-may-what/cards/overview.ts";
import { Sentence } from "../who-may-what/cards/sentence.tsx";
import { WordChoice, WordFields } from "../who-may-what/word-choice.tsx";
import { PrintersSentence } from "./paying-lines.tsx";
import classes from "./place-presets.module.css";
import { MenuPreview, PresetLine } from "./place-presets.tsx";
import { keptFieldsOf } from "./quota-change.ts";
import type { PayingPlan } from "./school.ts";
import { type School, saveStaffPrinters } from "./school.ts";
import stepClasses from "./step.module.css";
import { Choices, WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

export type ChargingAnswer = "nothing" | "yes" | PayingPlan["staff"];

/** A place that has only staff says at once who pays. Any other says so for each side, in the lines that follow. */
export function ChargingChoice({
  isOffice,
  ...bound
}: Bound<ChargingAnswer> & { readonly isOffice: boolean }) {
  const { say } = useWords();
  const among = isOffice
    ? (["nothing", "projects", "department", "credit"] as const)
    : (["nothing", "yes"] as const);
  const choices = among.map((value) => ({
    value,
    label: say(`place.charges.${value}`),
    hint: say(`place.charges.${value}.hint`),
  }));
  return <Choices<ChargingAnswer> label={say("place.charges")} choices={choices} {...bound} />;
}

export function NoChargeLink({ onClick }: { readonly onClick: () => void }) {
  return (
    <Anchor component="button" type="button" size="sm" onClick={onClick}>
      {useWords().say("first-run.only-count")}
    </Anchor>
  );
}

interface Props extends StepProps {
  readonly school: School;
  /** The choice that led here. */
  readonly children: ReactNode;
}

export function NoChargeStep(props: Props) {
  const { data: place, error } = useQuery(placeQuery);
  const { data: saved } = useQuery(establishmentQuery);
  const { data, error: quotaError } = useApi("GET /api/v1/quotas");
  if (!place || !saved || !data) return <Pending error={error ?? quotaError} height={320} />;
  const limits = data.quotas.find(({ kind, name }) => kind === "group" && name === everybody);
  return <NoChargeForm place={place} saved={saved} limits={limits} {...props} />;
}

interface FormProps extends Props {
  readonly place: LocaleView;
  readonly saved: EstablishmentView;
  /** Everybody's quota. */
  readonly limits: QuotaView | undefined;
}

async function saveLimit(pages: number, limits: QuotaView | undefined): Promise<void> {
  const params = { kind: "group", name: everybody } as const;
  const change = pages > 0 ? ({ pages, span: "month" } as const) : { span: limits?.span ?? "month" };
  const body = { ...keptFieldsOf(limits), ...change, now: true };
  if (pages > 0 || (body.color ?? body.amount) !== undefined)
    await callApi("PUT /api/v1/quotas/{kind}/{name}", { params, body });
  else await callApi("DELETE /api/v1/quotas/{kind}/{name}", { params });
}

function NoChargeForm({ place, saved, limits, school, choice, back, next, children }: FormProps) {
  const { say, language, charges } = useWords();
  const locale = useFields(toLocaleValues(place, saved));
  const limit = limits?.pages ?? 0;
  const quota = useFields({ pages: limit });
  const { pages } = quota.values;
  const [staffPrinters, setStaffPrinters] = useState(school.staffPrinters);
  const holdsMoney = useApi("GET /api/v1/unused-services").data?.holdsMoney;
  const save = useAction(async () => {
    if (charges) await saveChargesNothing(true);
    if (pages !== limit) await saveLimit(pages, limits);
    if (`${staffPrinters}` !== `${school.staffPrinters}`)
      for (const group of school.pupils.groups) await saveStaffPrinters(school, group, staffPrinters);
    await saveLocale(place, saved, locale.values);
  }, next);
  return (
    <WizardStep
      title={say("first-run.prices")}
      hint={say("place.charges.later")}
      back={back}
      actions={
        <Button loading={save.isPending} onClick={() => save.mutate()}>
          {say("first-run.next")}
        </Button>
      }
    >
      <Stack gap="lg">
        {children}
        {holdsMoney && <Hint>{say("place.charges.kept")}</Hint>}
        <div className={stepClasses.columns}>
          <Stack gap="lg">
            <Section
              isBare
              title={say("place.proposed")}
              beside={saved.region && nameRegion(language, saved.region)}
            >
              <RegionLines form={locale} place={place} />
            </Section>
            <Section isBare title={say("place.optional")}>
              <ul className={classes.presets}>
                <PresetLine Icon={IconListCheck} title={say("place.limit")}>
                  <LimitSentence {...quota.bind("pages")} />
                </PresetLine>
                {school.pupils.groups.length > 0 && (
                  <PresetLine Icon={IconUsers} title={say("first-run.group.pupils")}>
                    <PrintersSentence value={staffPrinters} change={setStaffPrinters} />
                  </PresetLine>
                )}
              </ul>
            </Section>
            <ProblemNotice error={save.error} />
          </Stack>
          <Preview choice={choice} />
        </div>
      </Stack>
    </WizardStep>
  );
}

function LimitSentence({ value: pages, change }: Bound<number>) {
  const { say } = useWords();
  const limit = (
    <WordFields
      label={pages > 0 ? say("place.limit.pages", { n: pages }) : say("place.limit.none")}
      title={say("place.limit")}
    >
      <NumberInput
        label={say("place.limit.field")}
        allowDecimal={false}
        allowNegative={false}
        hideControls
        value={pages || ""}
        onChange={(typed) => change(Number(typed))}
      />
    </WordFields>
  );
  return <Sentence text="place.limit.line" words={{ limit }} />;
}

function RegionLines({ form, place }: { readonly form: Fields<LocaleValues>; readonly place: LocaleView }) {
  const { say, language } = useWords();
  const currencies = useCurrencies(language);
  const { currency: code } = form.values;
  const name =
    new Intl.NumberFormat(localeOf(language), { style: "currency", currency: code, currencyDisplay: "name" })
      .formatToParts(2)
      .find(({ type }) => type === "currency")?.value ?? code;
  const usual = (
    <WordChoice among={officePapers} name={(each) => say(`place.paper.${each}`)} {...form.bind("paper")} />
  );
  const currency = place.currencyFixed ? (
    name
  ) : (
    <WordFields label={name} title={say("first-run.currency")}>
      <Select
        aria-label={say("first-run.currency")}
        description={say("first-run.currency.free")}
        data={currencies}
        searchable
        comboboxProps={{ withinPortal: false }}
        value={code}
        onChange={(chosen) => form.setFieldValue("currency", chosen ?? code)}
      />
    </WordFields>
  );
  return (
    <ul className={classes.presets}>
      <PresetLine Icon={IconFileText} title={say("place.paper")}>
        <Sentence text="place.paper.line" words={{ usual }} />
      </PresetLine>
      <PresetLine Icon={IconCoins} title={say("first-run.currency")}>
        <Sentence text="place.currency.line" words={{ currency }} />
      </PresetLine>
    </ul>
  );
}

function Preview({ choice: { kind } }: Pick<StepProps, "choice">) {
  const { say } = useWords();
  return (
    <div className={classes.preview}>
      <Section isBare title={say("establishment.preview")} beside={say("place.preview.no-money")}>
        <Stack gap={8}>
          <MenuPreview kind={kind} vocabulary={kind} charges={false} />
          <Hint>{say("place.preview.staff")}</Hint>
          <div className={classes.document}>
            <IconFileText size={32} stroke={1} aria-hidden />
            <div>
              <b>{say("place.preview.document")}</b>
              <Hint>{`${say("screen.pages", { n: 3 })} · ${say("screen.mono")}`}</Hint>
            </div>
            <Button component="span" variant="default" size="xs" ml="auto">
              {say("place.preview.print")}
            </Button>
          </div>
        </Stack>
      </Section>
    </div>
  );
}
