// Command `slips`, and the options by which `import` gives slips to the people of its list.
import { open, rm } from "node:fs/promises";
import {
  type Context,
  command,
  dryRunOption,
  flag,
  type Output,
  type Say,
  text,
  usageError,
} from "#cli/declare.ts";
import { defined } from "#domain/defined.ts";
import type { SlipOrder, SlipResult } from "../routes/slips.ts";
import { readUsers } from "./users.ts";

const maxShownLogins = 10;

export const slipCommand = command("slips [logins..]", {
  options: {
    department: text("cli.option.slips-department"),
    group: text("cli.option.slips-group"),
    pdf: text("cli.option.slips-pdf"),
    mail: flag("cli.option.slips-mail"),
    reset: flag("cli.option.slips-reset"),
    again: flag("cli.option.slips-again"),
    codes: flag("cli.option.slips-codes"),
    "dry-run": dryRunOption,
  },
  async run(context, { logins, department, group, pdf, mail = false, reset, dryRun = false, ...order }) {
    const named = [logins.length > 0, department !== undefined, group !== undefined].filter(Boolean);
    if (named.length !== 1 || mail === (pdf !== undefined)) throw usageError("cli.usage.slips");
    if (reset && logins.length === 0) throw usageError("cli.usage.slips-reset");
    const people =
      logins.length > 0
        ? logins
        : (await readUsers(context, { department, group })).users.map(({ login }) => login);
    await using delivery = await openSlipDelivery(context, pdf, dryRun);
    return await delivery.give({ logins: people, reset: reset ? logins : [], ...defined(order) });
  },
});

interface SlipDelivery extends AsyncDisposable {
  give(order: Pick<SlipOrder, "logins"> & Partial<SlipOrder>): Promise<Output>;
}

/**
 * Prepares to write slips to `file`, or without one to mail links. The file is made first, because slips that
 * cannot be written are lost. For the same reason an existing file is never replaced.
 */
export async function openSlipDelivery(
  { client, say }: Context,
  file: string | undefined,
  isDryRun: boolean,
): Promise<SlipDelivery> {
  const refuseFile = ({ code }: NodeJS.ErrnoException): never => {
    const key = code === "EEXIST" ? "cli.slips.file-exists" : "cli.slips.file-unwritable";
    throw usageError(key, { file: file ?? "" });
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
        lines: [say(key, { n: given, file: file ?? "" }), formatSkipped(say, skipped)],
      };
    },
    async [Symbol.asyncDispose]() {
      await handle?.close();
      if (handle && file !== undefined && !isWritten) await rm(file);
    },
  };
}

function formatSkipped(say: Say, skipped: SlipResult["skipped"]): string[] {
  return [...Map.groupBy(skipped, ({ sentence }) => sentence)].map(([sentence, people]) => {
    const logins = people.slice(0, maxShownLogins).map(({ login }) => login);
    const shown = [...logins, ...(people.length > logins.length ? ["…"] : [])].join(", ");
    const hint = people[0]?.why === "has-slip" ? ` ${say("cli.slips.again")}` : "";
    return `${say("slips.skipped", { n: people.length })} (${shown}). ${sentence}${hint}`;
  });
}
