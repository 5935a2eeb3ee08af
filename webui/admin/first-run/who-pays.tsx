// Setup wizard step that says who pays for pupils and for staff, and what a page costs.
import {
  Button,
  Checkbox,
  NativeSelect,
  NumberInput,
  SimpleGrid,
  Skeleton,
  Stack,
  Text,
} from "@mantine/core";
import { type UseFormReturnType, useForm } from "@mantine/form";
import { useQuery } from "@tanstack/react-query";
import { useAction } from "../../shared/actions.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { quotaSpans } from "../who-may-what/quotas.tsx";
import {
  listWithoutBudget,
  openBudgets,
  type PayingPlan,
  type School,
  saveNoColorClasses,
  savePayingPlan,
  schoolQuery,
} from "./school.ts";
import { BudgetInput, defaultBudget, NoColorClasses } from "./school-fields.tsx";
import { Choices, WizardStep } from "./step.tsx";
import { Section } from "../parts/section.tsx";
import type { StepProps } from "./step-props.ts";
import { findYoungestClasses } from "./youngest-classes.ts";

const formId = "who-pays";
const maxPages = 100_000;
/** Typical school prices, in ten-thousandths of the currency unit. */
const defaultPrice = { mono: 500, color: 2000 };
const pupilWays = ["offered", "prepaid", "mixed"] as const;
const staffWays = ["department", "establishment", "credit"] as const;

/** The form's values. An amount is NaN if the typed text is not a valid amount. */
interface Values extends PayingPlan {
  readonly noColorClasses: string[];
  readonly budget: number;
}

function toValues({ price, quota, staffPayer, forbidsColor, pupils, noColor }: School): Values {
  const offer = quota?.offered ? quota : undefined;
  return {
    pupils: offer ? (offer.beyond === "credit" ? "mixed" : "offered") : price ? "prepaid" : "offered",
    pages: offer?.pages ?? 100,
    color: offer?.color ?? 20,
    span: offer?.span ?? "month",
    forbidsColor,
    noColorClasses:
      noColor.departments.length > 0 ? noColor.departments : findYoungestClasses(pupils.departments),
    staff: staffWays.find((way) => way === staffPayer) ?? (price ? "credit" : "department"),
    budget: defaultBudget,
    monoPrice: price?.mono ?? defaultPrice.mono,
    colorPrice: price?.color ?? defaultPrice.color,
  };
}

const isWholeIn = (value: number, least: number, most: number): boolean =>
  Number.isInteger(value) && value >= least && value <= most;

export function WhoPaysStep(props: StepProps) {
  const { data: school, error } = useQuery(schoolQuery);
  if (school) return <WhoPaysForm school={school} {...props} />;
  return error ? <ProblemNotice error={error} /> : <Skeleton h={320} />;
}

