// Setup wizard step that says who pays for the public and for staff, and what a page costs.
import { Button, NumberInput, SimpleGrid, Skeleton, Stack } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useAction } from "../../shared/actions.ts";
import { CheckboxField, NativeSelectField } from "../../shared/choices.tsx";
import { type Fields, useFields } from "../../shared/fields.ts";
import { Form } from "../../shared/form.tsx";
import { MoneyInput } from "../../shared/money-input.tsx";
import { Hint, ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { quotaSpans } from "../who-may-what/quota-form.tsx";
import {
  listWithoutBudget,
  offersPages,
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
import type { PlaceChoice, StepProps } from "./step-props.ts";
import { findYoungestClasses } from "./youngest-classes.ts";
import { isValidShare, proposedShare, ShareFields, type ShareValue } from "../who-may-what/share-fields.tsx";
import { placePresets } from "../../../daemon/words/place-kinds.ts";

const formId = "who-pays";
const maxPages = 100_000;
/** Typical school prices, in ten-thousandths of the currency unit. */
const defaultPrice = { mono: 500, color: 2000 };
const pupilWays = ["offered", "prepaid", "mixed", "class"] as const;
const staffWays = ["department", "establishment", "credit"] as const;

/** The form's values. An amount is NaN if the typed text is not a valid amount. */
interface Values extends PayingPlan {
  readonly noColorClasses: string[];
  readonly budget: number;
  readonly classBudget: number;
  readonly share: ShareValue;
}

function toValues(
  { price, quota, pupilPayer, staffPayer, forbidsColor, pupils, noColor }: School,
  { payers }: PlaceChoice,
): Values {
  const offer = quota?.offered ? quota : undefined;
  const ownWay = offer
    ? offer.beyond === "credit"
      ? "mixed"
      : "offered"
    : price
      ? "prepaid"
      : payers.audience;
  return {
    pupils: pupilPayer === "department" ? "class" : ownWay,
    pages: offer?.pages ?? 100,
    color: offer?.color ?? 20,
    span: offer?.span ?? "month",
    forbidsColor,
    noColorClasses:
      noColor.departments.length > 0 ? noColor.departments : findYoungestClasses(pupils.departments),
    staff: staffWays.find((way) => way === staffPayer) ?? (price ? "credit" : payers.staff),
    budget: defaultBudget,
    classBudget: defaultBudget,
    share: proposedShare,
    monoPrice: price?.mono ?? defaultPrice.mono,
    colorPrice: price?.color ?? defaultPrice.color,
  };
}

const isWholeIn = (value: number, min: number, max: number): boolean =>
  Number.isInteger(value) && value >= min && value <= max;

export function WhoPaysStep(props: StepProps) {
  const { data: school, error } = useQuery(schoolQuery);
  if (school) return <WhoPaysForm school={school} {...props} />;
  return error ? <ProblemNotice error={error} /> : <Skeleton h={320} />;
}

function WhoPaysForm({ school, choice, next, back }: StepProps & { readonly school: School }) {
  const { say } = useWords();
  const lacking = listWithoutBudget(school, school.staff.departments);
  const checkPrice = (price: number) => (price >= 0 ? null : say("first-run.amount.wrong"));
  const form = useFields<Values>(toValues(school, choice), {
    validate: {
      pages: (pages, { pupils }) =>
        !offersPages(pupils) || isWholeIn(pages, 1, maxPages) ? null : say("first-run.pages.wrong"),
      color: (color, { pupils, pages }) =>
        !offersPages(pupils) || isWholeIn(color, 0, pages) ? null : say("first-run.color.wrong"),
      budget: (budget, { staff }) =>
        staff !== "department" || lacking.length === 0 || budget > 0 ? null : say("first-run.budget.wrong"),
      classBudget: (budget, { pupils }) =>
        pupils !== "class" || budget > 0 ? null : say("first-run.budget.wrong"),
      share: (share, { pupils }) =>
        pupils !== "class" || isValidShare(share) ? null : say("budget.share.wrong"),
      monoPrice: checkPrice,
      colorPrice: checkPrice,
    },
  });
  form.watch("pages", () => form.clearFieldError("color"));
  const isEnrolled = placePresets[choice.kind].audience === "enrolled";
  const asksAudience = isEnrolled || choice.payers.audience !== "prepaid";
  const save = useAction(async (values: Values) => {
    await savePayingPlan(school, values, asksAudience);
    if (values.forbidsColor)
      await saveNoColorClasses(school, school.pupils.departments, values.noColorClasses);
    if (values.staff === "department") await openBudgets(lacking, values.budget);
    if (values.pupils === "class")
      await openBudgets(
        listWithoutBudget(school, school.pupils.departments),
        values.classBudget,
        values.share,
      );
  }, next);
  const { staff, budget } = form.values;
  return (
    <WizardStep
      title={say(isEnrolled ? "first-run.prices" : "first-run.prices.only")}
      hint={say("first-run.prices.hint")}
      back={back}
      skip={next}
      actions={
        <Button type="submit" form={formId} loading={save.isPending}>
          {say("first-run.next")}
        </Button>
      }
    >
      <Form
        action={save}
        onSubmit={form.onSubmit((values) => save.mutate(values))}
        id={formId}
        gap="lg"
        maw={820}
      >
        {!isEnrolled && <PriceFields form={form} school={school} />}
        {asksAudience && <PupilFields form={form} school={school} hasChildren={choice.kind === "school"} />}
        <Stack gap="xs">
          <Choices
            label={say("first-run.staff")}
            choices={staffWays.map((value) => ({
              value,
              label: say(`first-run.way.${value}`),
              hint: say(`first-run.way.${value}.hint`),
            }))}
            {...form.bind("staff")}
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
            <Hint>{say("first-run.budget.later")}</Hint>
          )}
        </Stack>
        {isEnrolled && <PriceFields form={form} school={school} />}
        <ProblemNotice error={save.error} />
      </Form>
    </WizardStep>
  );
}

