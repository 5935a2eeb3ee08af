// Shows the people of a list before it is imported: namesakes and rows in doubt, the logins that are made, the
// cards that are left out or replaced, and the accounts that end.
import { Alert, Stack, Table, Text } from "@mantine/core";
import type { ReactNode } from "react";
import type { ImportPreview } from "#features/lists/routes/imports.ts";
import { CheckboxField, NativeSelectField } from "#shared/forms/choices.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import type { ReadingProps } from "./list-reading.tsx";

type RowToCheck = NonNullable<ImportPreview["toCheck"]>[number];

/** No login begins with these. */
const newPerson = "+";
const noAnswer = "?";
const scrolling = { mah: 260, style: { overflowY: "auto" } } as const;

const describePerson = ({ name, department }: Pick<RowToCheck, "name" | "department">): string =>
  department ? `${name}, ${department}` : name;

export const joinNames = ({ n, names }: NonNullable<ImportPreview["absent"]>): string =>
  `${names.join(", ")}${n > names.length ? " …" : "."}`;

export function ListedPeople(props: ReadingProps) {
  const { say, count } = useWords();
  const { toCheck = [], made = [], added } = props.preview;
  const ofKind = (...kinds: readonly RowToCheck["kind"][]): readonly RowToCheck[] =>
    toCheck.filter(({ kind }) => kinds.includes(kind)).toSorted((a, b) => a.row - b.row);
  const byName = ofKind("by-name");
  return (
    <>
      {(
        [
          ["doubt", ofKind("doubt", "chosen")],
          ["namesake", ofKind("namesake")],
        ] as const
      ).map(
        ([kind, rows]) =>
          rows.length > 0 && (
            <Stack key={kind} gap={4} component="section" aria-label={say(`import.check.${kind}`)}>
              <Text fw={550}>{say(`import.check.${kind}`)}</Text>
              <RowsToCheck {...props} rows={rows} hint={say(`import.check.${kind}.hint`)} />
            </Stack>
          ),
      )}
      {byName.length > 0 && (
        <details>
          <summary>{`${say("import.check.by-name")} (${count(byName.length)})`}</summary>
          <RowsToCheck {...props} rows={byName} hint={say("import.check.by-name.hint")} />
        </details>
      )}
      {made.length > 0 && (
        <details>
          <summary>{`${say("import.made")} (${count(added)})`}</summary>
          <Stack {...scrolling} mah={170} tabIndex={0} component="section" aria-label={say("import.made")}>
            <Table
              verticalSpacing={4}
              horizontalSpacing={4}
              className="wraps"
              data={{ body: made.map((person) => [describePerson(person), person.login]) }}
            />
          </Stack>
        </details>
      )}
      <AccountWarnings {...props} />
    </>
  );
}

function Warning({ title, children }: { readonly title?: string; readonly children: ReactNode }) {
  return (
    <Alert color="yellow" title={title}>
      <Text size="sm" {...scrolling} tabIndex={0}>
        {children}
      </Text>
    </Alert>
  );
}

function AccountWarnings(props: ReadingProps) {
  const { say } = useWords();
  const { renamed, keptEnds, ending, endingInAll = 0, withoutGroup } = props.preview;
  return (
    <>
      {withoutGroup && (
        <Warning title={say("import.withoutGroup", { n: withoutGroup.n })}>
          {joinNames(withoutGroup)} {say("import.withoutGroup.hint")}
        </Warning>
      )}
      {renamed && (
        <Warning title={say("import.renamed", { n: renamed.length })}>
          {renamed.map(({ login, before, after }) => `${before} → ${after} (${login})`).join(", ")}.{" "}
          {say("import.renamed.hint")}
        </Warning>
      )}
      <ListedCredentials {...props} />
      {keptEnds && <Warning>{say("import.kept-ends", { logins: keptEnds.join(", ") })}</Warning>}
      {ending && (
        <Warning title={say("import.ending", { n: endingInAll })}>
          {ending.map(({ name }) => name).join(", ")}. {say("import.ending.hint")}
        </Warning>
      )}
    </>
  );
}

function ListedCredentials({ preview: { credentials = [] }, query, change }: ReadingProps) {
  const { say } = useWords();
  const keepsOld = query.replaceCards === "false";
  const replaced = credentials.find(({ kind }) => kind === "card-replaced");
  return (
    <>
      {credentials.map(({ kind, count, people }) => (
        <Warning key={kind} title={say(`import.${kind}`, { n: count })}>
          {people.map(({ name, ends }) => (ends ? `${name} (…${ends})` : name)).join(", ")}.{" "}
          {say(`import.${kind}.hint`)}
        </Warning>
      ))}
      {(replaced || query.replaceCards) && (
        <CheckboxField
          label={say("told.keep-cards", { n: 2 })}
          value={keepsOld}
          change={(keeps) => change({ ...query, replaceCards: String(!keeps) })}
        />
      )}
    </>
  );
}

function RowsToCheck({
  rows,
  hint,
  query,
  change,
}: ReadingProps & { readonly rows: readonly RowToCheck[]; readonly hint: string }) {
  const { say } = useWords();
  const answers = new Map(query.same?.split(",").map((answer) => answer.split("=") as [string, string]));
  const answer = (row: number, value: string): void => {
    const all = new Map([...answers, [String(row), value === newPerson ? "" : value]]);
    change({ ...query, same: [...all].map((pair) => pair.join("=")).join(",") });
  };
  return (
    <Stack gap="xs" {...scrolling}>
      <Hint>{hint}</Hint>
      {rows.map(({ row, login, candidates, ...person }) => {
        const isNew = login !== undefined && !candidates.some((account) => account.login === login);
        const label = `${say("import.row", { row })} · ${describePerson(person)}`;
        const newLabel = isNew ? say("import.check.new-as", { login }) : say("import.check.new");
        if (candidates.length === 0 && isNew)
          return (
            <Text key={row} size="sm">
              {label} → <b>{login}</b>
            </Text>
          );
        const chosen = answers.get(String(row)) ?? (isNew ? "" : (login ?? noAnswer));
        return (
          <NativeSelectField
            key={row}
            label={label}
            value={chosen || newPerson}
            change={(chosen) => answer(row, chosen)}
            data={[
              ...(chosen === noAnswer
                ? [{ value: noAnswer, label: say("import.check.choose"), disabled: true }]
                : []),
              ...candidates.map((account) => ({
                value: account.login,
                label: `${describePerson(account)} (${account.login})`,
              })),
              { value: newPerson, label: newLabel },
            ]}
          />
        );
      })}
    </Stack>
  );
}
