// Setup wizard step that says what a page costs and who pays for the public and for staff, and opens the budgets.
import { Alert, Button, Stack } from "@mantine/core";
import { IconCoins, IconFolders, IconUser, IconUsers } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useAction } from "#shared/actions.ts";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { Form } from "#shared/forms/form.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ErrorAlert, Pending, ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { isWalkIn, placePresets } from "#words/place-kinds.ts";
import { SharedAccountsImport } from "../lists/import-accounts.tsx";
import { stepUrl } from "../parts/first-steps.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { saveChargesNothing } from "../settings/charging-card.tsx";
import { everybody } from "../who-may-what/cards/overview.ts";
import { NewBudgetsTable, useNewBudgets } from "../who-may-what/new-budgets.tsx";
import { isValidShare, proposedShare, ShareFields } from "../who-may-what/share-fields.tsx";
import { type ChargingAnswer, ChargingChoice, NoChargeLink, NoChargeStep } from "./no-charge.tsx";
import {
  CashSentence,
  NoColorClasses,
  PriceSentence,
  PupilSentences,
  StaffSentence,
} from "./paying-lines.tsx";
import { addFirstTill } from "./payment.tsx";
import classes from "./place-presets.module.css";
import { PresetLine } from "./place-presets.tsx";
import {
  findPayer,
  offersPages,
  type PayingGroups,
  type PayingPlan,
  type School,
  savePayingPlan,
  schoolQuery,
  usesCredit,
} from "./school.ts";
import { WizardStep } from "./step.tsx";
import type { PlaceChoice, StepProps } from "./step-props.ts";
import { findYoungestClasses } from "./youngest-classes.ts";

const formId = "who-pays";
const maxPages = 100_000;
/** Typical school prices, in ten-thousandths of the currency unit. */
const defaultPrice = { mono: 500, color: 2000 };
/** What a class's budget is filled with for each pupil, until the administrator types another amount. */
const yearlyPerPupil = 100_000;

function toPlan(school: School, { kind, payers }: PlaceChoice): PayingPlan {
  const { price, offers, gifts, pupilPayer, staffPayer, pupils, noColor } = school;
  const [offer] = offers;
  const ownWay = offer
    ? offer.beyond === "credit"
      ? "mixed"
      : "offered"
    : pupilPayer
      ? "prepaid"
      : payers.audience;
  const classBan = school.hasClassesWithoutColor ? "classes" : "none";
  const hasProjects =
    kind === "office" && staffPayer === "establishment" && school.projects.groups.length > 0;
  const staff = hasProjects
    ? "projects"
    : (["department", "establishment", "credit"] as const).find((way) => way === staffPayer);
  return {
    pupils: pupilPayer === "department" ? "class" : ownWay,
    pages: offer?.pages ?? 100,
    color: offer?.color ?? 20,
    span: offer?.span ?? "month",
    gift: gifts[0]?.amount ?? 0,
    giftSpan: gifts[0]?.span ?? (kind === "university" ? "term" : "month"),
    colorBan: school.pupilsWithoutColor.length > 0 ? "all" : classBan,
    noColorClasses:
      noColor.departments.length > 0 ? noColor.departments : findYoungestClasses(pupils.departments),
    staffPrinters: school.staffPrinters,
    // A new place has no other way to add credit.
    takesCash: placePresets[kind].audience !== "none" && !school.price,
    // Without a group of staff, the establishment can pay for nobody.
    staff: staff ?? (findGroups(school, { kind, payers }).staff.length > 0 ? payers.staff : "department"),
    monoPrice: price?.mono ?? defaultPrice.mono,
    colorPrice: price?.color ?? defaultPrice.color,
  };
}

/** Only a place without a step for people gets groups that are still empty, and is told so. */
function findGroups({ pupils, staff }: School, { kind, payers }: PlaceChoice): PayingGroups {
  const { audience } = placePresets[kind];
  if (audience !== "walk-in")
    return { pupils: audience === "none" ? [] : pupils.groups, staff: staff.groups };
  return { pupils: payers.audience === "prepaid" ? [] : [pupils.group], staff: [staff.group] };
}

/** Leaves out the groups that keep another payer than their department, since their side's was not changed. */
const keepOnBudgets = ({ payers }: School, groups: readonly string[], isChanged: boolean): string[] =>
  groups.filter((group) => isChanged || (findPayer(payers, group) ?? "department") === "department");

