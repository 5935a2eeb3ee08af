// The user's usage in a period: a ring chart of prints, copies, scans and faxes with its figures, and the
// paper used.
import { Group, SegmentedControl, Skeleton, Text } from "@mantine/core";
import { IconLeaf } from "@tabler/icons-react";
import { useState } from "react";
import type { Answer } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { formatDecimal } from "#words/format.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";
import classes from "./use.module.css";

const periods = ["month", "days", "year"] as const;
const services = ["copy", "print", "scan", "fax"] as const;
type Period = (typeof periods)[number];
type Use = Answer<"GET /api/v1/me/use">;
type Services = Use["services"];

export function Usage() {
  const { say, money, optionsOf } = useWords();
  const [period, setPeriod] = useState<Period>("days");
  const { data } = useApi("GET /api/v1/me/use", { query: { period }, keepsPrevious: true });
  return (
    <CollapsibleSection title={say("portal.use.title")} open>
      <SegmentedControl
        aria-label={say("portal.use.period")}
        value={period}
        onChange={(chosen) => setPeriod(chosen as Period)}
        data={optionsOf("portal.use", periods)}
      />
      {data ? (
        <>
          <Group gap="lg">
            <RingChart of={data.services} />
            <UsageTable of={data.services} />
          </Group>
          <Text size="sm" className="figures">
            {[
              say("portal.use.color", { n: data.color }),
              say("portal.use.sheets", { n: data.sheets }),
              say("portal.use.charged", { amount: money(data.charged) }),
            ]
              .filter(Boolean)
              .join(" · ")}
          </Text>
          <PaperUse {...data.paper} sheets={data.sheets} spared={data.spared} />
        </>
      ) : (
        <Skeleton h={252} />
      )}
    </CollapsibleSection>
  );
}

/** Ring chart of the figures beside it. It adds no information, so it is hidden from screen readers. */
function RingChart({ of }: { readonly of: Services }) {
  let cumulativePercent = 0;
  return (
    <svg className={classes.ring} viewBox="0 0 42 42" aria-hidden="true">
      <circle className={classes.none} cx="21" cy="21" r="16" pathLength="100" />
      {services.map((service) => {
        const { percent } = of[service];
        const offset = -cumulativePercent;
        cumulativePercent += percent;
        return percent === 0 ? null : (
          <circle
            key={service}
            data-of={service}
            cx="21"
            cy="21"
            r="16"
            pathLength="100"
            strokeDasharray={`${percent} ${100 - percent}`}
            strokeDashoffset={offset}
            transform="rotate(-90 21 21)"
          />
        );
      })}
    </svg>
  );
}

function UsageTable({ of }: { readonly of: Services }) {
  const { say } = useWords();
  return (
    <table className={`${classes.numbers} figures`}>
      <tbody>
        {services.map((service) => (
          <tr key={service}>
            <td>
              <svg className={classes.sample} viewBox="0 0 12 12" aria-hidden="true">
                <rect data-of={service} width="12" height="12" rx="3" />
              </svg>
            </td>
            <th scope="row">{say(`portal.use.${service}`)}</th>
            <td>{say("portal.use.percent", { percent: of[service].percent })}</td>
            <td className={classes.pages}>{say("portal.pages", { n: of[service].impressions })}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

type PaperUseProps = Use["paper"] & Pick<Use, "sheets" | "spared">;

/** Anything less would read as "0.00 of a tree". */
const leastShownTrees = 0.01;

function PaperUse({ trees, sheetsPerTree, source, sheets, spared }: PaperUseProps) {
  const { say, language } = useWords();
  const used = say("portal.use.sheets", { n: sheets });
  return (
    <Group gap="sm" wrap="nowrap" align="flex-start">
      <IconLeaf aria-hidden color="var(--mantine-color-teal-text)" style={{ flexShrink: 0 }} />
      <div>
        <Text className="figures">
          {trees < leastShownTrees
            ? used
            : say("portal.paper.trees", { sheets: used, trees: formatDecimal(language, trees, 2) })}
        </Text>
        {spared > 0 && <Text className="figures">{say("portal.paper.spared", { n: spared })}</Text>}
        <Hint className="figures">{say("portal.paper.source", { n: sheetsPerTree, source })}</Hint>
      </div>
    </Group>
  );
}
