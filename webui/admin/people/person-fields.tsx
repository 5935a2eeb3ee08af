// Fields of a user, for adding and changing: grouped, and locked where a directory gives them.
import { SimpleGrid, TagsInput, Textarea, TextInput } from "@mantine/core";
import type { ChangeEvent } from "react";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useWords } from "../../shared/words.tsx";
import { UnitInput, UnitsInput } from "../parts/unit-input.tsx";
import {
  fieldsOfKind,
  freeTextFields,
  mapFields,
  personFields,
  textFields,
} from "../../../daemon/words/person-fields.ts";

const listFields = [...fieldsOfKind("units"), "logins"] as const;

/** The fields of the form, in its order. */
export const formFields = [
  "name",
  ...fieldsOfKind("email", "unit"),
  ...listFields,
  ...freeTextFields,
] as const;

export type Person = Required<Pick<UserView, (typeof formFields)[number]>>;

/** The form's values for a user: a field that they lack is empty. */
export const personOf = (user: Partial<Person>): Person => ({
  name: user.name ?? "",
  ...mapFields(textFields, (field) => user[field] ?? ""),
  ...mapFields(listFields, (field) => [...(user[field] ?? [])]),
});

export const nobody: Person = personOf({});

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

type TextField = "name" | (typeof textFields)[number];

const maxNameLength = 200;

/** Fields of a user's profile; those in `locked` are disabled and name their source. */
export function PersonFields({ person, change, disabled = false, locked = {}, all = false }: Props) {
  const { say } = useWords();
  const put = (part: Partial<Person>): void => change({ ...person, ...part });
  const state = (key: keyof Person) => stateOf(say, locked, key, disabled);
  const text = (key: TextField) => {
    const props = {
      label: say(`admin.account.${key}`),
      value: person[key],
      onChange: (event: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) =>
        put({ [key]: event.currentTarget.value }),
      maxLength: key === "name" ? maxNameLength : personFields[key].maxLength,
      ...state(key),
    };
    return key !== "name" && personFields[key].kind === "paragraph" ? (
      <Textarea key={key} autosize minRows={1} {...props} />
    ) : (
      <TextInput key={key} autoComplete="off" {...props} />
    );
  };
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
          {freeTextFields.map(text)}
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
