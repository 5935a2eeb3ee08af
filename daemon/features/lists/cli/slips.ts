// The options by which a command that imports a list then gives its people slips or links.
import type { Argv } from "yargs";
import { type Context, type Output, UsageError } from "../../../cli/context.ts";
import { type Language, say } from "../../../words/index.ts";
import { openSlipDelivery } from "../../people/cli.ts";

interface SlipOptions {
  readonly slips?: string | undefined;
  readonly "mail-links"?: boolean | undefined;
}

export const withSlipOptions = <Args>(cli: Argv<Args>, language: Language) =>
  cli
    .option("slips", {
      type: "string",
      requiresArg: true,
      describe: say(language, "cli.option.import-slips"),
    })
    .option("mail-links", { type: "boolean", describe: say(language, "cli.option.import-links") });

/** For the uses of a command that import no people. */
export function refuseSlipOptions(language: Language, { slips, "mail-links": mails }: SlipOptions): void {
  if (slips !== undefined || mails) throw new UsageError(say(language, "cli.usage.import-slips"));
}

/** Imports a list, and then does what the options ask for. */
export async function importWithSlips(
  context: Context,
  { slips: file, "mail-links": mails, dryRun }: SlipOptions & { readonly dryRun: boolean },
  importList: () => Promise<Output>,
): Promise<Output> {
  if (mails) refuseSlipOptions(context.language, { slips: file });
  if (dryRun || (file === undefined && !mails)) return importList();
  await using delivery = await openSlipDelivery(context, file, false);
  const imported = await importList();
  const value = imported.value as { readonly logins: string[] };
  const given = await delivery.give({ logins: value.logins });
  return { value: { ...value, slips: given.value }, lines: [...imported.lines, ...given.lines] };
}
