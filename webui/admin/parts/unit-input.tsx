// Inputs for the organisational units that a user belongs to (site, department, groups, activities). The
// administrator picks an existing unit by its title, or types a new name.
import { Autocomplete, type AutocompleteProps, TagsInput } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { useClassChoices } from "./class-groups.ts";
import { type UnitKind, unitsQuery, unitTitle } from "./unit-kinds.ts";

/**
 * Converts between the names and the display titles of one kind of organisational unit, such as departments.
 * A user's profile stores the names, which may be codes from a directory.
 */
export function useUnitNames(kind: UnitKind) {
  const { data } = useQuery(unitsQuery(kind));
  const units = data?.units ?? [];
  const titleOf = (unitName: string): string => {
    const unit = units.find(({ name }) => name === unitName);
    return unit ? unitTitle(unit) : unitName;
  };
  /**
   * Returns the label for a site, group, department or activity: its title, or its unique name if another one
   * has the same title.
   */
  const shownOf = (unitName: string): string => {
    const title = titleOf(unitName);
    return units.filter((unit) => unitTitle(unit) === title).length > 1 ? unitName : title;
  };
  return {
    titleOf,
    shownOf,
    /** Converts a picked or typed label back to the name of the site, group, department or activity. */
    wordOf: (displayName: string): string =>
      units.find(({ name }) => shownOf(name) === displayName)?.name ?? displayName,
    isNew: (unitName: string): boolean =>
      data !== undefined && unitName.trim() !== "" && !units.some(({ name }) => name === unitName.trim()),
    choices: [...new Set(units.filter(({ closed }) => !closed).map(({ name }) => shownOf(name)))],
  };
}

interface FieldState {
  readonly label?: string;
  readonly disabled?: boolean;
  readonly description?: string;
}

interface UnitInputProps extends FieldState {
  readonly kind: Extract<UnitKind, "department" | "site">;
  readonly value: string;
  readonly change: (unitName: string) => void;
}

/**
 * Field for one organisational unit of a user, such as their department. It suggests existing units, and says
 * so if the typed one would be new.
 */
export function UnitInput({ kind, value, change, ...state }: UnitInputProps) {
  const { say } = useWords();
  const { shownOf, wordOf, isNew, choices } = useUnitNames(kind);
  return (
    <Autocomplete
      label={say(`admin.account.${kind}`)}
      value={shownOf(value)}
      onChange={(displayName) => change(wordOf(displayName))}
      data={choices}
      limit={50}
      maxLength={200}
      autoComplete="off"
      {...(isNew(value) ? { description: say("unit.input.new") } : {})}
      {...state}
    />
  );
}

interface GroupInputProps
  extends Pick<AutocompleteProps, "label" | "description" | "placeholder" | "aria-label" | "flex"> {
  readonly value: string;
  readonly change: (group: string) => void;
}

/** Field for one group. It suggests the groups, and the classes that came in as departments. */
export function GroupInput({ value, change, ...props }: GroupInputProps) {
  const { say } = useWords();
  const { shownOf, wordOf, isNew, choices } = useUnitNames("group");
  const classes = useClassChoices(true);
  return (
    <>
      <Autocomplete
        value={shownOf(value)}
        onChange={(label) => classes.pick(label, change) || change(wordOf(label))}
        data={[...new Set([...choices, ...classes.choices])]}
        limit={50}
        maxLength={64}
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
  readonly kind: Extract<UnitKind, "group" | "activity">;
  readonly words: readonly string[];
  readonly change: (words: string[]) => void;
}

/**
 * Field for several organisational units of a user, such as their groups. It also offers "all activities", or the
 * classes that came in as departments.
 */
export function UnitsInput({ kind, words, change, ...state }: UnitsInputProps) {
  const { say } = useWords();
  const { shownOf, wordOf, isNew, choices } = useUnitNames(kind);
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
      <TagsInput
        label={say(kind === "group" ? "admin.account.groups" : "admin.page.activities")}
        value={words.map((unitName) => (unitName === everyActivity ? everyActivityLabel : shownOf(unitName)))}
        onChange={update}
        // The list closes after a choice, since it would cover the buttons of the form.
        dropdownOpened={isOpen}
        onDropdownOpen={list.open}
        onDropdownClose={list.close}
        onOptionSubmit={list.close}
        onClick={list.open}
        data={
          kind === "activity" && choices.length > 0
            ? [everyActivityLabel, ...choices]
            : [...new Set([...choices, ...classes.choices])]
        }
        limit={50}
        maxTags={kind === "group" ? 1000 : 50}
        maxLength={64}
        splitChars={[",", ";"]}
        acceptValueOnBlur
        clearable
        clearButtonProps={{ "aria-label": say("admin.clear") }}
        {...omitUndefined({ description: hint })}
        {...state}
      />
      <ProblemNotice error={classes.error} />
    </>
  );
}
