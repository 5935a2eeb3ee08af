// Command `school-year`: starts a school year from one list of users, updating classes, people who leave,
// credit and page quotas.
import { amount, command, dryRunOption, text, upload } from "#cli/declare.ts";
import { formatSkippedInput, warnOfSkippedRows } from "#cli/list-files.ts";
import { parseUntil } from "#cli/until.ts";
import { formatReading, readingOptions, sendList } from "./list-reading.ts";
import { formatListedCredit, listedCreditOptions } from "./listed-credit.ts";
import { importWithSlips, slipOptions } from "./slips.ts";

export const schoolYearCommand = command("school-year <file>", {
  options: {
    file: upload("cli.option.list"),
    ...listedCreditOptions,
    ...readingOptions,
    ...slipOptions,
    group: text("cli.option.year-group").required(),
    leave: text("cli.option.year-leave").parse(parseUntil),
    credit: amount("cli.option.year-credit").with({ implies: "until" }).as("amount"),
    until: text("cli.option.year-until"),
    pages: text("cli.option.year-pages").parse(Number),
    "dry-run": dryRunOption.default(false),
  },
  run(context, { document, slips, mailLinks, dryRun, ...query }) {
    const { client, say, money } = context;
    const preview = () => client.call("POST /api/v1/school-year/preview", { document, query });
    const start = () => client.call("POST /api/v1/school-year", { document, query });
    return importWithSlips(context, { slips, mailLinks, dryRun }, async () => {
      const value = await (dryRun ? sendList(context, preview, preview) : sendList(context, start, preview));
      if (!dryRun) warnOfSkippedRows(context, value.refused.length);
      const sums = (["before", "after"] as const).map((when) => {
        const { people, credit } = value[when];
        return `${say(`year.${when}`)}: ${say("cli.year", { people, credit: money(credit) })}`;
      });
      const leavers = "leavers" in value ? value.leavers : value.left;
      const lines = [
        formatReading(context, value),
        say("cli.import.would", value),
        `${say("year.leavers")}: ${leavers}`,
        leavers > 0 && say("year.leavers.hint"),
        sums,
        formatListedCredit(context, value, { dryRun }),
        formatSkippedInput(say, value),
      ];
      return { value, lines };
    });
  },
});
