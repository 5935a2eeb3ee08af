// The profile fields of the form that adds a user.
import { SimpleGrid, TextInput } from "@mantine/core";
import { personFields } from "../../../daemon/words/person-fields.ts";
import { useWords } from "../../shared/words.tsx";
import { UnitInput, UnitsInput } from "../parts/unit-input.tsx";

export interface Person {
  readonly name: string;
  readonly email: string;
  readonly department: string;
  readonly groups: readonly string[];
}

export const emptyPerson: Person = { name: "", email: "", department: "", groups: [] };

interface Props {
  readonly person: Person;
  readonly change: (person: Person) => void;
  readonly disabled: boolean;
}

const maxLengths = { name: 200, email: personFields.email.maxLength };

export function PersonFields({ person, change, disabled }: Props) {
  const { say } = useWords();
  return (
    <>
      <SimpleGrid cols={{ base: 1, xs: 2 }} verticalSpacing="sm">
        {(["name", "email"] as const).map((field) => (
          <TextInput
            key={field}
            label={say(`admin.account.${field}`)}
            value={person[field]}
            onChange={(event) => change({ ...person, [field]: event.currentTarget.value })}
            maxLength={maxLengths[field]}
            autoComplete="off"
            disabled={disabled}
          />
        ))}
        <UnitInput
          kind="department"
          value={person.department}
          change={(department) => change({ ...person, department })}
          disabled={disabled}
        />
      </SimpleGrid>
      <UnitsInput
        kind="group"
        words={person.groups}
        change={(groups) => change({ ...person, groups })}
        disabled={disabled}
      />
    </>
  );
}
