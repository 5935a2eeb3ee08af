// Command `copier`: copiers beside terminals, whose copies, scans and faxes are counted.
import { readFile } from "node:fs/promises";
import { defined } from "../domain/defined.ts";
import { codeResets, copierInterfaces } from "../domain/copier.ts";
import type { BoxId } from "../domain/ids.ts";
import { type Language, say } from "../words/index.ts";
import { type Cli, type Context, type RunCommand, Usage } from "./context.ts";
import { table } from "./table.ts";

export const copierCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("copier", say(language, "cli.help.copier"), (copier) => copierVerbs(copier, run, language));

const named = (y: Cli) => y.positional("name", { type: "string", demandOption: true });

async function boxNamed({ client, language }: Context, name: string): Promise<BoxId> {
  const { boxes } = await client.call("GET /api/v1/copiers", {});
  const box = boxes.find((each) => each.name === name);
  if (!box) throw new Usage(say(language, "cli.usage.copier-box", { boxes: boxes.map((each) => each.name).join(", ") }));
  return box.id as BoxId;
}

const copierVerbs = (copier: Cli, run: RunCommand, language: Language): Cli =>
  copier
    .command(
      "list",
      say(language, "cli.help.copier.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/copiers", {});
        const head = (["thing.copier", "copier.address", "thing.terminal", "copier.control"] as const).map((key) =>
          say(context.language, key),
        );
        const rows = value.copiers.map(({ name, address, terminal = "", control }) => [
          ...[name, address, terminal, say(context.language, `copier.control.${control}`)],
        ]);
        return { value, lines: rows.length === 0 ? [say(context.language, "cli.no-copiers")] : table(head, rows) };
      }),
    )
    .command(
      "set <name>",
      say(language, "cli.help.copier.set"),
      (y) => {
        const text = (key: "address" | "terminal" | "printer" | "profile" | "module" | "price" | "title" | "box") =>
          ({ type: "string", requiresArg: true, describe: say(language, `cli.option.copier.${key}`) }) as const;
        return named(y)
          .option("address", text("address"))
          .option("terminal", text("terminal"))
          .option("printer", text("printer"))
          .option("interface", { choices: copierInterfaces, requiresArg: true, describe: say(language, "cli.option.copier.interface") })
          .option("profile", text("profile"))
          .option("module", text("module"))
          .option("price", text("price"))
          .option("title", text("title"))
          .option("counted-by", text("box"));
      },
      run(async (context, { name, address, terminal, printer, interface: way, profile, module, price, title, "counted-by": box }) => {
        const id = box === undefined ? undefined : await boxNamed(context, box);
        const body = defined({ address, terminal, printer, interface: way, profile, module, price, title, box: id });
        const value = await context.client.call("PUT /api/v1/copiers/{copier}", { params: { copier: name }, body });
        return {
          value,
          lines: [say(context.language, `cli.copier-set`, { name, control: say(context.language, `copier.control.${value.control}`) })],
        };
      }),
    )
    .command(
      "try <name>",
      say(language, "cli.help.copier.try"),
      (y) => named(y).option("lock", { type: "boolean", default: false, describe: say(language, "cli.option.copier.lock") }),
      run(async (context, { name, lock }) => {
        context.print(say(context.language, lock ? "admin.copier.lock.now" : "admin.copier.trial.now"));
        const body = lock ? ({ part: "stopped", made: 10 } as const) : ({ part: "counted", made: 3 } as const);
        const value = await context.client.call("POST /api/v1/copiers/{copier}/trial", { params: { copier: name }, body });
        const { made = 0, counted = 0 } = value.trial ?? {};
        const control = say(context.language, `copier.control.${value.control}`);
        return { value, lines: [say(context.language, "cli.copier-tried", { made, counted, control })] };
      }),
    )
    .command(
      "codes <name> <file>",
      say(language, "cli.help.copier.codes"),
      (y) =>
        named(y)
          .positional("file", { type: "string", demandOption: true })
          .option("read", { type: "boolean", default: false, describe: say(language, "cli.option.copier.read") })
          .option("reset", { choices: codeResets, requiresArg: true, describe: say(language, "cli.option.copier.reset") }),
      run(async (context, { name, file, read, reset }) => {
        const params = { copier: name };
        if (!read && reset === undefined) {
          await context.client.save("GET /api/v1/copiers/{copier}/codes", { params }, file);
          return { value: { file }, lines: [say(context.language, "cli.voucher.written", { file })] };
        }
        const document = await readFile(file).catch(() => {
          throw new Usage(say(context.language, "cli.usage.file", { file }));
        });
        const value = await context.client.call("POST /api/v1/copiers/{copier}/codes", { params, query: defined({ reset }), document });
        const { pages: n, unknown } = value;
        const others = say(context.language, "admin.copier.codes.unknown", { n: unknown.length, codes: unknown.join(", ") });
        const done = value.repeat
          ? say(context.language, "admin.copier.codes.repeat")
          : say(context.language, "admin.copier.codes.done", { n });
        return { value, lines: [done, ...(unknown.length > 0 ? [others] : [])] };
      }),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.copier.remove"),
      named,
      run(async (context, { name }) => {
        const value = await context.client.call("DELETE /api/v1/copiers/{copier}", { params: { copier: name } });
        return { value, lines: [say(context.language, "cli.removed", { name })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));
