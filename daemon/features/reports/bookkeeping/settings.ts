// Shows and changes the settings of the bookkeeper's journal.
import type { Core } from "#core.ts";
import { presetAccounts, type SavedBookkeeping } from "#domain/money/bookkeeping.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { type FullLanguage, type Language, toFullLanguage } from "#words/index.ts";
import type { BookkeepingChange, BookkeepingView } from "../routes/bookkeeping.ts";

const presets = { french: presetAccounts("french"), general: presetAccounts("general") };

const proposals: Readonly<Record<FullLanguage, SavedBookkeeping>> = {
  fr: { journalCode: "IMP", language: "fr", firstMonth: 1, siren: "", accounts: presets.french, version: 0 },
  en: { journalCode: "PRT", language: "en", firstMonth: 1, siren: "", accounts: presets.general, version: 0 },
};

const readSettings = ({ accounting }: Core, language: Language): SavedBookkeeping =>
  accounting.query({ name: "bookkeeping" }) ?? proposals[toFullLanguage(language)];

export const showBookkeeping = (core: Core, language: Language): BookkeepingView => ({
  ...readSettings(core, language),
  presets,
});

export async function changeBookkeeping(
  core: Core,
  { preset, accounts, ...change }: BookkeepingChange,
  { by, language }: { readonly by: Actor; readonly language: Language },
): Promise<BookkeepingView | Refusal> {
  const before = readSettings(core, change.language ?? language);
  const { version, ...settings } = {
    ...before,
    ...change,
    accounts: { ...(preset ? presets[preset] : before.accounts), ...accounts },
  };
  const saved = await core.accounting.execute({ name: "set-bookkeeping", by, settings, version });
  if (isRefusal(saved)) return saved;
  await core.catchUp();
  return { ...saved, presets };
}
