// The `scan` commands: set up scanners and scan destinations, and list recent scans.

import type { Cli, RunCommand } from "../../cli/context.ts";
import { promptLine } from "../../cli/input.ts";
import { formatTable } from "../../cli/text-columns.ts";
import { defined } from "../../domain/defined.ts";
import { scanTargets } from "../../domain/jobs/scan.ts";
import { formatBytes } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";

export const scanCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("scan", say(language, "cli.help.scan"), (scan) =>
    addScannerSubcommands(
      addSiteSubcommands(addTargetSubcommands(scan, run, language), run, language),
      run,
      language,
    ).demandCommand(1, say(language, "cli.usage.verb")),
  );

const addTargetSubcommands = (scan: Cli, run: RunCommand, language: Language): Cli =>
  scan
    .command(
      "list",
      say(language, "cli.help.scan.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/scans", {});
        const head = (["thing.scan", "thing.scanner", "admin.scans.owner", "admin.scans.state"] as const).map(
          (key) => say(context.language, key),
        );
        const rows = value.scans.map(({ name, scanner, login, bytes, arrivedAt, nextAt, cut }) => [
          `${name} (${formatBytes(context.language, bytes)})`,
          scanner,
          login ?? say(context.language, "admin.scans.unclaimed"),
          say(
            context.language,
            `admin.scans.state.${arrivedAt !== undefined ? "arrived" : nextAt !== undefined ? "sending" : cut ? "cut" : "waiting"}`,
          ),
        ]);
        return {
          value,
          lines: rows.length === 0 ? [say(context.language, "cli.no-scans")] : formatTable(head, rows),
        };
      }),
    )
    .command(
      "to <target>",
      say(language, "cli.help.scan.to"),
      (y) =>
        y.positional("target", { type: "string", choices: scanTargets, demandOption: true }).option("group", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.scan-group"),
        }),
      run(async (context, { target, group }) => {
        const { groups } = await context.client.call("GET /api/v1/scanning", {});
        const body = group === undefined ? { to: target } : { groups: { ...groups, [group]: target } };
        const value = await context.client.call("PUT /api/v1/scanning", { body });
        return {
          value,
          lines: [
            say(context.language, "cli.scans-to", {
              target: say(context.language, `admin.scans.to.${target}`),
            }),
          ],
        };
      }),
    )
    .command(
      "folder <path>",
      say(language, "cli.help.scan.folder", { login: "{login}", home: "{home}" }),
      (y) =>
        y
          .positional("path", { type: "string", demandOption: true })
          .option("user", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.scan-user"),
          })
          .option("servers", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.scan-servers"),
          }),
      run(async (context, { path, user, servers }) => {
        const credentials =
          user === undefined
            ? {}
            : {
                user,
                password: await promptLine(context, `${say(context.language, "admin.scans.password")}: `),
              };
        const value = await context.client.call("PUT /api/v1/scanning", {
          body: {
            folder: {
              path,
              ...credentials,
              ...(servers === undefined ? {} : { servers: servers.split(",") }),
            },
          },
        });
        return {
          value,
          lines: [say(context.language, "cli.scans-folder", { path: value.folder?.path ?? "" })],
        };
      }),
    )
    .command(
      "test <login>",
      say(language, "cli.help.scan.test"),
      (y) => y.positional("login", { type: "string", demandOption: true }),
      run(async (context, { login }) => {
        const value = await context.client.call("POST /api/v1/scanning/trial", { body: { login } });
        return { value, lines: [say(context.language, "cli.scan-tested", value)] };
      }),
    );

const splitList = (typed: string | undefined): string[] | undefined => typed?.split(/[\s,]+/).filter(Boolean);

const addSiteSubcommands = (scan: Cli, run: RunCommand, language: Language): Cli =>
  scan
    .command(
      "searchable [state]",
      say(language, "cli.help.scan.searchable"),
      (y) => y.positional("state", { type: "string", choices: ["on", "off"] }),
      run(async (context, { state }) => {
        const value =
          state === undefined
            ? await context.client.call("GET /api/v1/scanning", {})
            : await context.client.call("PUT /api/v1/scanning", { body: { searchable: state === "on" } });
        const lines = [say(context.language, `admin.scans.searchable.${value.searchable ? "on" : "off"}`)];
        if (!value.canRecognize) lines.push(say(context.language, "admin.scans.searchable.missing"));
        return { value, lines };
      }),
    )
    .command(
      "allow",
      say(language, "cli.help.scan.allow"),
      (y) =>
        y
          .option("webdav", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.scan-webdav"),
          })
          .option("recipients", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.scan-recipients"),
          }),
      run(async (context, { webdav, recipients }) => {
        const body = defined({ cloudServers: splitList(webdav), recipients: splitList(recipients) });
        const value =
          Object.keys(body).length === 0
            ? await context.client.call("GET /api/v1/scanning", {})
            : await context.client.call("PUT /api/v1/scanning", { body });
        const lines = [
          say(context.language, "cli.scans-webdav", { list: value.cloudServers.join(", ") || "–" }),
          say(context.language, "cli.scans-recipients", { list: value.recipients.join(", ") || "–" }),
        ];
        return { value, lines };
      }),
    );

const addScannerSubcommands = (scan: Cli, run: RunCommand, language: Language): Cli =>
  scan
    .command(
      "scanner <name>",
      say(language, "cli.help.scan.scanner"),
      (y) => {
        const stringOption = (name: "address" | "terminal" | "escl" | "mail") =>
          ({
            type: "string",
            requiresArg: true,
            describe: say(language, `cli.option.scan-${name}`),
          }) as const;
        return y
          .positional("name", { type: "string", demandOption: true })
          .option("address", stringOption("address"))
          .option("terminal", stringOption("terminal"))
          .option("escl", stringOption("escl"))
          .option("mail", stringOption("mail"))
          .option("ftp", { type: "boolean", describe: say(language, "cli.option.scan-ftp") })
          .option("ifax", { type: "boolean", describe: say(language, "cli.option.scan-ifax") });
      },
      run(async (context, { name, address, terminal, escl, mail, ftp, ifax }) => {
        const password = ftp
          ? await promptLine(context, `${say(context.language, "admin.scanner.password")}: `)
          : undefined;
        const fields = Object.entries({ address, terminal, escl, mail, password, ifax }).filter(
          ([, value]) => value !== undefined,
        );
        const value = await context.client.call("PUT /api/v1/scanning/scanners/{scanner}", {
          params: { scanner: name },
          body: Object.fromEntries(fields),
        });
        return { value, lines: [say(context.language, "cli.scanner-set", { name })] };
      }),
    )
    .command(
      "remove-scanner <name>",
      say(language, "cli.help.scan.remove-scanner"),
      (y) => y.positional("name", { type: "string", demandOption: true }),
      run(async (context, { name }) => {
        const value = await context.client.call("DELETE /api/v1/scanning/scanners/{scanner}", {
          params: { scanner: name },
        });
        return { value, lines: [say(context.language, "cli.scanner-removed", { name })] };
      }),
    );
