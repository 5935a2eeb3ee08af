// Inputs for the organisational units that a user belongs to (site, department, groups, activities). The
// administrator picks an existing unit by its title, or types a new name.

import { Autocomplete, type AutocompleteProps } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { useState } from "react";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxItemsOf, maxLengthOf } from "#shared/limits.ts";
import { defined } from "#words/defined.ts";
import { foldTyping } from "#words/index.ts";
import { useClassChoices } from "../class-groups.ts";
import type { UnitKind } from "../unit-kinds.ts";
import { useUnitNames } from "../unit-names.ts";
import { TagsField } from "./list-fields.tsx";

interface FieldState {
  readonly label?: string;
  readonly disabled?: boolean;
  readonly description?: string;
}

/** Puts the hint below the field. Above it, a hint that appears during typing would push the field down. */
const hintBelow: NonNullable<AutocompleteProps["inputWrapperOrder"]> = [
  "label",
  "input",
  "description",
  "error",
];

interface UnitInputProps extends FieldState, Bound<string> {
  readonly kind: Exclude<UnitKind, "group">;
}

/**
 * Field for one organisational unit of a user, such as their department. It suggests existing units, and says
 * so if the typed one would be new.
 */
export function UnitInput({ kind, value, change, ...state }: UnitInputProps) {
  const { say } = useWords();
  const { shownOf, wordOf, isNew, choices } = useUnitNames(kind, value);
  const name = choices.find((each) => foldTyping(each) === foldTyping(value));
  const newHint = name === undefined ? say("unit.input.new") : say("unit.input.alike", { name });
  return (
    <Autocomplete
      label={say(kind === "activity" ? "rule.activity" : `admin.account.${kind}`)}
      value={shownOf(value)}
      onChange={(displayName) => change(wordOf(displayName))}
      data={choices}
      limit={50}
      maxLength={maxLengthOf("PUT /api/v1/departments/{name}", "name")}
      autoComplete="off"
      {...(isNew(value) ? { description: newHint, inputWrapperOrder: hintBelow } : {})}
      {...state}
    />
  );
}

interface GroupInputProps
  extends Pick<
    AutocompleteProps,
    "label" | "description" | "placeholder" | "aria-label" | "aria-required" | "flex"
  > {
  readonly value: string;
  readonly change: (group: string) => void;
}

/** Field for one group. It suggests the groups, and the classes that came in as departments. */
export function GroupInput({ value, change, ...props }: GroupInputProps) {
  const { say } = useWords();
  const { shownOf, wordOf, isNew, choices } = useUnitNames("group", value);
  const classes = useClassChoices(true);
  return (
    <>
      <Autocomplete
        value={shownOf(value)}
        onChange={(label) => classes.pick(label, change) || change(wordOf(label))}
        data={[...new Set([...choices, ...classes.choices])]}
        limit={50}
        maxLength={maxLengthOf("PUT /api/v1/groups/{name}", "name")}
        autoComplete="off"
        {...(isNew(value) ? { pattern: "[^,=]+", title: say("admin.price.group.pattern") } : {})}
        {...props}
      />
      <ProblemNotice error={classes.error} />
    </>
  );
}

/** Value in a user's activities that stands for all activities. */
const everyActivity = "*";

interface UnitsInputProps extends FieldState {
  readonly kind: Exclude<UnitKind, "site">;
  readonly words: readonly string[];
  readonly change: (words: string[]) => void;
}

/**
 * Field for several organisational units of a user, such as their groups. It also offers "all activities", or the
 * classes that came in as departments.
 */
export function UnitsInput({ kind, words, change, ...state }: UnitsInputProps) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const { shownOf, wordOf, isNew, choices } = useUnitNames(kind, typed);
  const everyActivityLabel = say("unit.every-activity");
  const toUnitName = (displayName: string): string =>
    kind === "activity" && displayName === everyActivityLabel ? everyActivity : wordOf(displayName);
  const classes = useClassChoices(kind === "group");
  const [isOpen, list] = useDisclosure(false);
  const update = (labels: readonly string[]): void => {
    const others = labels.slice(0, -1).map(toUnitName);
    if (!classes.pick(labels.at(-1) ?? "", (group) => change([...others, group])))
      change(labels.map(toUnitName));
  };
  const hint = words.some((unitName) => unitName !== everyActivity && isNew(unitName))
    ? say("unit.input.new")
    : kind === "group"
      ? say("admin.account.groups.hint")
      : undefined;
  return (
    <>
      <TagsField
        label={say(kind === "group" ? "admin.account.groups" : "admin.page.activities")}
        value={words.map((unitName) => (unitName === everyActivity ? everyActivityLabel : shownOf(unitName)))}
        onChange={update}
        // The list closes after a choice, since it would cover the buttons of the form.
        dropdownOpened={isOpen}
        onDropdownOpen={list.open}
        onDropdownClose={list.close}
        onOptionSubmit={list.close}
        onClick={list.open}
        onSearchChange={setTyped}
        data={
          kind === "activity" && choices.length > 0
            ? [everyActivityLabel, ...choices]
            : [...new Set([...choices, ...classes.choices])]
        }
        limit={50}
        maxTags={
          kind === "group"
            ? maxItemsOf("PATCH /api/v1/users/{login}", "groups")
            : maxItemsOf("PATCH /api/v1/users/{login}", "activities")
        }
        maxLength={maxLengthOf("PUT /api/v1/groups/{name}", "name")}
        splitChars={[",", ";"]}
        acceptValueOnBlur
        clearable
        clearButtonProps={{ "aria-label": say("admin.clear") }}
        {...defined({ description: hint })}
        inputWrapperOrder={hintBelow}
        {...state}
      />
      <ProblemNotice error={classes.error} />
    </>
  );
}
