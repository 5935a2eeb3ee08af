// Inputs for what a person belongs to: chosen from the units that exist, by the names that people read, or typed for a new one.
import { Autocomplete, TagsInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { defined } from "../../shared/defined.ts";
import { useWords } from "../../shared/words.tsx";
import { type UnitKind, unitsAsked, unitTitle } from "./unit-kinds.ts";

/** Names of the units of a kind. A directory may know them by codes, which the people's records hold. */
export function useUnitNames(kind: UnitKind) {
  const { data } = useQuery(unitsAsked(kind));
  const units = data?.units ?? [];
  const titleOf = (word: string): string => {
    const unit = units.find(({ name }) => name === word);
    return unit ? unitTitle(unit) : word;
  };
  /** Two units may have one title: each is then chosen by its word. */
  const shownOf = (word: string): string => {
    const title = titleOf(word);
    return units.filter((unit) => unitTitle(unit) === title).length > 1 ? word : title;
  };
  return {
    titleOf,
    shownOf,
    /** Word of a unit, of what was chosen or typed. */
    wordOf: (shown: string): string => units.find(({ name }) => shownOf(name) === shown)?.name ?? shown,
    isNew: (word: string): boolean =>
      data !== undefined && word.trim() !== "" && !units.some(({ name }) => name === word.trim()),
    choices: [...new Set(units.filter(({ closed }) => !closed).map(({ name }) => shownOf(name)))],
  };
}

interface FieldState {
  readonly disabled?: boolean;
  readonly description?: string;
}

interface UnitInputProps extends FieldState {
  readonly kind: Extract<UnitKind, "department" | "site">;
  readonly value: string;
  readonly change: (word: string) => void;
}

/** Field for one unit of a user; it suggests those that exist, and says where the typed one is new. */
export function UnitInput({ kind, value, change, ...state }: UnitInputProps) {
  const { say } = useWords();
  const { shownOf, wordOf, isNew, choices } = useUnitNames(kind);
  return (
    <Autocomplete
      label={say(`admin.account.${kind}`)}
      value={shownOf(value)}
      onChange={(shown) => change(wordOf(shown))}
      data={choices}
      limit={50}
      maxLength={200}
      autoComplete="off"
      {...(isNew(value) ? { description: say("unit.input.new") } : {})}
      {...state}
    />
  );
}

/** Value among a user's activities that means all activities. */
const everyActivity = "*";

interface UnitsInputProps extends FieldState {
  readonly kind: Extract<UnitKind, "group" | "activity">;
  readonly words: readonly string[];
  readonly change: (words: string[]) => void;
}

/** Field for several units of a user; among activities it also takes the word for all of them. */
export function UnitsInput({ kind, words, change, ...state }: UnitsInputProps) {
  const { say } = useWords();
  const { shownOf, wordOf, isNew, choices } = useUnitNames(kind);
  const every = say("unit.every-activity");
  const toWord = (shown: string): string =>
    kind === "activity" && shown === every ? everyActivity : wordOf(shown);
  const hint = words.some((word) => word !== everyActivity && isNew(word))
    ? say("unit.input.new")
    : kind === "group"
      ? say("admin.account.groups.hint")
      : undefined;
  return (
    <TagsInput
      label={say(kind === "group" ? "admin.account.groups" : "admin.page.activities")}
      value={words.map((word) => (word === everyActivity ? every : shownOf(word)))}
      onChange={(shown) => change(shown.map(toWord))}
      data={kind === "activity" && choices.length > 0 ? [every, ...choices] : choices}
      limit={50}
      maxTags={50}
      maxLength={64}
      splitChars={[",", ";"]}
      acceptValueOnBlur
      clearable
      clearButtonProps={{ "aria-label": say("admin.clear") }}
      {...defined({ description: hint })}
      {...state}
    />
  );
}