/** A place that is open to all is asked in a step of its own. */
const asksForCash = (plan: PayingPlan, school: School, choice: PlaceChoice): boolean =>
  !school.hasTill && !isWalkIn(choice.kind) && usesCredit(plan, findGroups(school, choice));

const isWholeIn = (value: number, min: number, max: number): boolean =>
  Number.isInteger(value) && value >= min && value <= max;

function buildChecks(say: Words["say"]) {
  const checkPrice = (price: number) => (price >= 0 ? null : say("first-run.amount.wrong"));
  return {
    pages: (pages: number, { pupils }: PayingPlan) =>
      !offersPages(pupils) || isWholeIn(pages, 1, maxPages) ? null : say("first-run.pages.wrong"),
    color: (color: number, { pupils, pages }: PayingPlan) =>
      !offersPages(pupils) || isWholeIn(color, 0, pages) ? null : say("first-run.color.wrong"),
    monoPrice: checkPrice,
    colorPrice: checkPrice,
  };
}

export function WhoPaysStep(props: StepProps) {
  const { data: school, error } = useQuery(schoolQuery);
  const { charges } = useWords();
  const [chosen, choose] = useState<ChargingAnswer>();
  if (!school) return <Pending error={error} height={320} />;
  const isOffice = placePresets[props.choice.kind].audience === "none";
  const answer = chosen ?? (!charges || (isOffice && !school.price) ? "nothing" : "yes");
  if (answer !== "nothing")
    return <WhoPaysForm school={school} answer={answer} stopCharging={() => choose("nothing")} {...props} />;
  return (
    <NoChargeStep school={school} {...props}>
      <ChargingChoice isOffice={isOffice} value={answer} change={choose} />
    </NoChargeStep>
  );
}

interface FormProps extends StepProps {
  readonly school: School;
  readonly answer: Exclude<ChargingAnswer, "nothing">;
  readonly stopCharging: () => void;
}

function WhoPaysForm({ school, answer, stopCharging, choice, next, back }: FormProps) {
  const words = useWords();
  const { say } = words;
  const { audience } = placePresets[choice.kind];
  const [shown] = useState(() => toPlan(school, choice));
  const form = useFields<PayingPlan>(
    { ...shown, ...(answer !== "yes" && { staff: answer }) },
    { validate: buildChecks(say) },
  );
  form.watch("pages", () => form.clearFieldError("color"));
  const { pupils, staff, colorBan, monoPrice } = form.values;
  const [share, setShare] = useState(proposedShare);
  const groups = findGroups(school, choice);
  // Where there is only staff, it needs no group.
  const staffGroups = audience === "none" && groups.staff.length === 0 ? [everybody] : groups.staff;
  const ofClasses = useNewBudgets({
    groups: pupils === "class" ? keepOnBudgets(school, groups.pupils, pupils !== shown.pupils) : [],
    firstRate: yearlyPerPupil,
  });
  const ofStaff = useNewBudgets({
    groups: staff === "department" ? keepOnBudgets(school, staffGroups, staff !== shown.staff) : [],
    includes: (name) => !ofClasses.rows.some((row) => row.name === name),
  });
  const save = useAction(async (plan: PayingPlan) => {
    if (!words.charges) await saveChargesNothing(false);
    await savePayingPlan(school, shown, plan, { ...groups, staff: staffGroups });
    if (plan.takesCash && asksForCash(plan, school, choice)) await addFirstTill(say("first-run.cash.till"));
    await ofClasses.open(share);
    await ofStaff.open(null);
  }, next);
  const isReady =
    ofClasses.isReady && ofStaff.isReady && (ofClasses.rows.length === 0 || isValidShare(share));
  const mustPayFirst =
    audience === "enrolled" && groups.pupils.length > 0 && pupils === "prepaid" && form.values.gift === 0;
  const opened = ofClasses.ticked.length + ofStaff.ticked.length;
  const [mistake] = Object.values(form.errors);
  return (
    <WizardStep
      title={say(audience === "walk-in" ? "first-run.prices.only" : "first-run.prices")}
      hint={say("place.preset.hint")}
      back={back}
      skip={next}
      links={audience !== "none" && <NoChargeLink onClick={stopCharging} />}
      note={ofStaff.withoutDepartment > 0 && say("first-run.no-department", { n: ofStaff.withoutDepartment })}
      actions={
        <Button type="submit" form={formId} loading={save.isPending} disabled={!isReady}>
          {opened > 0 ? say("first-run.budgets.open", { n: opened }) : say("first-run.next")}
        </Button>
      }
    >
      <Form
        action={save}
        isReady={isReady}
        onSubmit={form.onSubmit((plan) => save.mutate(plan))}
        id={formId}
        gap="lg"
      >
        <PayingLines form={form} school={school} choice={choice} stopCharging={stopCharging} />
        {mustPayFirst && <PayFirstWarning />}
        {mistake && <ErrorAlert role="alert">{mistake}</ErrorAlert>}
        {colorBan === "classes" && <NoColorClasses form={form} classes={school.pupils.departments} />}
        {ofClasses.rows.length > 0 && (
          <Stack gap="xs">
            <NewBudgetsTable budgets={ofClasses} title={say("first-run.budgets.pupils")} />
            <ShareFields value={share} change={setShare} pagePrice={monoPrice} />
          </Stack>
        )}
        {ofStaff.rows.length > 0 && (
          <NewBudgetsTable
            budgets={ofStaff}
            title={say("budget.new.title")}
            beside={groups.staff.length > 0 && say("first-run.budgets.staff")}
          />
        )}
        <ProblemNotice error={save.error ?? ofClasses.error ?? ofStaff.error} />
      </Form>
    </WizardStep>
  );
}

