// The options by which a command that imports a list then gives its people slips or links.
import { type Arguments, type Context, flag, type Output, text, usageError } from "#cli/declare.ts";
import { openSlipDelivery } from "#features/people/cli.ts";

export const slipOptions = {
  slips: text("cli.option.import-slips"),
  "mail-links": flag("cli.option.import-links"),
};

/** Imports a list, and then does what the options ask for. */
export async function importWithSlips(
  context: Context,
  { slips: file, mailLinks, dryRun }: Arguments<typeof slipOptions> & { readonly dryRun: boolean },
  importList: () => Promise<Output>,
): Promise<Output> {
  if (mailLinks && file !== undefined) throw usageError("cli.usage.import-slips");
  if (dryRun || (file === undefined && !mailLinks)) return importList();
  await using delivery = await openSlipDelivery(context, file, false);
  const imported = await importList();
  const value = imported.value as { readonly logins: string[] };
  const given = await delivery.give({ logins: value.logins });
  return { value: { ...value, slips: given.value }, lines: [imported.lines, given.lines] };
}
