// The console's search field (Ctrl-K). It finds users, printers, jobs and more from a few letters. It also
// runs typed commands, once a second Enter confirms them.
import { Combobox, type ComboboxStore, Kbd, TextInput, useCombobox, VisuallyHidden } from "@mantine/core";
import { useHotkeys } from "@mantine/hooks";
import { IconSearch } from "@tabler/icons-react";
import { Fragment, type KeyboardEvent, type RefObject, useEffect, useRef, useState } from "react";
import { useLocation } from "wouter";
import { Problem } from "#shared/api.ts";
import { helpTab } from "#shared/help.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { useCardReader } from "../parts/inputs/card-reader.ts";
import { CommandConfirmation, useCommandRunner } from "./confirm.tsx";
import classes from "./find.module.css";
import { type SearchResult, type SearchResults, useSearchResults } from "./results.ts";

export function SearchPalette() {
  const { say } = useWords();
  const field = useRef<HTMLInputElement>(null);
  const combobox = useCombobox({ onDropdownClose: () => combobox.resetSelectedOption() });
  const { typed, write, finding, command, doing, choose, back, leave, deferEnter } = usePalette(
    combobox,
    field,
  );
  const begin = (): void => {
    field.current?.select();
    combobox.openDropdown();
  };
  useHotkeys([["mod+K", begin]], []);
  useFocusAtHome(field);
  /** While a confirmation is shown, handle Enter and Escape here before the combobox sees them. */
  const onKeyDownCapture = (event: KeyboardEvent): void => {
    if (event.key === "Enter" && deferEnter()) return event.stopPropagation();
    if (!command || (event.key !== "Enter" && event.key !== "Escape")) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === "Escape") back();
    // Ignore auto-repeat, so that holding Enter down cannot confirm a command.
    else if (!event.repeat) doing.act(command);
  };
  return (
    <Combobox
      store={combobox}
      onOptionSubmit={choose}
      withinPortal={false}
      width="min(480px, calc(100vw - 32px))"
    >
      <Combobox.Target withExpandedAttribute>
        <TextInput
          ref={field}
          className={classes.find}
          leftSection={<IconSearch size={16} aria-hidden />}
          rightSection={<Kbd className={classes.keys}>{say("admin.find.keys")}</Kbd>}
          rightSectionWidth={52}
          rightSectionPointerEvents="none"
          aria-label={say("admin.find")}
          placeholder={say("admin.find.placeholder")}
          value={typed}
          onChange={(event) => {
            write(event.currentTarget.value);
            combobox.openDropdown();
          }}
          onClick={() => combobox.openDropdown()}
          onBlur={() => combobox.closeDropdown()}
          onKeyDownCapture={onKeyDownCapture}
          onKeyDown={(event) => {
            if (event.key === "Escape") leave();
          }}
          autoComplete="off"
          spellCheck={false}
        />
      </Combobox.Target>
      {/* Announces the confirmation or hint to screen readers, since the focus stays in the field. */}
      <VisuallyHidden role="status">
        {command ? `${command.sentence} ${say("admin.find.enter")}` : (finding.hint ?? "")}
      </VisuallyHidden>
      <Combobox.Dropdown>
        {command ? (
          <CommandConfirmation command={command} doing={doing} back={back} />
        ) : (
          combobox.dropdownOpened && <ResultList {...finding} />
        )}
      </Combobox.Dropdown>
    </Combobox>
  );
}

/**
 * Makes the search ready to type in on the home page. It leaves the focus with another field, such as the till's,
 * and stays out of the way on a phone or tablet, where the keyboard would cover the page.
 */
function useFocusAtHome(field: RefObject<HTMLInputElement | null>): void {
  const [path] = useLocation();
  useEffect(() => {
    const hasKeyboard = !matchMedia("(max-width: 899px), (pointer: coarse)").matches;
    if (path === "/admin" && hasKeyboard && !document.activeElement?.closest("input, [role=dialog]"))
      field.current?.focus();
  }, [path, field]);
}

