// The command line, `quoin <noun> <verb>`: parses the arguments, runs one command and returns its exit code.
// Never loaded by `quoin run`.

import yargs from "yargs";
import { isExternalHost } from "#domain/access/external-host.ts";
import { type Fault, isFault } from "#runtime/faults.ts";
import { type Language, languageOf, say } from "#words/index.ts";
import { faultSentence } from "#words/problems/faults.ts";
import { BoxUnreachable, ProblemAnswer } from "./client.ts";
import { type Command, command, withVerbs } from "./command.ts";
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

/** Loads the commands of each noun, or of several that are declared together. In the order of `--help`. */
export const nouns: Readonly<Record<string, () => Promise<Command | readonly Command[]>>> = {
  // daemon/main.ts runs a box if `run` is the first word.
  run: async () => command("run", { run: () => Promise.reject(usageError("cli.usage.run")) }),
  search: async () => (await import("#features/search/cli.ts")).searchCommand,
  user: async () => (await import("#features/people/cli.ts")).userCommands,
  guest: async () => (await import("#features/people/cli.ts")).guestCommands,
  "group department activity site": async () => (await import("#features/people/cli.ts")).unitCommands,
  import: async () => (await import("#features/lists/cli.ts")).importCommand,
  "school-year": async () => (await import("#features/lists/cli.ts")).schoolYearCommand,
  sources: async () =>
    withVerbs((await import("#features/directories/cli.ts")).sourceCommands, [
      (await import("#features/scim/cli.ts")).scimVerb,
    ]),
  "card code pin password": async () => (await import("#features/people/cli.ts")).credentialCommands,
  slips: async () => (await import("#features/people/cli.ts")).slipCommand,
  "sign-in sign-out lock recovery-code second-factor": async () =>
    (await import("#features/sign-in/cli.ts")).signInCommands,
  library: async () => (await import("#features/library/cli.ts")).libraryCommand,
  privacy: async () =>
    withVerbs((await import("#features/privacy/cli.ts")).privacyCommands, [
      (await import("#features/papers/cli.ts")).paperVerb,
    ]),
  delegation: async () => (await import("#features/jobs/cli.ts")).delegationCommands,
  sender: async () => (await import("#features/jobs/cli.ts")).senderCommands,
  "topup adjust": async () => (await import("#features/credit/cli.ts")).moneyCommands,
  payment: async () => (await import("#features/payments/cli.ts")).paymentCommands,
  refund: async () => (await import("#features/credit/cli.ts")).refundCommands,
  payout: async () => (await import("#features/credit/cli.ts")).payOutCommands,
  transfer: async () => (await import("#features/credit/cli.ts")).transferCommand,
  debt: async () => (await import("#features/credit/cli.ts")).debtCommands,
  order: async () => (await import("#features/print-room/cli.ts")).orderCommands,
  till: async () => (await import("#features/tills/cli.ts")).tillCommands,
  voucher: async () => (await import("#features/vouchers/cli.ts")).voucherCommands,
  printer: async () => (await import("#features/printers/cli.ts")).printerCommands,
  queue: async () => (await import("#features/printers/cli.ts")).queueCommands,
  "print-server": async () => (await import("#features/print-servers/cli.ts")).printServerCommands,
  price: async () => (await import("#features/printers/cli.ts")).priceCommands,
  grant: async () => (await import("#features/credit/cli.ts")).grantCommands,
  quota: async () => (await import("#features/who-may-what/cli.ts")).quotaCommands,
  budget: async () => (await import("#features/who-may-what/cli.ts")).budgetCommands,
  payer: async () => (await import("#features/who-may-what/cli.ts")).payerCommands,
  "print-approval": async () => (await import("#features/who-may-what/cli.ts")).printApprovalCommands,
  right: async () => (await import("#features/who-may-what/cli.ts")).rightCommands,
  rule: async () => (await import("#features/who-may-what/cli.ts")).ruleCommands,
  trial: async () => (await import("#features/who-may-what/cli.ts")).trialCommands,
  job: async () => (await import("#features/jobs/cli.ts")).jobCommands,
  terminal: async () => (await import("#features/terminals/cli.ts")).terminalCommands,
  copier: async () => (await import("#features/copiers/cli.ts")).copierCommands,
  meter: async () => (await import("#features/meters/cli.ts")).meterCommands,
  record: async () => (await import("#features/recordings/cli.ts")).recordCommands,
  reader: async () => (await import("#features/terminals/cli.ts")).readerCommands,
  device: async () => (await import("#features/terminals/cli.ts")).deviceCommands,
  lease: async () => (await import("#features/leases/cli.ts")).leaseCommands,
  scan: async () => (await import("#features/scans/cli.ts")).scanCommands,
  display: async () => (await import("#features/terminals/cli.ts")).displayCommand,
  api: async () => (await import("#features/integrations/cli.ts")).apiCommand,
  "api-key": async () => (await import("#features/integrations/cli.ts")).apiKeyCommand,
  webhook: async () => (await import("#features/integrations/cli.ts")).webhookCommand,
  mail: async () => (await import("#features/notifications/cli.ts")).mailCommands,
  "job-field": async () => (await import("#features/jobs/cli.ts")).jobFieldCommand,
  approval: async () => (await import("#features/integrations/cli.ts")).approvalCommand,
  ledger: async () => (await import("#features/credit/cli.ts")).ledgerCommands,
  report: async () => (await import("#features/reports/cli.ts")).reportCommand,
  audit: async () => (await import("#features/reports/cli.ts")).auditCommand,
  month: async () => (await import("#features/reports/cli.ts")).monthCommand,
  status: async () => (await import("#features/diagnosis/cli.ts")).statusCommand,
  establishment: async () => (await import("#features/settings/cli.ts")).establishmentCommand,
  settings: async () => (await import("#features/settings/cli.ts")).settingsCommand,
  undo: async () => (await import("#features/settings/cli.ts")).undoCommand,
  "backup restore": async () => (await import("#features/backup/cli.ts")).backupCommands,
  "nightly-backup": async () => (await import("#features/backup/cli.ts")).nightlyBackupCommand,
  update: async () => (await import("#features/updates/cli.ts")).updateCommand,
  stick: async () => (await import("#features/updates/cli.ts")).stickCommand,
  certificate: async () => (await import("#features/network/cli.ts")).certificateCommand,
  network: async () => (await import("#features/network/cli.ts")).networkCommands,
  "plain-printing": async () => (await import("#features/jobs/cli.ts")).plainPrintingCommand,
  cluster: async () => (await import("#features/cluster-management/cli.ts")).clusterCommands,
  doctor: async () => (await import("#features/diagnosis/cli.ts")).doctorCommand,
  sim: async () => (await import("#features/terminals/cli.ts")).simCommands,
};

