// The command line, `quoin <noun> <verb>`: parses the arguments, runs one command and returns its exit code.
// Never loaded by `quoin run`.

import yargs from "yargs";
import { backupCommands, nightlyBackupCommand } from "#features/backup/cli.ts";
import { clusterCommands } from "#features/cluster/cli.ts";
import { copierCommands } from "#features/copiers/cli.ts";
import {
  debtCommands,
  grantCommands,
  ledgerCommands,
  moneyCommands,
  payOutCommands,
  refundCommands,
  transferCommand,
} from "#features/credit/cli.ts";
import { doctorCommand, statusCommand } from "#features/diagnosis/cli.ts";
import { sourceCommands } from "#features/directories/cli.ts";
import { apiKeyCommand, approvalCommand, webhookCommand } from "#features/integrations/cli.ts";
import {
  delegationCommands,
  jobCommands,
  jobFieldCommand,
  plainPrintingCommand,
  senderCommands,
} from "#features/jobs/cli.ts";
import { leaseCommands } from "#features/leases/cli.ts";
import { libraryCommand } from "#features/library/cli.ts";
import { importCommand, schoolYearCommand } from "#features/lists/cli.ts";
import { meterCommands } from "#features/meters/cli.ts";
import { certificateCommand, networkCommands } from "#features/network/cli.ts";
import { mailCommands } from "#features/notifications/cli.ts";
import { paperVerb } from "#features/papers/cli.ts";
import { paymentCommands } from "#features/payments/cli.ts";
import {
  credentialCommands,
  guestCommands,
  slipCommand,
  unitCommands,
  userCommands,
} from "#features/people/cli.ts";
import { orderCommands } from "#features/print-room/cli.ts";
import { printServerCommands } from "#features/print-servers/cli.ts";
import { priceCommands, printerCommands, queueCommands } from "#features/printers/cli.ts";
import { privacyCommands } from "#features/privacy/cli.ts";
import { recordCommands } from "#features/recordings/cli.ts";
import { auditCommand, monthCommand, reportCommand } from "#features/reports/cli.ts";
import { scanCommands } from "#features/scans/cli.ts";
import { scimVerb } from "#features/scim/cli.ts";
import { establishmentCommand, settingsCommand } from "#features/settings/cli.ts";
import { signInCommands } from "#features/sign-in/cli.ts";
import {
  deviceCommands,
  displayCommand,
  readerCommands,
  simCommands,
  terminalCommands,
} from "#features/terminals/cli.ts";
import { tillCommands } from "#features/tills/cli.ts";
import { stickCommand, updateCommand } from "#features/updates/cli.ts";
import { voucherCommands } from "#features/vouchers/cli.ts";
import {
  budgetCommands,
  payerCommands,
  printApprovalCommands,
  quotaCommands,
  rightCommands,
  ruleCommands,
  trialCommands,
} from "#features/who-may-what/cli.ts";
import { type Fault, isFault } from "#runtime/faults.ts";
import { type Language, languageOf, say } from "#words/index.ts";
import { faultSentence } from "#words/problems/faults.ts";
import { BoxUnreachable, ProblemAnswer } from "./client.ts";
import { command, withVerbs } from "./command.ts";
import { Context, type ExitCode, type Io, parseLanguageOption } from "./context.ts";
import { choice, flag, text } from "./options.ts";
import { declareSyntax, type Runner, withParsing } from "./parsing.ts";
import { UnknownCertificate } from "./secure-connection.ts";
import { UsageError, usageError } from "./usage-error.ts";

const globalOptions = {
  data: text("cli.option.data"),
  box: text("cli.option.box").with({ conflicts: "data" }),
  token: text("cli.option.token").with({ implies: "box" }),
  fingerprint: text("cli.option.fingerprint").with({ implies: "box" }),
  json: flag("cli.option.json"),
  language: choice(["fr", "en"], "cli.option.language").with({ type: "string" }),
};

/** In the order of `--help`. */
export const commands = [
  // daemon/main.ts runs a box if `run` is the first word.
  command("run", { run: () => Promise.reject(usageError("cli.usage.run")) }),
  userCommands,
  guestCommands,
  unitCommands,
  importCommand,
  schoolYearCommand,
  withVerbs(sourceCommands, [scimVerb]),
  credentialCommands,
  slipCommand,
  signInCommands,
  libraryCommand,
  withVerbs(privacyCommands, [paperVerb]),
  delegationCommands,
  senderCommands,
  moneyCommands,
  paymentCommands,
  refundCommands,
  payOutCommands,
  transferCommand,
  debtCommands,
  orderCommands,
  tillCommands,
  voucherCommands,
  printerCommands,
  queueCommands,
  printServerCommands,
  priceCommands,
  grantCommands,
  quotaCommands,
  budgetCommands,
  payerCommands,
  printApprovalCommands,
  rightCommands,
  ruleCommands,
  trialCommands,
  jobCommands,
  terminalCommands,
  copierCommands,
  meterCommands,
  recordCommands,
  readerCommands,
  deviceCommands,
  leaseCommands,
  scanCommands,
  displayCommand,
  apiKeyCommand,
  webhookCommand,
  mailCommands,
  jobFieldCommand,
  approvalCommand,
  ledgerCommands,
  reportCommand,
  auditCommand,
  monthCommand,
  statusCommand,
  establishmentCommand,
  settingsCommand,
  backupCommands,
  nightlyBackupCommand,
  updateCommand,
  stickCommand,
  certificateCommand,
  networkCommands,
  plainPrintingCommand,
  clusterCommands,
  doctorCommand,
  simCommands,
].flat();

