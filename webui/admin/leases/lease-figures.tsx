// A lease's running account, its included pages, and the true cost of a page beside its price.
import { Text } from "@mantine/core";
import type { LeaseView } from "#features/leases/routes.ts";
import {
  describeAccount,
  describeCost,
  describeForecast,
  tabulateAccount,
} from "#features/leases/words/lease-sentences.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Bar } from "#shared/layout/bar.tsx";
import { Hint, StatusBadge } from "#shared/layout/states.tsx";
import { FigureTable } from "../parts/lists/figure-table.tsx";
import classes from "./leases.module.css";

interface Props {
  readonly lease: LeaseView;
}

const stageTones = {
  running: "ready",
  "notice-due": "waiting",
  ending: "waiting",
  ended: "unknown",
} as const;

export function StageBadge({ lease: { stage }, isPill = false }: Props & { readonly isPill?: boolean }) {
  const { say } = useWords();
  return (
    <StatusBadge tone={stageTones[stage]} isPill={isPill}>
      {say(`lease.stage.${stage}`)}
    </StatusBadge>
  );
}

export function RunningAccount({
  account,
  overbilled,
}: {
  readonly account: NonNullable<LeaseView["account"]>;
  readonly overbilled: LeaseView["overbilled"];
}) {
  const { language, currency } = useWords();
  const [head = [], ...rows] = tabulateAccount(language, currency, account);
  const [claim, ...missing] = describeAccount(language, currency, account, overbilled);
  return (
    <>
      <Text fw={600}>{claim}</Text>
      <FigureTable head={head} rows={rows} className={classes.account} />
      {missing.length > 0 && <Hint>{missing.join(" ")}</Hint>}
    </>
  );
}

export const LeaseFigures = ({ lease }: Props) => (
  <>
    <IncludedPages lease={lease} />
    <PageCosts lease={lease} />
  </>
);

export function IncludedPages({ lease: { use, kinds, terms } }: Props) {
  const { say, count, language, currency, calendarDay } = useWords();
  if (!use) return null;
  const { used, forecast } = use;
  const head = [
    say("lease.use", { day: calendarDay(use.since) }),
    say("lease.use.used"),
    say("lease.use.included"),
    say("lease.use.forecast"),
  ];
  const rows = kinds.map((kind) => {
    const included = terms[`${kind}Included`];
    const isRunningOut = included > 0 && (forecast ?? used)[kind] > included;
    const expected = forecast ? count(forecast[kind]) : "–";
    return [
      say(`lease.kind.${kind}`),
      <div key={kind} className={included > 0 ? classes.used : undefined}>
        {included > 0 && <Bar value={used[kind]} of={included} isRunningOut={isRunningOut} />}
        {count(used[kind])}
      </div>,
      included > 0 ? count(included) : "–",
      isRunningOut ? (
        <StatusBadge key="forecast" tone="waiting">
          {expected}
        </StatusBadge>
      ) : (
        expected
      ),
    ];
  });
  return (
    <>
      <FigureTable head={head} rows={rows} />
      {forecast && <Hint>{describeForecast(language, currency, forecast.extra, use.to)}</Hint>}
    </>
  );
}

function PageCosts({ lease: { cost, kinds, prices } }: Props) {
  const { say, money, language, currency } = useWords();
  const perPage = cost?.perPage;
  const overYear = cost?.year?.perPage;
  return (
    <>
      {perPage && (
        <FigureTable
          head={[
            say("lease.cost.page"),
            say("lease.cost"),
            overYear && say("lease.cost.year"),
            say("lease.charge"),
          ]}
          rows={kinds.map((kind) => [
            say(`lease.kind.${kind}`),
            money(perPage[kind]),
            overYear && money(overYear[kind]),
            prices ? money(prices[kind]) : "–",
          ])}
        />
      )}
      <Hint>{describeCost(language, currency, cost).join(" ")}</Hint>
    </>
  );
}
