// Command `slips`, and the options by which `import` gives slips to the people of its list.
import { open, rm } from "node:fs/promises";
import { readAllPages } from "../../../cli/all-pages.ts";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import type { SlipOrder, SlipResult } from "../routes/slips.ts";

const maxShownLogins = 10;

export const slipCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "slips [logins..]",
    say(language, "cli.help.slips"),
    (y) =>
      y
        .positional("logins", { type: "string", array: true })
        .option("department", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.slips-department"),
        })
        .option("group", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.slips-group"),
        })
        .option("pdf", { type: "string", requiresArg: true, describe: say(language, "cli.option.slips-pdf") })
        .option("mail", { type: "boolean", describe: say(language, "cli.option.slips-mail") })
        .option("reset", { type: "boolean", describe: say(language, "cli.option.slips-reset") })
        .option("again", { type: "boolean", describe: say(language, "cli.option.slips-again") })
        .option("codes", { type: "boolean", describe: say(language, "cli.option.slips-codes") })
        .option("dry-run", { type: "boolean", describe: say(language, "cli.option.dry-run") }),
    run(
      async (
        context,
        { logins = [], department, group, pdf, mail = false, reset, again, codes, ...args },
      ) => {
        const named = [logins.length > 0, department !== undefined, group !== undefined].filter(Boolean);
        if (named.length !== 1 || mail === (pdf !== undefined))
          throw new UsageError(say(language, "cli.usage.slips"));
        if (reset && logins.length === 0) throw new UsageError(say(language, "cli.usage.slips-reset"));
        const people =
          logins.length > 0 ? logins : await listMembers(context, defined({ department, group }));
        await using delivery = await openSlipDelivery(context, pdf, args["dry-run"] ?? false);
        return await delivery.give({
          logins: people,
          reset: reset ? logins : [],
          ...defined({ again, codes }),
        });
      },
    ),
  );

async function listMembers(
  { client }: Context,
  unit: { department?: string; group?: string },
): Promise<string[]> {
  const pages = await readAllPages((paging) =>
    client.call("GET /api/v1/users", { query: { ...unit, ...paging } }),
  );
  return pages.flatMap(({ users }) => users.map(({ login }) => login));
}

interface SlipDelivery extends AsyncDisposable {
  give(order: Pick<SlipOrder, "logins"> & Partial<SlipOrder>): Promise<Output>;
}

/**
 * Prepares to write slips to `file`, or without one to mail links. The file is made first, because slips that
 * cannot be written are lost. For the same reason an existing file is never replaced.
 */
export async function openSlipDelivery(
  { client, language }: Context,
  file: string | undefined,
  isDryRun: boolean,
): Promise<SlipDelivery> {
  const refuseFile = ({ code }: NodeJS.ErrnoException): never => {
    const key = code === "EEXIST" ? "cli.slips.file-exists" : "cli.slips.file-unwritable";
    throw new UsageError(say(language, key, { file: file ?? "" }));
  };
  const handle = file === undefined || isDryRun ? undefined : await open(file, "wx", 0o600).catch(refuseFile);
  let isWritten = false;
  return {
    async give(order) {
      const body = { ...order, by: file === undefined ? "mail" : "paper" } as const;
      const route = isDryRun ? "POST /api/v1/slips/preview" : "POST /api/v1/slips";
      const { pdf, given, skipped }: SlipResult =
        order.logins.length === 0 ? { given: 0, skipped: [] } : await client.call(route, { body });
      if (pdf !== undefined) await handle?.writeFile(pdf, "base64");
      isWritten = pdf !== undefined;
      const done = file === undefined ? "slips.mailed" : "cli.slips.written";
      const key = given === 0 ? "slips.none" : isDryRun ? "slips.would" : done;
      return {
        value: { given, skipped, ...(isWritten ? { file } : {}) },
        lines: [say(language, key, { n: given, file: file ?? "" }), ...formatSkipped(language, skipped)],
      };
    },
    async [Symbol.asyncDispose]() {
      await handle?.close();
      if (handle && file !== undefined && !isWritten) await rm(file);
    },
  };
}

function formatSkipped(language: Language, skipped: SlipResult["skipped"]): string[] {
  return [...Map.groupBy(skipped, ({ sentence }) => sentence)].map(([sentence, people]) => {
    const logins = people.slice(0, maxShownLogins).map(({ login }) => login);
    const shown = [...logins, ...(people.length > logins.length ? ["…"] : [])].join(", ");
    const hint = people[0]?.why === "has-slip" ? ` ${say(language, "cli.slips.again")}` : "";
    return `${say(language, "slips.skipped", { n: people.length })} (${shown}). ${sentence}${hint}`;
  });
}
