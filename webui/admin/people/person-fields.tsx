// Fields of a user, for adding and changing: grouped, and locked where a directory gives them.
import { SimpleGrid, TagsInput, Textarea, TextInput } from "@mantine/core";
import { useWords } from "../../shared/words.tsx";
import { UnitInput, UnitsInput } from "../parts/unit-input.tsx";

export interface Person {
  readonly name: string;
  readonly email: string;
  readonly department: string;
  readonly site: string;
  readonly groups: readonly string[];
  readonly activities: readonly string[];
  /** Further logins. */
  readonly logins: readonly string[];
  readonly homeFolder: string;
  readonly comment: string;
}

export const nobody: Person = {
  name: "",
  email: "",
  department: "",
  site: "",
  homeFolder: "",
  comment: "",
  groups: [],
  activities: [],
  logins: [],
};

/** Field → name of the directory or list that gives it. */
export type LockedFields = Readonly<Partial<Record<string, string>>>;

interface Props {
  readonly person: Person;
  readonly change: (person: Person) => void;
  readonly disabled?: boolean;
  readonly locked?: LockedFields;
  /** Shows the fields that few people have, too. */
  readonly all?: boolean;
}

type TextField = "name" | "email" | "homeFolder";

/** Fields of a user's profile; those in `locked` are disabled and name their source. */
export function PersonFields({ person, change, disabled = false, locked = {}, all = false }: Props) {
  const { say } = useWords();
  const put = (part: Partial<Person>): void => change({ ...person, ...part });
  const state = (key: keyof Person) => stateOf(say, locked, key, disabled);
  const text = (key: TextField) => (
    <TextInput
      label={say(`admin.account.${key}`)}
      value={person[key]}
      onChange={(event) => put({ [key]: event.currentTarget.value })}
      maxLength={key === "email" ? 254 : key === "name" ? 200 : 400}
      autoComplete="off"
      {...state(key)}
    />
  );
  return (
    <>
      <SimpleGrid cols={{ base: 1, xs: 2 }} verticalSpacing="sm">
        {text("name")}
        {text("email")}
        <UnitInput
          kind="department"
          value={person.department}
          change={(department) => put({ department })}
          {...state("department")}
        />
        {all && (
          <UnitInput kind="site" value={person.site} change={(site) => put({ site })} {...state("site")} />
        )}
      </SimpleGrid>
      <UnitsInput
        kind="group"
        words={person.groups}
        change={(groups) => put({ groups })}
        {...state("groups")}
      />
      {all && (
        <>
          <UnitsInput
            kind="activity"
            words={person.activities}
            change={(activities) => put({ activities })}
            {...state("activities")}
          />
          <TagsInput
            label={say("admin.account.logins")}
            description={say("admin.account.logins.hint")}
            value={[...person.logins]}
            onChange={(logins) => put({ logins })}
            maxTags={10}
            maxLength={64}
            splitChars={[",", ";", " "]}
            acceptValueOnBlur
            clearable
            clearButtonProps={{ "aria-label": say("admin.clear") }}
          />
          {text("homeFolder")}
          <Textarea
            label={say("admin.account.comment")}
            value={person.comment}
            onChange={(event) => put({ comment: event.currentTarget.value })}
            maxLength={1000}
            autosize
            minRows={1}
            {...state("comment")}
          />
        </>
      )}
    </>
  );
}

interface FieldState {
  readonly disabled: boolean;
  readonly description?: string;
}

/** Returns the properties of a field: disabled, with the name of its source, where a directory gives its value. */
export function stateOf(
  say: ReturnType<typeof useWords>["say"],
  locked: LockedFields,
  key: string,
  disabled = false,
): FieldState {
  const source = locked[key];
  return source === undefined
    ? { disabled }
    : { disabled: true, description: say("admin.account.synced", { source }) };
}
