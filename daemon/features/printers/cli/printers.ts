// The `printer` commands: add, list, show, calibrate and remove printers.
import {
  type Arguments,
  type Context,
  choice,
  command,
  flag,
  type Lines,
  noun,
  numeric,
  type Pair,
  text,
} from "#cli/declare.ts";
import { promptLines, splitNames } from "#cli/input.ts";
import { translateKeyword } from "#cli/keywords.ts";
import { defined } from "#domain/defined.ts";
import { producibleFormats } from "#domain/jobs/conversion-plan.ts";
import { codeMakes } from "#domain/printers/accounting-code.ts";
import type { CalibrationQuestion } from "#domain/printers/calibration-record.ts";
import { snmpAuthentications } from "#domain/printers/printing.ts";
import { nameFormat } from "#words/printing/format-names.ts";
import { paperLevelText, trayName } from "#words/printing/paper-levels.ts";
import { supplyLevelText, supplyName } from "#words/printing/supplies.ts";
import { reasonsSentence } from "#words/reasons.ts";
import type { Language } from "#words/say.ts";
import type { PrinterView } from "../routes/printers.ts";

const secretOptions = {
  accounting: choice([...codeMakes, "none"], "cli.option.accounting")
    .bare()
    .as("make"),
  "payers-codes": flag("printer.accounting.payers").with({ implies: "accounting" }).as("payers"),
  "snmp-user": text("cli.option.snmp-user").as("user"),
  "snmp-authentication": choice(snmpAuthentications, "cli.option.snmp-authentication")
    .bare()
    .default("sha256")
    .as("authentication"),
  "login-user": text("cli.option.login-user"),
};

const yesOrNoOption = (question: Exclude<CalibrationQuestion, "sheets">) =>
  choice(["yes", "no"], `calibration.ask.${question}`).parse((answer) => answer === "yes");

const answerOptions = {
  "came-out": yesOrNoOption("cameOut"),
  sheets: numeric("calibration.ask.sheets"),
  "both-sides": yesOrNoOption("bothSides"),
  red: yesOrNoOption("red"),
  black: yesOrNoOption("black"),
};

const answerUsages: Readonly<Record<CalibrationQuestion, string>> = {
  cameOut: "--came-out yes|no",
  sheets: "--sheets N",
  bothSides: "--both-sides yes|no",
  red: "--red yes|no",
  black: "--black yes|no",
};

export const printerCommands = noun("printer", [
  command("add <name>", {
    options: {
      uri: text("cli.option.uri").required(),
      title: text("cli.option.title"),
      price: text("cli.option.price"),
      site: text("cli.option.site"),
      groups: text("cli.option.printer-groups").parse(splitNames),
      pin: flag("printer.pin-needed.hint").as("pinNeeded"),
      "out-of-service": flag("printer.out-of-service"),
      format: choice(["automatic", ...producibleFormats], "cli.option.format").parse((format) =>
        format === "automatic" ? "" : format,
      ),
      ...secretOptions,
    },
    route: "PUT /api/v1/printers/{printer}",
    input: async ({ make, payers, user, authentication, loginUser, ...printer }, context) => ({
      ...printer,
      ...(await askSecrets(context, { make, payers, user, authentication, loginUser })),
    }),
    show: ({ say }, { printer, reached, sentence }, { name }) => [
      reached
        ? say("cli.printer-added", { name, model: printer.makeModel ?? "" })
        : say("cli.printer-added-silent", { name }),
      sentence,
    ],
  }),
  command("list", {
    route: "GET /api/v1/printers",
    show: ({ list, language }, { printers }) =>
      list(printers, "cli.no-printers", [
        ["thing.printer", "name"],
        ["cli.head.title", "title"],
        ["cli.head.state", (printer) => printerLabel(language, printer)],
        ["thing.price", "price"],
        ["cli.head.model", "makeModel"],
        ["cli.head.address", "uri"],
      ]),
  }),
  command("search [address]", {
    options: { address: text() },
    async run({ client, say, list }, { address }) {
      const value =
        address === undefined
          ? await client.call("GET /api/v1/discovery/printers", {})
          : await client.call("POST /api/v1/discovery/printers", { body: { address } });
      const table = list(value.printers, "discovery.none", [
        ["cli.head.model", ({ name, model }) => model ?? name],
        ["cli.head.address", "uri"],
        ["thing.printer", ({ moved, added }) => moved?.printer ?? added],
      ]);
      const moves = value.printers.map(
        ({ moved, uri }) => moved && say("discovery.moved.command", { name: moved.printer, uri }),
      );
      return { value, lines: [table, ...moves] };
    },
  }),
  command("show <name>", { route: "GET /api/v1/printers/{printer}", show: formatPrinterDetails }),
  command("calibrate <name>", {
    options: { attended: flag("cli.option.attended") },
    route: "POST /api/v1/printers/{printer}/calibration",
    done: "cli.printer-calibrated",
    show: formatPrinterDetails,
  }),
  command("answer <name>", {
    options: answerOptions,
    route: "POST /api/v1/printers/{printer}/calibration",
    input: ({ cameOut, sheets, bothSides, red, black }) => ({
      answers: defined({ cameOut, sheets, bothSides, red, black }),
    }),
    show: formatPrinterDetails,
  }),
  command("remove <name>", {
    options: { successor: text("cli.option.successor") },
    route: "DELETE /api/v1/printers/{printer}",
    rehearsable: true,
    json: ({ kept: _, ...removed }) => removed,
    done: "cli.removed",
  }),
]);