interface PupilProps {
  readonly form: Fields<Values>;
  readonly school: School;
}

function PupilFields({ form, school, hasChildren }: PupilProps & { readonly hasChildren: boolean }) {
  const { say } = useWords();
  const classes = school.pupils.departments;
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
        {...form.bind("pupils")}
      />
      {offersPages(pupils) && (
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
          <NativeSelectField
            label={say("first-run.span")}
            data={quotaSpans.map((value) => ({ value, label: say(`budget.each.${value}`) }))}
            {...form.bind("span")}
          />
        </SimpleGrid>
      )}
      {pupils === "class" && <ClassBudgetFields form={form} school={school} />}
      {hasChildren && (
        <CheckboxField
          mt={4}
          label={say("first-run.no-color")}
          description={forbidsColor && classes.length === 0 ? say("first-run.no-color.later") : undefined}
          {...form.bind("forbidsColor")}
        />
      )}
      {forbidsColor && classes.length > 0 && (
        <NoColorClasses classes={classes} chosen={noColorClasses} change={form.set("noColorClasses")} />
      )}
    </Stack>
  );
}

function ClassBudgetFields({ form, school }: PupilProps) {
  const { say } = useWords();
  const { classBudget, share, monoPrice } = form.values;
  if (school.pupils.departments.length === 0) return <Hint>{say("first-run.class-budget.later")}</Hint>;
  const lacking = listWithoutBudget(school, school.pupils.departments);
  if (lacking.length === 0) return null;
  return (
    <>
      <BudgetInput
        isForClasses
        departments={lacking}
        amount={classBudget || undefined}
        error={form.errors["classBudget"]}
        change={(amount = Number.NaN) => form.setFieldValue("classBudget", amount)}
      />
      <ShareFields value={share} change={form.set("share")} pagePrice={monoPrice} />
    </>
  );
}

function PriceFields({ form, school }: PupilProps) {
  const { say } = useWords();
  return (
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
        <Hint>{say("first-run.prices.page.hint")}</Hint>
      </SimpleGrid>
    </Section>
  );
}
