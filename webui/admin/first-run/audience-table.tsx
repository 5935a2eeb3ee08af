// The groups of a directory, each with the choice between pupils, staff and others, and the counts that result.

import { Anchor, SegmentedControl, Text } from "@mantine/core";
import { useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { audiences } from "#words/choices.ts";
import { localeOf } from "#words/languages.ts";
import {
  type Answers,
  type Audience,
  type countAudiences,
  type DirectoryGroup,
  findAudience,
} from "./audiences.ts";
import classes from "./step.module.css";

/** In the order in which they win. */
const ranked: readonly Audience[] = ["staff", "pupils", "others"];
const maxNamedGroups = 2;

interface Props {
  readonly groups: readonly DirectoryGroup[];
  readonly titles: ReadonlyMap<string, string>;
  readonly answers: Answers;
  readonly isStaffOnly: boolean;
  readonly answer: (group: string, audience: Audience) => void;
}

export function AudienceTable({ groups, titles, answers, isStaffOnly, answer }: Props) {
  const { say, language } = useWords();
  const [isUnfolded, setUnfolded] = useState(false);
  const titleOf = (name: string): string => titles.get(name) ?? name;
  const folded = groups.filter(({ name }) => !answers.has(name));
  const offered = audiences.filter((each) => !isStaffOnly || each !== "pupils");
  if (groups.length === 0) return <Text>{say("first-run.audiences.none")}</Text>;
  return (
    <>
      <ul className={classes.rows}>
        {groups
          .filter(({ name }) => isUnfolded || answers.has(name))
          .map(({ name, people, examples, within }) => {
            const inherited = findAudience(within, answers);
            return (
              <li key={name}>
                <div>
                  <b>{titleOf(name)}</b>
                  <Hint>
                    {inherited === "others"
                      ? `${examples.join(", ")}${people > examples.length ? "…" : ""}`
                      : say("first-run.audiences.within", { groups: within.map(titleOf).join(", ") })}
                  </Hint>
                </div>
                <span className="figures">{people.toLocaleString(localeOf(language))}</span>
                <SegmentedControl
                  aria-label={titleOf(name)}
                  value={answers.get(name) ?? inherited}
                  onChange={(audience) => answer(name, audience as Audience)}
                  data={offered.map((value) => ({
                    value,
                    label: say(`first-run.group.${value}`),
                    disabled: ranked.indexOf(value) > ranked.indexOf(inherited),
                  }))}
                />
              </li>
            );
          })}
      </ul>
      {folded.length > 0 && !isUnfolded && (
        <Hint>
          {say("first-run.audiences.folded", {
            n: folded.length,
            groups: folded
              .slice(0, maxNamedGroups)
              .map(({ name }) => titleOf(name))
              .join(", "),
          })}
          {folded.length > maxNamedGroups ? "… " : ". "}
          <Anchor
            component="button"
            type="button"
            inherit
            underline="always"
            onClick={() => setUnfolded(true)}
          >
            {say("first-run.audiences.unfold")}
          </Anchor>
        </Hint>
      )}
    </>
  );
}

export function AudienceCounts({
  counts: { both, withoutGroup, ...counts },
  isStaffOnly,
}: {
  readonly counts: ReturnType<typeof countAudiences>;
  readonly isStaffOnly: boolean;
}) {
  const { say } = useWords();
  return (
    <section className={classes.panel} aria-label={say("first-run.audiences.result")}>
      <Text fw={600}>{say("first-run.audiences.result")}</Text>
      {audiences
        .filter((each) => !isStaffOnly || each !== "pupils")
        .map((audience) => (
          <div key={audience}>
            <Text fz="lg" fw={600}>
              {say(`first-run.count.${audience}`, { n: counts[audience] })}
            </Text>
            {audience === "staff" && both > 0 && <Hint>{say("first-run.count.both", { n: both })}</Hint>}
            {audience === "others" && withoutGroup > 0 && (
              <Hint>{say("first-run.count.no-group", { n: withoutGroup })}</Hint>
            )}
            {audience === "others" && counts.others > 0 && !isStaffOnly && (
              <Hint>{say("first-run.count.credit")}</Hint>
            )}
          </div>
        ))}
    </section>
  );
}