async function askSecrets(context: Context, options: Arguments<typeof secretOptions>) {
  const { say } = context;
  const { user, authentication, make, payers, loginUser } = options;
  const snmpQuestions = user ? [say("cli.snmp-ask", { user }), say("cli.snmp-ask.encryption", { user })] : [];
  const codeQuestions =
    make && make !== "none" ? [say("printer.accounting.code"), say("printer.accounting.account")] : [];
  const loginQuestions = loginUser ? [say("cli.login-ask", { user: loginUser })] : [];
  const questions = [...snmpQuestions, ...codeQuestions, ...loginQuestions];
  const lines = questions.length === 0 ? [] : await promptLines(context, questions);
  const [password = "", encryption = ""] = lines.slice(0, snmpQuestions.length);
  const [code, account] = lines.slice(snmpQuestions.length, snmpQuestions.length + codeQuestions.length);
  const [loginPassword = ""] = lines.slice(snmpQuestions.length + codeQuestions.length);
  return defined({
    snmp: user === undefined ? undefined : { user, authentication, password, encryption },
    login: loginUser === undefined ? undefined : { user: loginUser, password: loginPassword },
    // If the user enters an empty accounting code, the printer keeps its current one.
    accounting: make && { make, ...defined({ payers }), ...(code ? { code, account: account ?? "" } : {}) },
  });
}

function formatPrinterDetails(context: Context, printer: PrinterView): Lines {
  return [
    formatPrinterFacts(context, printer),
    printer.calibration?.failure?.sentence,
    formatOpenQuestions(context, printer),
  ];
}

function formatOpenQuestions({ say, pairs }: Context, { name, calibration }: PrinterView): Lines {
  if (!calibration?.questions.length) return [];
  const questions = calibration.questions.map(
    (question): Pair => [{ text: answerUsages[question] }, say(`calibration.ask.${question}`)],
  );
  return ["", say("cli.calibration-open", { name }), pairs(questions)];
}

function formatPrinterFacts({ say, date, yesOrNo, pairs, language }: Context, printer: PrinterView): Lines {
  const { evidence, options = {}, habits = [], supplies, paperLevels = [] } = printer;
  const wasAsked = printer.askedAt !== undefined;
  const counts = evidence
    ? say(evidence.perCopy ? "cli.counts.copy" : "cli.counts.all") +
      (evidence.countsBlankBacks ? `, ${say("cli.counts.blank")}` : "")
    : say(printer.countsNothing ? "admin.printer.counts-nothing" : "cli.counts.unknown");
  return pairs([
    ["thing.printer", printer.name],
    ["cli.head.title", printer.title],
    ["cli.head.address", printer.uri],
    ["cli.head.state", printerLabel(language, printer)],
    ["thing.price", printer.price],
    ["admin.account.site", printer.site],
    ["right.printer.groups", printer.groups],
    ["cli.head.model", printer.makeModel],
    ["meter.serial", printer.serial ?? printer.uuid],
    ["admin.printer.snmp", printer.snmp?.user],
    ["printer.login", printer.login && say("printer.login.as", printer.login)],
    ["cli.head.formats", printer.formats?.join(" ")],
    ["printer.format", printer.format && nameFormat(printer.format)],
    [
      "cli.head.color",
      printer.colorUnknown ? say("printer.color.unknown") : wasAsked && yesOrNo(printer.color),
    ],
    ["cli.head.duplex", wasAsked && yesOrNo(printer.duplex)],
    ...Object.entries(options).map(([name, values]): Pair => [{ text: name }, values]),
    ["cli.head.asked", date(printer.askedAt)],
    ["cli.head.counts", counts],
    ...habits.map(({ sentence }, i): Pair => [i === 0 ? "habit.head" : "", sentence]),
    ...supplies.map(
      (supply, i): Pair => [
        i === 0 ? "supplies.head" : "",
        `${supplyName(language, supply.name)} · ${supplyLevelText(language, supply)}`,
      ],
    ),
    ...paperLevels.map(
      (tray, i): Pair => [
        i === 0 ? "paper-level.head" : "",
        `${trayName(language, tray.name, i)} · ${paperLevelText(language, tray)}`,
      ],
    ),
  ]);
}

/** Says a printer's state in words, followed by its reasons. */
export const printerLabel = (
  language: Language,
  { state, reasons }: Pick<PrinterView, "reasons"> & { readonly state: string },
): string =>
  [
    translateKeyword(language, `printer.${state}`, state),
    reasonsSentence(
      language,
      state === "unreachable" && reasons.length === 0 ? ["printer-unreachable"] : reasons,
    ),
  ]
    .filter((part) => part !== "")
    .join(", ");