function WhoPaysForm({ school, next, back }: StepProps & { readonly school: School }) {
  const { say } = useWords();
  const lacking = listWithoutBudget(school, school.staff.departments);
  const checkPrice = (price: number) => (price >= 0 ? null : say("first-run.amount.wrong"));
  const form = useForm<Values>({
    initialValues: toValues(school),
    validate: {
      pages: (pages, { pupils }) =>
        pupils === "prepaid" || isWholeIn(pages, 1, maxPages) ? null : say("first-run.pages.wrong"),
      color: (color, { pupils, pages }) =>
        pupils === "prepaid" || isWholeIn(color, 0, pages) ? null : say("first-run.color.wrong"),
      budget: (budget, { staff }) =>
        staff !== "department" || lacking.length === 0 || budget > 0 ? null : say("first-run.budget.wrong"),
      monoPrice: checkPrice,
      colorPrice: checkPrice,
    },
  });
  form.watch("pages", () => form.clearFieldError("color"));
  const { mutate, error, isPending } = useAction(async (values: Values) => {
    await savePayingPlan(school, values);
    if (values.forbidsColor)
      await saveNoColorClasses(school, school.pupils.departments, values.noColorClasses);
    if (values.staff === "department") await openBudgets(lacking, values.budget);
  }, next);
  const { staff, budget } = form.values;
  return (
    <WizardStep
      title={say("first-run.prices")}
      hint={say("first-run.prices.hint")}
      back={back}
      skip={next}
      actions={
        <Button type="submit" form={formId} loading={isPending}>
          {say("first-run.next")}
        </Button>
      }
    >
      <form id={formId} onSubmit={form.onSubmit((values) => mutate(values))}>
        <Stack gap="lg" maw={820}>
          <PupilFields form={form} classes={school.pupils.departments} />
          <Stack gap="xs">
            <Choices
              label={say("first-run.staff")}
              choices={staffWays.map((value) => ({
                value,
                label: say(`first-run.way.${value}`),
                hint: say(`first-run.way.${value}.hint`),
              }))}
              value={staff}
              change={(way) => form.setFieldValue("staff", way)}
            />
            {staff === "department" && lacking.length > 0 && (
              <BudgetInput
                departments={lacking}
                amount={budget || undefined}
                error={form.errors["budget"]}
                change={(amount = Number.NaN) => form.setFieldValue("budget", amount)}
              />
            )}
            {staff === "department" && school.staff.departments.length === 0 && (
              <Text size="sm" c="dimmed">
                {say("first-run.budget.later")}
              </Text>
            )}
          </Stack>
          <Section isBare title={say("first-run.prices.page")}>
            <SimpleGrid cols={{ base: 2, sm: 3 }} spacing="xs" style={{ alignItems: "end" }}>
              {(["mono", "color"] as const).map((kind) => (
                <MoneyInput
                  key={kind}
                  label={say(`admin.price.${kind}`)}
                  first={(school.price ?? defaultPrice)[kind]}
                  onAmount={(amount = Number.NaN) => form.setFieldValue(`${kind}Price`, amount)}
                  error={form.errors[`${kind}Price`]}
                />
              ))}
              <Text size="sm" c="dimmed">
                {say("first-run.prices.page.hint")}
              </Text>
            </SimpleGrid>
          </Section>
          <ProblemNotice error={error} />
        </Stack>
      </form>
    </WizardStep>
  );
}

function PupilFields({
  form,
  classes,
}: {
  readonly form: UseFormReturnType<Values>;
  readonly classes: readonly string[];
}) {
  const { say } = useWords();
  const { pupils, forbidsColor, noColorClasses } = form.values;
  return (
    <Stack gap="xs">
      <Choices
        label={say("first-run.pupils")}
        choices={pupilWays.map((value) => ({
          value,
          label: say(`first-run.way.${value}`),
          hint: say(`first-run.way.${value}.hint`),
        }))}
        value={pupils}
        change={(way) => form.setFieldValue("pupils", way)}
      />
      {pupils !== "prepaid" && (
        <SimpleGrid cols={{ base: 1, xs: 3 }} spacing="xs">
          {(["pages", "color"] as const).map((field) => (
            <NumberInput
              key={field}
              label={say(`first-run.${field}`)}
              allowDecimal={false}
              allowNegative={false}
              hideControls
              {...form.getInputProps(field)}
            />
          ))}
          <NativeSelect
            label={say("first-run.span")}
            data={quotaSpans.map((value) => ({ value, label: say(`budget.each.${value}`) }))}
            {...form.getInputProps("span")}
          />
        </SimpleGrid>
      )}
      <Checkbox
        mt={4}
        label={say("first-run.no-color")}
        description={forbidsColor && classes.length === 0 ? say("first-run.no-color.later") : undefined}
        {...form.getInputProps("forbidsColor", { type: "checkbox" })}
      />
      {forbidsColor && classes.length > 0 && (
        <NoColorClasses
          classes={classes}
          chosen={noColorClasses}
          change={(chosen) => form.setFieldValue("noColorClasses", chosen)}
        />
      )}
    </Stack>
  );
}