/** State of the search: the text, the results, and the command awaiting confirmation. */
function usePalette(combobox: ComboboxStore, field: RefObject<HTMLInputElement | null>) {
  const [, navigate] = useLocation();
  const [typed, setTyped] = useState("");
  const [commandId, setCommandId] = useState<string>();
  const [reading, setReading] = useState<{ readonly terminal: string; readonly error?: string }>();
  const [isEntered, setEntered] = useState(false);
  const { say } = useWords();
  const results = useSearchResults(typed);
  const finding: SearchResults = reading
    ? { groups: [], hint: reading.error ?? say("search.read.now", { terminal: reading.terminal }) }
    : results;
  const found = finding.groups
    .flatMap((group) => group.found)
    .flatMap((result): SearchResult[] => [result, ...(result.acts ?? [])]);
  // Look up the command that awaits confirmation in the latest search results, instead of keeping a copy.
  // Someone else might change its job or user while the confirmation is shown.
  const pendingCommand = found.flatMap((result) =>
    "command" in result && result.command.id === commandId ? [result.command] : [],
  )[0];
  const leave = (): void => {
    setTyped("");
    setCommandId(undefined);
    setReading(undefined);
    setEntered(false);
    combobox.closeDropdown();
    field.current?.blur();
  };
  const doing = useCommandRunner(leave);
  const write = (text: string): void => {
    setTyped(text);
    setCommandId(undefined);
    setReading(undefined);
    setEntered(false);
    doing.forget();
  };
  useCardReader(combobox.dropdownOpened && !reading?.error ? reading?.terminal : undefined, write, (error) =>
    setReading(reading && { ...reading, error: error instanceof Problem ? error.message : say("page.lost") }),
  );
  const choose = (id: string): void => {
    const result = found.find((each) => idOf(each) === id);
    if (!result) return;
    if ("type" in result) return write(result.type);
    if ("reader" in result) return setReading({ terminal: result.reader });
    if ("command" in result) return setCommandId(result.command.id);
    leave();
    if ("help" in result) window.open(result.help, helpTab);
    else navigate(result.at);
  };
  const [first] = found;
  const topResultId = first && idOf(first);
  const isConfirming = pendingCommand !== undefined;
  // Preselect the best result, so that Enter opens it.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the box of options is another object at each drawing
  useEffect(() => {
    if (combobox.dropdownOpened && !isConfirming) combobox.selectFirstOption();
  }, [topResultId, typed, combobox.dropdownOpened, isConfirming]);
  // A card reader types its number and Enter before the box can answer, so that Enter waits for the results.
  const deferEnter = (): boolean => {
    const isDeferred = finding.isPending === true && combobox.getSelectedOptionIndex() <= 0;
    setEntered(isDeferred);
    return isDeferred;
  };
  useEffect(() => {
    if (!isEntered || finding.isPending) return;
    setEntered(false);
    if (topResultId && combobox.dropdownOpened) choose(topResultId);
  });
  return {
    typed,
    write,
    finding,
    command: pendingCommand,
    doing,
    choose,
    leave,
    back: () => write(typed),
    deferEnter,
  };
}

function idOf(found: SearchResult): string {
  if ("at" in found) return `${found.at} ${found.name}`;
  if ("help" in found) return found.help;
  if ("reader" in found) return found.reader;
  return "type" in found ? found.type : found.command.id;
}

function ResultList({ groups, hint }: SearchResults) {
  const { say } = useWords();
  if (groups.length === 0)
    return <Combobox.Empty className={classes.hint}>{hint ?? say("admin.find.none")}</Combobox.Empty>;
  return (
    <Combobox.Options mah={420} style={{ overflowY: "auto" }} aria-label={say("admin.find")}>
      {groups.map(({ title, found }) => (
        <Combobox.Group key={title} label={title}>
          {found.map((result) => (
            <Fragment key={idOf(result)}>
              <Combobox.Option value={idOf(result)} className={classes.found}>
                <span dir="auto">{result.name}</span>
                <span className={classes.more}>{result.more}</span>
              </Combobox.Option>
              <DeskActs {...result} />
            </Fragment>
          ))}
        </Combobox.Group>
      ))}
    </Combobox.Options>
  );
}

function DeskActs({ name, acts = [] }: SearchResult) {
  if (acts.length === 0) return null;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a list of options cannot hold a fieldset
    <div role="group" aria-label={name} className={classes.acts}>
      {acts.map((act) => (
        <Combobox.Option key={idOf(act)} value={idOf(act)} className={classes.act}>
          {act.name}
        </Combobox.Option>
      ))}
    </div>
  );
}
