// The home page of a director or a department's head: will the budgets last, and what has a period cost?

import { Stack } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { Pending } from "#shared/layout/states.tsx";
import { PeriodPicker, usePeriodChoice, usePeriodPresets } from "#shared/period-picker.tsx";
import { SectionLink } from "../parts/frame/section.tsx";
import { Verdict } from "../parts/marks.tsx";
import { reportUrl } from "../reports/report-address.ts";
import { Trend } from "../reports/trend.tsx";
import { BudgetTable, useBudgets } from "../who-may-what/budgets-page.tsx";
import { useCosts } from "./queries.ts";

const tones = { empty: "needs", "runs-out": "waiting", lasts: "ready", open: "ready" } as const;

export function BudgetVerdict() {
  const { say, money } = useWords();
  const { data, error } = useBudgets();
  if (!data) return <Pending error={error} height={32} />;
  const { budgets, within } = data;
  if (within?.length === 0)
    return (
      <Verdict tone="unknown" answer={say("home.no-department")}>
        {say("home.no-department.hint")}
      </Verdict>
    );
  if (budgets.length === 0) return <Verdict tone="unknown" answer={say("budget.none")} />;
  const byProspect = Map.groupBy(budgets, ({ outlook }) => outlook?.prospect);
  const trouble = (["empty", "runs-out"] as const).find((prospect) => byProspect.has(prospect));
  const verdict = trouble ?? (byProspect.get("lasts")?.length === budgets.length ? "lasts" : "open");
  const meant = byProspect.get(trouble) ?? budgets;
  return (
    <Verdict
      tone={tones[verdict]}
      answer={say(`home.budgets.${verdict}`, { n: meant.length, name: meant[0]?.title ?? "" })}
    >
      {say("home.budgets.left", { amount: money(budgets.reduce((sum, { balance }) => sum + balance, 0)) })}
    </Verdict>
  );
}

export function HeadHome() {
  const { say } = useWords();
  const { budgets, within } = useBudgets().data ?? {};
  const { days, picker } = usePeriodChoice();
  const { data, error } = useCosts(days);
  const { chosen } = usePeriodPresets(data, picker.preferred);
  if (!budgets || within?.length === 0) return null;
  return (
    <>
      {data?.trend ? (
        <Stack gap="xs">
          <div>
            <PeriodPicker period={data} {...picker} />
          </div>
          <Trend trend={data.trend} measure="cost" isSchoolYear={chosen === "school-year"} />
        </Stack>
      ) : (
        <Pending error={error} height={240} />
      )}
      {budgets.length > 0 && <BudgetTable budgets={budgets} isBrief />}
      <SectionLink href={reportUrl("costs", days)}>
        {[say("home.month.report"), ...(within ?? [])].join(" · ")}
      </SectionLink>
    </>
  );
}
