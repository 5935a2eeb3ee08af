// Decides the command that remembers how a list was imported.
import { hasSameHeadings, maxRememberedLength, type RememberedList } from "#domain/people/remembered-list.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";

export interface RememberedListCommands {
  /** Replaces what is remembered for these headings. Choices that are the same keep their date. */
  "remember-list": { input: { list: Omit<RememberedList, "at"> }; answer: Done };
}

export const rememberedListCommands: CommandTable<RememberedListCommands> = {
  "remember-list": { decide: rememberList, ...usualRules.operator("people.change") },
};

function rememberList({ list }: CommandOf<RememberedListCommands>, view: View): Done {
  const all = view.get(keys.rememberedLists)?.lists ?? [];
  const before = all.find((each) => hasSameHeadings(each, Object.keys(list.columns)));
  const isSame = before && JSON.stringify(before) === JSON.stringify({ ...list, at: before.at });
  if (isSame || JSON.stringify(list).length > maxRememberedLength / 2) return done;
  const lists = [{ ...list, at: view.at }, ...all.filter((each) => each !== before)];
  while (JSON.stringify(lists).length > maxRememberedLength) lists.pop();
  view.put(keys.rememberedLists, { ...view.get(keys.rememberedLists), lists });
  return done;
}
