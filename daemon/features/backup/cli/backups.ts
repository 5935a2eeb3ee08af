// Commands `backup` and `restore`.
import { resolve } from "node:path";
import { type Cli, type Context, type Output, type RunCommand, Usage } from "../../../cli/context.ts";
import { existsSync } from "node:fs";
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { Fault, isFault } from "../../../runtime/faults.ts";
import { formatBytes } from "../../../words/format.ts";
import type { RestoredBackup } from "../../../domain/backup.ts";
import { type Language, say } from "../../../words/index.ts";
import { httpStatus, sentence } from "../../../words/refusals.ts";
import { ProblemAnswer } from "../../../cli/client.ts";
import { firstLineOfInput } from "../../../cli/input.ts";

export const backupCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command(
      "backup <file>",
      say(language, "cli.help.backup"),
      (y) =>
        withFile(y).option("passphrase", {
          type: "boolean",
          describe: say(language, "cli.option.passphrase"),
        }),
      run((context, args) => backup(context, resolve(args.file), args.passphrase === true)),
    )
    .command(
      "restore <file>",
      say(language, "cli.help.restore"),
      (y) =>
        withFile(y).option("authority", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.authority"),
        }),
      run((context, args) => restore(context, resolve(args.file), args.authority)),
    );

const withFile = (y: Cli) => y.positional("file", { type: "string", demandOption: true });

async function backup(context: Context, file: string, asks: boolean): Promise<Output> {
  const { language } = context;
  if (!context.local) throw new Usage(say(language, "cli.usage.backup"));
  if (existsSync(file)) throw new Usage(say(language, "cli.usage.exists", { file }));
  const chosen = asks
    ? { passphrase: await firstLineOfInput(context, say(language, "cli.passphrase-ask")) }
    : {};
  const written = await context.client.call("POST /api/v1/backups", { body: { file, ...chosen } });
  const { bytes, key, authority } = written;
  return {
    value: written,
    lines: [
      say(language, "cli.backed-up", { file, size: formatBytes(language, bytes) }),
      ...(key === undefined ? [] : [say(language, "cli.backed-up.key", { key })]),
      say(language, "cli.backed-up.authority", { authority }),
    ],
  };
}

/** Only on a stopped box: what runs would go on writing over it. */
async function restore(context: Context, file: string, authority: string | undefined): Promise<Output> {
  if (!context.local) throw new Usage(say(context.language, "cli.usage.backup"));
  if (!existsSync(file)) throw new Usage(say(context.language, "cli.usage.no-file", { file }));
  await mustBeStopped(context);
  const restored = await context.io.restore(file, context.data, {
    passphrase: () =>
      firstLineOfInput(context, say(context.language, "cli.passphrase-of", { file })).catch(() => undefined),
    ...defined({ authority }),
  });
  if (isRefusal(restored)) {
    const detail = sentence(context.language, restored, "");
    throw new ProblemAnswer({
      status: httpStatus(restored.refused),
      code: restored.refused,
      detail,
      kind: "refusal",
    });
  }
  return { value: { file, data: context.data, ...restored }, lines: told(context, file, restored) };
}

function told(
  context: Context,
  file: string,
  { madeAt, lastAt, authority, awaited, lost }: RestoredBackup,
): string[] {
  const { language, data } = context;
  return [
    say(language, "cli.restored", { file, data }),
    ...(authority === undefined ? [] : [say(language, "cli.backed-up.authority", { authority })]),
    ...(madeAt === undefined
      ? []
      : [
          say(language, "cli.restored.lost", {
            at: context.date(madeAt),
            last: context.date(lastAt ?? madeAt),
          }),
        ]),
    ...(lost === undefined
      ? []
      : [
          say(language, "cli.restored.kept", {
            n: lost.rows,
            command: `quoin ledger dump --data ${lost.in} | tail -n ${lost.rows}`,
          }),
        ]),
    ...(awaited.length === 0 ? [] : [say(language, "cli.restored.awaited", { names: awaited.join(", ") })]),
  ];
}

/** A box that holds its socket may be slow, or hung: either way its files are not ours to move. */
const answerTimeoutMs = 3_000;

async function mustBeStopped(context: Context): Promise<void> {
  try {
    await context.clientWithin(answerTimeoutMs).call("GET /api/v1/status", {});
  } catch (error) {
    if (isFault(error, "not-running")) return;
  }
  throw new Fault("data-in-use", "a box runs on this data", { retry: "later" });
}
