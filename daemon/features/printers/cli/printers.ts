// The `printer` commands: add, list, show, calibrate and remove printers.

import type { Cli, Context, RunCommand } from "../../../cli/context.ts";
import { promptLines } from "../../../cli/input.ts";
import { splitNames } from "../../../cli/parsing.ts";
import { formatPairs, formatTable } from "../../../cli/text-columns.ts";
import { type CodeMake, codeMakes } from "../../../domain/printers/accounting-code.ts";
import { defined } from "../../../domain/defined.ts";
import type { SnmpAuthentication } from "../../../domain/printers/printing.ts";
import { type Language, say } from "../../../words/index.ts";
import { paperLevelText, trayName } from "../../../words/paper-levels.ts";
import { supplyLevelText, supplyName } from "../../../words/supplies.ts";
import type { PrinterView } from "../routes/printers.ts";
import { printerLabel } from "./labels.ts";

export const printerCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("printer", say(language, "cli.help.printer"), (printer) =>
    addPrinterSubcommands(printer, run, language),
  );

interface SecretOptions {
  readonly "snmp-user": string | undefined;
  readonly "snmp-authentication": SnmpAuthentication;
  readonly accounting: CodeMake | "none" | undefined;
  readonly "payers-codes": boolean | undefined;
}

const withNameArgument = (y: Cli) => y.positional("name", { type: "string", demandOption: true });