function PayFirstWarning() {
  return (
    <Alert color="yellow" role="note">
      {useWords().say("first-run.pay-first")}
    </Alert>
  );
}

function ProjectsLine({ n }: { readonly n: number }) {
  const { say } = useWords();
  return (
    <PresetLine Icon={IconFolders} title={say("admin.page.activities")}>
      {n > 0 ? say("first-run.projects.some", { n }) : say("first-run.projects.none")}{" "}
      <AsideButton label={say("import.activities")} width={560} size="xs">
        {(close) => <SharedAccountsImport kind="activity" close={close} />}
      </AsideButton>
    </PresetLine>
  );
}

interface LinesProps {
  readonly form: Fields<PayingPlan>;
  readonly school: School;
  readonly choice: PlaceChoice;
  readonly stopCharging: () => void;
}

function PayingLines({ form, school, choice, stopCharging }: LinesProps) {
  const { say } = useWords();
  const { audience } = placePresets[choice.kind];
  const groups = findGroups(school, choice);
  const nobody = (
    <>
      {say("first-run.nobody")}{" "}
      <PageLink href={stepUrl("person")} inherit underline="always">
        {say("first-run.nobody.add")}
      </PageLink>
    </>
  );
  const warnIfEmpty = (side: keyof PayingGroups) =>
    audience === "walk-in" &&
    school[side].groups.length === 0 &&
    say("first-run.empty", { group: school[side].group });
  return (
    <>
      {audience === "none" && (
        <ChargingChoice
          isOffice
          value={form.values.staff}
          change={(answer) =>
            answer === "nothing" || answer === "yes" ? stopCharging() : form.setFieldValue("staff", answer)
          }
        />
      )}
      <ul className={classes.presets}>
        <PresetLine Icon={IconCoins} title={say("menu.prices")}>
          <PriceSentence form={form} />
          {asksForCash(form.values, school, choice) && <CashSentence form={form} />}
        </PresetLine>
        {(audience === "enrolled" || groups.pupils.length > 0) && (
          <PresetLine Icon={IconUsers} title={say("first-run.group.pupils")}>
            {groups.pupils.length > 0 ? (
              <PupilSentences form={form} hasClasses={choice.kind === "school"} />
            ) : (
              nobody
            )}
            {warnIfEmpty("pupils")}
          </PresetLine>
        )}
        <PresetLine Icon={IconUser} title={say("first-run.group.staff")}>
          {groups.staff.length > 0 || audience === "none" ? (
            <StaffSentence form={form} hasGroup={groups.staff.length > 0} isOffice={audience === "none"} />
          ) : (
            nobody
          )}
          {warnIfEmpty("staff")}
        </PresetLine>
        {form.values.staff === "projects" && <ProjectsLine n={school.projects.n} />}
      </ul>
    </>
  );
}
