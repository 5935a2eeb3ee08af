// State transitions for choosing a document's paper and finishing: a list of options, and for each option a
// list of its values. Pure.
import {
  listOptionChoices as listChoicesForTicket,
  type OptionChoice,
  type OptionName,
  unsetValue,
  withOptionValues,
} from "#domain/jobs/options/option-choices.ts";
import { type Row, rowOf, withTicket } from "../job-selection.ts";
import { toListState } from "../list-keys.ts";
import { activityKey, payerKeyInOptions } from "../payer-choice.ts";
import type { ChoiceEntry } from "../screen.ts";
import type { StateNamed } from "../states-and-timeouts.ts";
import { toActivityQuestion } from "./activity-transitions.ts";
import { toPayerState } from "./payer-transitions.ts";
import { refreshMoves } from "./refresh-transitions.ts";
import type { TransitionTable } from "./transition.ts";

/** How many options or values one page lists: as many as fit on the smallest screen. */
const entriesOnPage = 4;

export const optionMoves: TransitionTable<"choices"> = {
  choices: {
    ...refreshMoves<StateNamed<"choices">>(),
    key: (turn, state, { key }) => {
      const { visit, job, option } = state;
      const row = rowOf(visit, job);
      if (!row) return toListState(visit);
      const { entries, page, pages } = choicesPage(row, state);
      const overview = {
        name: "choices",
        visit,
        job,
        page: option === undefined ? 1 : pageOfOption(row, option),
      } as const;
      if (key === "back" && option !== undefined) return overview;
      if (key === "back" || key === "enter") return { name: "job", visit, job };
      if (key === "0") return { ...state, page: (page % pages) + 1 };
      if (key === payerKeyInOptions && option === undefined) return toPayerState(visit, [row]) ?? state;
      if (key === activityKey && option === undefined) return toActivityQuestion(turn, visit, row) ?? state;
      const entry = entries[Number(key) - 1];
      if (entry === undefined) return state;
      if (option === undefined) return { ...state, option: entry.option, page: 1 };
      return {
        ...overview,
        visit: turn.price(withTicket(visit, job, withOptionValues(row.ticket, { [option]: entry.value }))),
      };
    },
  },
};

/**
 * Lists the print options that this terminal's printers offer for a job. A plain on/off staple or punch is
 * left out, because it has its own keypad key.
 */
export const listOptionChoices = ({ ticket, offers }: Row): readonly OptionChoice[] =>
  listChoicesForTicket(
    ticket,
    offers.flatMap(({ options }) => options ?? []),
  ).filter(
    ({ name, values }) =>
      !(
        (name === "staple" || name === "punch") &&
        values.every((value) => value === "none" || value === name)
      ),
  );

/** Lists the print options that are set for a job. */
export const chosenOptions = (row: Row): readonly ChoiceEntry[] =>
  listOptionChoices(row).flatMap(({ name, value }) =>
    value === unsetValue(name) ? [] : [{ option: name, value }],
  );

const pageOfOption = (row: Row, option: OptionName): number =>
  Math.floor(
    Math.max(
      0,
      listOptionChoices(row).findIndex(({ name }) => name === option),
    ) / entriesOnPage,
  ) + 1;

/**
 * Returns one page of the options, or of the values of `option`. The page number is clamped, because the list
 * may have shrunk.
 */
export function choicesPage(
  row: Row,
  { option, page: requestedPage }: Pick<StateNamed<"choices">, "option" | "page">,
): { readonly entries: readonly ChoiceEntry[]; readonly page: number; readonly pages: number } {
  const all = listOptionChoices(row).flatMap(({ name, value, values }): readonly ChoiceEntry[] => {
    if (option === undefined) return [{ option: name, value }];
    return name === option
      ? values.map((each) => ({ option, value: each, ...(each === value ? { chosen: true } : {}) }))
      : [];
  });
  const pages = Math.max(1, Math.ceil(all.length / entriesOnPage));
  const page = Math.min(requestedPage, pages);
  return { entries: all.slice((page - 1) * entriesOnPage, page * entriesOnPage), page, pages };
}