const addPrinterSubcommands = (printer: Cli, run: RunCommand, language: Language): Cli =>
  printer
    .command(
      "add <name>",
      say(language, "cli.help.printer.add"),
      (y) =>
        withNameArgument(y)
          .option("uri", {
            type: "string",
            demandOption: true,
            requiresArg: true,
            describe: say(language, "cli.option.uri"),
          })
          .option("title", { type: "string", requiresArg: true, describe: say(language, "cli.option.title") })
          .option("price", { type: "string", requiresArg: true, describe: say(language, "cli.option.price") })
          .option("site", { type: "string", requiresArg: true, describe: say(language, "cli.option.site") })
          .option("groups", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.printer-groups"),
          })
          .option("pin", { type: "boolean", describe: say(language, "printer.pin-needed.hint") })
          .option("accounting", {
            choices: [...codeMakes, "none" as const],
            describe: say(language, "cli.option.accounting"),
          })
          .option("payers-codes", {
            type: "boolean",
            implies: "accounting",
            describe: say(language, "printer.accounting.payers"),
          })
          .option("snmp-user", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.snmp-user"),
          })
          .option("snmp-authentication", {
            choices: ["sha256", "sha1", "md5"] as const,
            default: "sha256" as const,
            describe: say(language, "cli.option.snmp-authentication"),
          }),
      run(async (context, args) => {
        const { name, uri, price, title, site, groups, pin } = args;
        const secrets = await askSecrets(context, args);
        const response = await context.client.call("PUT /api/v1/printers/{printer}", {
          params: { printer: name },
          body: {
            uri,
            ...defined({ price, title, site, groups: splitNames(groups), pinNeeded: pin }),
            ...secrets,
          },
        });
        const model = response.printer.makeModel ?? "";
        return {
          value: response,
          lines: [
            response.reached
              ? say(context.language, "cli.printer-added", { name, model })
              : say(context.language, "cli.printer-added-silent", { name }),
            ...(response.sentence === undefined ? [] : [response.sentence]),
          ],
        };
      }),
    )
    .command(
      "list",
      say(language, "cli.help.printer.list"),
      (y) => y,
      run(async (context) => {
        const { printers } = await context.client.call("GET /api/v1/printers", {});
        return { value: { printers }, lines: formatPrinterTable(context, printers) };
      }),
    )
    .command(
      "show <name>",
      say(language, "cli.help.printer.show"),
      withNameArgument,
      run(async (context, { name }) => {
        const view = await context.client.call("GET /api/v1/printers/{printer}", {
          params: { printer: name },
        });
        return { value: view, lines: formatPrinterDetails(context, view) };
      }),
    )
    .command(
      "calibrate <name>",
      say(language, "cli.help.printer.calibrate"),
      withNameArgument,
      run(async (context, { name }) => {
        const view = await context.client.call("POST /api/v1/printers/{printer}/calibration", {
          params: { printer: name },
        });
        return {
          value: view,
          lines: [
            say(context.language, "cli.printer-calibrated", { name }),
            ...formatPrinterDetails(context, view),
          ],
        };
      }),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.printer.remove"),
      withNameArgument,
      run(async (context, { name }) => {
        const { kept: _, ...value } = await context.client.call("DELETE /api/v1/printers/{printer}", {
          params: { printer: name },
        });
        return { value, lines: [say(context.language, "cli.removed", { name })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

async function askSecrets(context: Context, options: SecretOptions) {
  const { language } = context;
  const {
    "snmp-user": user,
    "snmp-authentication": authentication,
    accounting: make,
    "payers-codes": payers,
  } = options;
  const snmpQuestions = user
    ? [say(language, "cli.snmp-ask", { user }), say(language, "cli.snmp-ask.encryption", { user })]
    : [];
  const codeQuestions =
    make && make !== "none"
      ? [say(language, "printer.accounting.code"), say(language, "printer.accounting.account")]
      : [];
  const questions = [...snmpQuestions, ...codeQuestions];
  const lines = questions.length === 0 ? [] : await promptLines(context, questions);
  const [password = "", encryption = ""] = lines.slice(0, snmpQuestions.length);
  const [code, account] = lines.slice(snmpQuestions.length);
  return defined({
    snmp: user === undefined ? undefined : { user, authentication, password, encryption },
    // If the user enters an empty accounting code, the printer keeps its current one.
    accounting: make && { make, ...defined({ payers }), ...(code ? { code, account: account ?? "" } : {}) },
  });
}

const formatPrinterTable = ({ language }: Context, printers: readonly PrinterView[]): string[] =>
  printers.length === 0
    ? [say(language, "cli.no-printers")]
    : formatTable(
        [
          say(language, "thing.printer"),
          say(language, "cli.head.title"),
          say(language, "cli.head.state"),
          say(language, "thing.price"),
          say(language, "cli.head.model"),
          say(language, "cli.head.address"),
        ],
        printers.map((printer) => [
          printer.name,
          printer.title ?? "",
          printerLabel(language, printer),
          printer.price,
          printer.makeModel ?? "",
          printer.uri,
        ]),
      );

function formatPrinterDetails(context: Context, printer: PrinterView): string[] {
  const { language } = context;
  const formatYesNo = (value: boolean | undefined): string => say(language, value ? "cli.yes" : "cli.no");
  const counts = printer.evidence
    ? say(language, printer.evidence.perCopy ? "cli.counts.copy" : "cli.counts.all") +
      (printer.evidence.countsBlankBacks ? `, ${say(language, "cli.counts.blank")}` : "")
    : say(language, printer.countsNothing ? "admin.printer.counts-nothing" : "cli.counts.unknown");
  return formatPairs([
    [say(language, "thing.printer"), printer.name],
    printer.title === undefined ? undefined : [say(language, "cli.head.title"), printer.title],
    [say(language, "cli.head.address"), printer.uri],
    [say(language, "cli.head.state"), printerLabel(language, printer)],
    [say(language, "thing.price"), printer.price],
    printer.site === undefined ? undefined : [say(language, "admin.account.site"), printer.site],
    printer.groups === undefined
      ? undefined
      : [say(language, "right.printer.groups"), printer.groups.join(", ")],
    printer.makeModel === undefined ? undefined : [say(language, "cli.head.model"), printer.makeModel],
    printer.snmp === undefined ? undefined : [say(language, "admin.printer.snmp"), printer.snmp.user],
    printer.formats === undefined
      ? undefined
      : [say(language, "cli.head.formats"), printer.formats.join(" ")],
    printer.askedAt === undefined ? undefined : [say(language, "cli.head.color"), formatYesNo(printer.color)],
    printer.askedAt === undefined
      ? undefined
      : [say(language, "cli.head.duplex"), formatYesNo(printer.duplex)],
    ...Object.entries(printer.options ?? {}).map(([name, values]): [string, string] => [
      name,
      values.join(", "),
    ]),
    printer.askedAt === undefined
      ? undefined
      : [say(language, "cli.head.asked"), context.date(printer.askedAt)],
    [say(language, "cli.head.counts"), counts],
    printer.singleCopies && [
      say(language, "admin.printer.copies"),
      say(language, "admin.printer.copies.by-box"),
    ],
    ...formatSupplyAndPaperLevels(language, printer),
  ]);
}

/** Formats one line of output for each of a printer's supplies (such as toner) and each paper tray. */
const formatSupplyAndPaperLevels = (
  language: Language,
  { supplies, paperLevels = [] }: PrinterView,
): (readonly [string, string])[] => [
  ...supplies.map((supply, i): [string, string] => [
    i === 0 ? say(language, "supplies.head") : "",
    `${supplyName(language, supply.name)} · ${supplyLevelText(language, supply)}`,
  ]),
  ...paperLevels.map((tray, i): [string, string] => [
    i === 0 ? say(language, "paper-level.head") : "",
    `${trayName(language, tray.name, i)} · ${paperLevelText(language, tray)}`,
  ]),
];
