// The panel "What this changes" for a list of people, with the remedy of keeping people in a group.
import { Button } from "@mantine/core";
import { IconArrowRight, IconEqual, IconPlus } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { HarmView } from "#http/schemas/consequences.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ConsequenceLine, Consequences, TakenRemedy } from "../parts/review/consequences.tsx";
import type { ReadingProps } from "./list-reading.tsx";
import { joinNames } from "./listed-people.tsx";

export function ListConsequences({
  preview,
  query,
  change,
  children,
}: ReadingProps & { readonly children?: ReactNode }) {
  const { say } = useWords();
  const {
    consequences,
    groupTitles = {},
    keptGroups = [],
    newUnits = [],
    formerNames = [],
    absent,
    changed,
    credited = 0,
    unchanged,
  } = preview;
  if (!consequences) return children;
  const kept = keptGroups.map(({ name }) => name);
  const keep = (groups: readonly string[]): void => change({ ...query, keep: groups.join("|") });
  const remedyOf = ({ leftGroups }: HarmView): ReactNode => {
    // The widest group comes last, and is the likeliest to give rights and free pages.
    const name = leftGroups.findLast((each) => !kept.includes(each));
    return (
      name !== undefined && (
        <Button onClick={() => keep([...kept, name])}>
          {say("import.keep", { group: groupTitles[name] ?? name })}
        </Button>
      )
    );
  };
  const remedies = keptGroups.map(({ name, title: group, staying, joining }) => (
    <TakenRemedy
      key={name}
      sentence={say(staying > 0 ? "import.keep.staying" : "import.keep.joining", {
        n: staying || joining,
        group,
      })}
      summary={staying > 0 && joining > 0 ? say("import.keep.joining", { n: joining, group }) : undefined}
      label={say(staying > 0 ? "import.keep.change" : "import.keep.change.joining")}
      giveUp={() => keep(kept.filter((each) => each !== name))}
    />
  ));
  // A first PIN or an amount changes no record that the panel compares.
  if (consequences.lines.length === 0 && changed + credited > 0)
    return (
      <>
        {changed > 0 && (
          <ConsequenceLine Icon={IconArrowRight} sentence={say("import.changed", { n: changed })} />
        )}
        {children}
      </>
    );
  return (
    <Consequences
      view={consequences}
      remedyOf={remedyOf}
      above={remedies}
      stays={unchanged > 0 && credited === 0 ? say("import.unchanged", { n: unchanged }) : undefined}
    >
      {[...Map.groupBy(newUnits, ({ kind }) => kind)].map(([kind, units]) => (
        <ConsequenceLine
          key={kind}
          Icon={IconPlus}
          sentence={say(`import.new.${kind}`, { n: units.length })}
          summary={units.map(({ name }) => name).join(", ")}
        />
      ))}
      {formerNames.map((names) => (
        <ConsequenceLine key={names.name} Icon={IconArrowRight} sentence={say("import.former-name", names)} />
      ))}
      {absent && (
        <ConsequenceLine Icon={IconEqual} sentence={say("import.absent", { n: absent.n })}>
          <p>{joinNames(absent)}</p>
        </ConsequenceLine>
      )}
      {children}
    </Consequences>
  );
}