export async function runCli(rawArgs: readonly string[], io: Io): Promise<ExitCode> {
  // Rewrite a negative amount with a decimal comma, because yargs would read "-1,50" as an option.
  const argv = rawArgs.map((arg) => arg.replace(/^(-\d+),(\d+)$/, "$1.$2"));
  const language = parseLanguageOption(peekOption(argv, "language"), languageOf(io.locale));
  const json = argv.includes("--json");
  const data = peekOption(argv, "data") ?? (await io.dataDirectory());
  let code: ExitCode = 0;
  const run: Runner["run"] = async (args, act) => {
    if (args.box !== undefined && args.token === undefined) throw usageError("cli.usage.token");
    const box = args.box === undefined ? undefined : parseBoxAddress(args.box);
    const context = new Context(io, { ...args, box }, data, language);
    code = context.finish(await act(context));
  };
  try {
    await parseAndRun(argv, io, { language, run });
  } catch (error) {
    code = reportError(error, { language, json, io, data });
  }
  return code;
}

/** Parses a box's address as the console shows it. A bare HOST:PORT means http. */
function parseBoxAddress(text: string): string {
  const url = URL.parse(/^(?:[^/:@]+|\[[\da-f:]+\]):\d+$/i.test(text) ? `http://${text}` : text);
  if (url?.protocol !== "http:" && url?.protocol !== "https:")
    throw usageError("cli.usage.box", { url: text });
  return url.href;
}

function parseAndRun(argv: readonly string[], io: Io, runner: Runner): Promise<unknown> {
  const { language } = runner;
  const cli = yargs([...argv])
    .scriptName("quoin")
    .locale(language)
    .usage(say(language, "cli.usage"));
  return withParsing(declareSyntax(cli, { usage: "quoin", options: globalOptions, verbs: commands }, runner))
    .strict()
    .demandCommand(1, 1, say(language, "cli.usage.command"), say(language, "cli.usage.command"))
    .version(io.version)
    .help()
    .wrap(Math.min(100, Number("columns" in io.stdout ? io.stdout.columns : 0) || 100))
    .exitProcess(false)
    .showHelpOnFail(false)
    .fail((message: string | null, error: Error | undefined) => {
      throw error ?? new UsageError(message ?? "");
    })
    .parseAsync();
}

/** Reports an error as one sentence on stderr, or as JSON on stdout, and returns the matching exit code. */
function reportError(
  error: unknown,
  { language, json, io, data }: { language: Language; json: boolean; io: Io; data: string },
): ExitCode {
  const report = (sentence: string, problem: object): void => {
    if (json) io.stdout.write(`${JSON.stringify(problem)}\n`);
    else io.stderr.write(`quoin: ${sentence}\n`);
  };
  if (error instanceof ProblemAnswer) {
    report(error.problem.detail, error.problem);
    return error.problem.kind === "fault" ? 3 : 1;
  }
  if (isFault(error)) {
    const sentence = describeFault(error, language, data);
    report(sentence, { kind: "fault", code: error.code, detail: sentence, retry: error.retry });
    return 3;
  }
  if (error instanceof UsageError || (error instanceof Error && error.name === "YError")) {
    const message = error instanceof UsageError ? error.sentence(language) : error.message;
    const sentence = `${firstLine(message).replace(/([^.!?])$/, "$1.")} ${say(language, "cli.usage.help")}`;
    report(sentence, { kind: "usage", code: "usage", detail: sentence });
    return 2;
  }
  const detail = faultSentence(language, "bug");
  report(`${detail}\n${error instanceof Error ? (error.stack ?? error.message) : String(error)}`, {
    kind: "fault",
    code: "bug",
    detail,
  });
  return 3;
}

/** Returns the sentence for a fault, including details such as the address or the damaged file. */
function describeFault(fault: Fault, language: Language, data: string): string {
  if (fault instanceof UnknownCertificate)
    return say(language, "cli.no-box.certificate", { where: fault.where, print: fault.fingerprint });
  if (fault instanceof BoxUnreachable) {
    const sentence = say(language, `cli.no-box.${fault.how}`, { where: fault.where });
    return fault.how === "silent" && !fault.where.includes("://")
      ? `${sentence} ${say(language, "cli.not-running.start", { data })}`
      : sentence;
  }
  return fault.code === "data-damaged" ? fault.message : faultSentence(language, fault.code);
}

/**
 * Returns the first line of a yargs error, without the hints below it. A line ending in a colon is joined
 * with the next.
 */
function firstLine(message: string): string {
  const [first = "", second = ""] = message
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
  return first.endsWith(":") ? `${first} ${second}` : first;
}

/** Reads an option before yargs runs, such as the language that yargs itself must use. */
const peekOption = (argv: readonly string[], name: string): string | undefined => {
  const at = argv.indexOf(`--${name}`);
  return at >= 0 ? argv[at + 1] : argv.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
};
