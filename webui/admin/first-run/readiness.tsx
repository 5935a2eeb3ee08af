// Lists who can print and who cannot yet, with the remedy beside each line.
import { Button } from "@mantine/core";
import { IconBan, IconCircleCheck, IconClock, IconId } from "@tabler/icons-react";
import { type ComponentProps, type ReactNode, useState } from "react";
import type { ReadinessView } from "#features/first-run/routes/first-run.ts";
import type { PayerView } from "#features/who-may-what/routes/payers.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { LinkButton } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { audiences } from "#words/choices.ts";
import { stepUrl } from "../parts/first-steps.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Glyph } from "../parts/marks.tsx";
import { SlipsButton } from "../parts/slips-form.tsx";
import { GiftForm } from "../people/gift-form.tsx";
import type { School } from "./school.ts";
import classes from "./step.module.css";

type Line = ReadinessView["lines"][number];

export const countPeople = (lines: readonly Line[]): number =>
  lines.reduce((sum, { people }) => sum + people, 0);

interface Props {
  readonly readiness: ReadinessView;
  readonly school: School;
}

export function Readiness({ readiness: { lines, withoutPassword, withoutSignIn }, school }: Props) {
  const { say, money } = useWords();
  const sorted = lines.toSorted((a, b) => audiences.indexOf(a.audience) - audiences.indexOf(b.audience));
  const ready = sorted.filter(({ obstacle }) => !obstacle);
  const blocked = sorted.filter(({ obstacle }) => obstacle);
  const keyOf = ({ audience, pays, obstacle, lacksDepartment }: Line) =>
    [audience, pays, obstacle, lacksDepartment].join();
  const describePayer = ({ audience, pays }: Line): string => {
    const [gift] = audience === "pupils" && pays === "credit" ? school.gifts : [];
    if (!gift || !school.price?.mono) return say(`first-run.can.${pays}`);
    return say("first-run.can.gift", {
      amount: money(gift.amount),
      n: Math.floor(gift.amount / school.price.mono),
    });
  };
  return (
    <>
      {ready.length > 0 && (
        <Section isBare title={say("first-run.can")}>
          <ul className={classes.rows}>
            {ready.map((line) => (
              <StateLine
                key={keyOf(line)}
                Icon={IconCircleCheck}
                tone="ready"
                title={say(`first-run.count.${line.audience}`, { n: line.people })}
                hint={describePayer(line)}
              />
            ))}
          </ul>
        </Section>
      )}
      {blocked.length + withoutPassword.length + withoutSignIn > 0 && (
        <Section isBare title={say("first-run.cannot")}>
          <ul className={classes.rows}>
            {blocked.map((line) => (
              <BlockedLine key={keyOf(line)} line={line} school={school} />
            ))}
            {withoutPassword.length > 0 && (
              <StateLine
                Icon={IconId}
                title={say("first-run.cannot.password", { n: withoutPassword.length })}
                hint={say("first-run.cannot.password.hint")}
              >
                <SlipsButton label={say("first-run.mend.slips")} logins={withoutPassword} />
              </StateLine>
            )}
            {withoutSignIn > 0 && (
              <StateLine
                Icon={IconBan}
                tone="needs"
                title={say("first-run.cannot.sign-in", { n: withoutSignIn })}
                hint={say("first-run.cannot.sign-in.hint")}
              >
                <Button variant="default" component="a" target="_blank" href="/admin/sign-in">
                  {say("admin.fix.sign-in")}
                </Button>
              </StateLine>
            )}
          </ul>
        </Section>
      )}
    </>
  );
}

interface StateLineProps extends ComponentProps<typeof Glyph> {
  readonly title: string;
  readonly hint: string;
  readonly children?: ReactNode;
}

function StateLine({ title, hint, children, ...glyph }: StateLineProps) {
  return (
    <li>
      <Glyph {...glyph} />
      <div>
        <b>{title}</b>
        <Hint>{hint}</Hint>
      </div>
      {children}
    </li>
  );
}

function BlockedLine({ line, school }: { readonly line: Line; readonly school: School }) {
  const { say } = useWords();
  const { audience, obstacle = "right", lacksDepartment, people, users } = line;
  const payer = { pupils: school.pupilPayer, staff: school.staffPayer, others: undefined }[audience];
  // Whoever should print on a budget and has none is left with their credit.
  const lacksBudget = obstacle === "credit" && payer === "department";
  const cause = lacksBudget ? (lacksDepartment ? "no-department" : "no-budget") : obstacle;
  const count = { n: users.length };
  return (
    <StateLine
      Icon={cause === "credit" ? IconClock : IconBan}
      tone={cause === "credit" ? "held" : "needs"}
      title={say(`first-run.count.${audience}`, { n: people })}
      hint={say(`first-run.cannot.${cause}`)}
    >
      {cause === "no-department" ? (
        <AsideButton label={say("first-run.mend.budget")}>
          {(close) => <BudgetChoice users={users} done={close} />}
        </AsideButton>
      ) : cause === "credit" && audience === "others" ? (
        <AsideButton label={say("first-run.mend.gift")} title={say("first-run.mend.gift.to", count)}>
          {(close) => <GiftForm to={{ users: users.map(({ id }) => id) }} done={close} />}
        </AsideButton>
      ) : cause === "credit" || cause === "no-budget" ? (
        <LinkButton href={stepUrl("prices")}>
          {say(cause === "credit" ? "first-run.mend.gift" : "first-run.mend.budgets")}
        </LinkButton>
      ) : (
        <Button
          variant="default"
          component="a"
          target="_blank"
          href={cause === "budget" ? "/admin/budgets" : "/admin/who-may-what"}
        >
          {say("first-run.mend.elsewhere")}
        </Button>
      )}
    </StateLine>
  );
}

function BudgetChoice({ users, done }: { readonly users: Line["users"]; readonly done: () => void }) {
  const { say } = useWords();
  const { data: budgets = [], error } = useApi("GET /api/v1/budgets", { select: (answer) => answer.budgets });
  const [pays, setPays] = useState<PayerView["pays"] | "">("");
  const save = useAction(async () => {
    for (const { login } of users)
      if (pays)
        await callApi("PUT /api/v1/payers/{kind}/{name}", {
          params: { kind: "user", name: login },
          body: { pays },
        });
  }, done);
  return (
    <Form record={users.map(({ login }) => login)} action={save} isReady={pays !== ""}>
      <NativeSelectField<typeof pays>
        label={say("first-run.mend.budget.for", { n: users.length })}
        description={users.map(({ login }) => login).join(", ")}
        data={[
          { value: "", label: "" },
          ...budgets.map(({ purse, title }) => ({ value: purse, label: title })),
          { value: "establishment", label: say("first-run.can.establishment") },
        ]}
        aria-required
        value={pays}
        change={setPays}
      />
      <ProblemNotice error={error} />
      <FormFoot label={say("page.save")} />
    </Form>
  );
}