/** Loads only the commands of the typed noun, so that `quoin` starts faster. Any other word loads all. */
export async function loadCommands(word = ""): Promise<Command[]> {
  const all = Object.entries(nouns);
  const named = all.filter(([names]) => names.split(" ").includes(word));
  return (await Promise.all((named.length > 0 ? named : all).map(([, load]) => load()))).flat();
}

/** Rewrites the values that yargs would read as options: an amount such as "-1,50", and a token that begins with "-". */
function protectDashes(args: readonly string[]): string[] {
  const argv = args.map((arg) => arg.replace(/^(-\d+),(\d+)$/, "$1.$2"));
  const at = argv.indexOf("--token");
  const token = argv[at + 1] ?? "";
  return at >= 0 && /^-[\w-]{31,}$/.test(token) ? argv.toSpliced(at, 2, `--token=${token}`) : argv;
}

export async function runCli(rawArgs: readonly string[], io: Io): Promise<ExitCode> {
  const argv = protectDashes(rawArgs);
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

/** Parses a box's address as the console shows it. A bare HOST:PORT means https, unless it is this machine. */
function parseBoxAddress(text: string): string {
  const host = /^([^/:@]+|\[[\da-f:]+\]):\d+$/i.exec(text)?.[1];
  const url = URL.parse(host === undefined ? text : `${isExternalHost(host) ? "https" : "http"}://${text}`);
  if (url?.protocol !== "http:" && url?.protocol !== "https:")
    throw usageError("cli.usage.box", { url: text });
  return url.href;
}

async function parseAndRun(argv: readonly string[], io: Io, runner: Runner): Promise<unknown> {
  const { language } = runner;
  const verbs = await loadCommands(argv[0]);
  const cli = yargs([...argv])
    .scriptName("quoin")
    .locale(language)
    .usage(say(language, "cli.usage"));
  const warn = (name: string): void =>
    void io.stderr.write(`quoin: ${say(language, "cli.usage.repeated", { name })}\n`);
  return withParsing(declareSyntax(cli, { usage: "quoin", options: globalOptions, verbs }, runner), warn)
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
    const { detail, obstacles = [] } = error.problem;
    report(obstacles.map(({ sentence }) => sentence).join("\n       ") || detail, error.problem);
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
