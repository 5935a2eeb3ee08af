// The `reader` commands: manage reader profiles (how a reader formats card numbers), and add USB or network
// readers to terminals.

import type { Cli, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import type { PluggedInView } from "../routes/readers.ts";

export const readerCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("reader", say(language, "cli.help.reader"), (reader) =>
    addProfileSubcommands(
      addPluggedInSubcommands(addDeviceSubcommands(reader, run, language), run, language),
      run,
      language,
    ).demandCommand(1, say(language, "cli.usage.verb")),
  );

const withNameArgument = (y: Cli) => y.positional("name", { type: "string", demandOption: true });
const withTerminalArgument = <A>(y: import("yargs").Argv<A>) =>
  y.positional("terminal", { type: "string", demandOption: true });

function addProfileSubcommands(reader: Cli, run: RunCommand, language: Language): Cli {
  return reader
    .command(
      "list",
      say(language, "cli.help.reader.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/reader-profiles", {});
        const rows = value.profiles.map(({ name, sentence }) => [name, sentence]);
        const head = [say(context.language, "thing.reader-profile"), ""];
        return {
          value,
          lines: rows.length === 0 ? [say(context.language, "cli.reader.none")] : formatTable(head, rows),
        };
      }),
    )
    .command(
      "learn <name> <terminal>",
      say(language, "cli.help.reader.learn"),
      (y) =>
        withTerminalArgument(withNameArgument(y)).option("card", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.card-number"),
        }),
      run(async (context, { name, terminal, card }) => {
        context.io.stderr.write(`${say(context.language, "cli.reader.show-card", { terminal })}\n`);
        const found = await context.client.call("POST /api/v1/terminals/{terminal}/forms", {
          params: { terminal },
          body: defined({ number: card }),
        });
        const [bestForm] = found.forms;
        if (!bestForm) return { value: found, lines: [found.sentence], code: 1 };
        const value = await context.client.call("PUT /api/v1/reader-profiles/{profile}", {
          params: { profile: name },
          body: { form: bestForm.form },
        });
        return { value, lines: [say(context.language, "cli.reader.learnt", { name, form: value.sentence })] };
      }),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.reader.remove"),
      withNameArgument,
      run(async (context, { name }) => {
        const value = await context.client.call("DELETE /api/v1/reader-profiles/{profile}", {
          params: { profile: name },
        });
        return { value, lines: [say(context.language, "cli.reader.removed", { name })] };
      }),
    );
}

function addDeviceSubcommands(reader: Cli, run: RunCommand, language: Language): Cli {
  return reader
    .command(
      "use <name> <terminal> <device>",
      say(language, "cli.help.reader.use"),
      (y) =>
        withTerminalArgument(withNameArgument(y)).positional("device", {
          type: "string",
          demandOption: true,
        }),
      run(async (context, { name, terminal, device }) => {
        const value = await context.client.call("PATCH /api/v1/terminals/{terminal}/devices/{device}", {
          params: { terminal, device },
          body: { profile: name },
        });
        return {
          value,
          lines: [say(context.language, "cli.reader.used", { device: `${terminal}/${device}`, name })],
        };
      }),
    )
    .command(
      "connect <terminal> <address>",
      say(language, "cli.help.reader.connect"),
      (y) => withTerminalArgument(y).positional("address", { type: "string", demandOption: true }),
      run(async (context, { terminal, address }) => {
        const value = await context.client.call("POST /api/v1/terminals/{terminal}/devices", {
          params: { terminal },
          body: { address },
        });
        return { value, lines: [say(context.language, "cli.reader.connected", { terminal, address })] };
      }),
    );
}

/**
 * Returns a short id for a plugged-in device: its port, or its USB ids and serial number, such as 072f:2200.
 */
const deviceIdOf = ({ port, vendorId, productId, serialNumber }: PluggedInView): string =>
  port ?? [vendorId, productId, ...(serialNumber === undefined ? [] : [serialNumber])].join(":");

function addPluggedInSubcommands(reader: Cli, run: RunCommand, language: Language): Cli {
  return reader
    .command(
      "plugged-in",
      say(language, "cli.help.reader.plugged-in"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/discovery/devices", {});
        const rows = value.devices.map((device) => [deviceIdOf(device), device.driver, device.name ?? ""]);
        const head = [say(context.language, "cli.reader.id"), say(context.language, "cli.reader.driver"), ""];
        return {
          value,
          lines:
            rows.length === 0
              ? [say(context.language, "cli.reader.none-plugged-in")]
              : formatTable(head, rows),
        };
      }),
    )
    .command(
      "add <terminal> <id>",
      say(language, "cli.help.reader.add"),
      (y) => withTerminalArgument(y).positional("id", { type: "string", demandOption: true }),
      run(async (context, { terminal, id }) => {
        const response = await context.client.call("GET /api/v1/discovery/devices", {});
        const found = response.devices.find((device) => deviceIdOf(device) === id);
        if (!found)
          return {
            value: response,
            lines: [say(context.language, "cli.reader.not-plugged-in", { id })],
            code: 1,
          };
        const { driver, vendorId, productId, serialNumber, port } = found;
        const body = { driver, vendorId, productId, ...defined({ serialNumber, port }) };
        const value = await context.client.call("POST /api/v1/terminals/{terminal}/devices", {
          params: { terminal },
          body,
        });
        return { value, lines: [say(context.language, "cli.reader.added", { terminal, id })] };
      }),
    );
}
