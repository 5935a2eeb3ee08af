// Command `copier panel`: sign-in on a copier's own panel.
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { cardNotations, panelMakes } from "../../../domain/printers/copier-panel.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import type { PanelView } from "../routes/panel.ts";

const withName = (y: Cli) => y.positional("name", { type: "string", demandOption: true });

function describeTrial(language: Language, { trial, control }: PanelView): string {
  const lock = trial?.locked === undefined ? "admitted" : trial.locked ? "locked" : "open";
  return `${say(language, `panel.trial.${trial ? lock : "none"}`)} ${say(language, `copier.control.${control}`)}.`;
}

function describePanel({ language }: Context, value: PanelView): Output {
  const { menus, fields, secret, problem, lastRequest } = value;
  const head = [say(language, "panel.field"), say(language, "panel.value")];
  const betterCards = lastRequest?.betterCards;
  const lines = [
    ...menus,
    ...formatTable(
      head,
      fields.map((each) => [each.label, each.value ?? "–"]),
    ),
    secret && say(language, "panel.secret.once"),
    say(language, "panel.logout"),
    problem && say(language, `panel.problem.${problem}`),
    lastRequest &&
      say(language, "panel.last", { outcome: say(language, `panel.outcome.${lastRequest.outcome}`) }),
    betterCards && say(language, "panel.cards.better", { notation: `--cards ${betterCards}` }),
    describeTrial(language, value),
  ];
  return { value, lines: lines.filter((line) => line !== undefined) };
}

export const panelVerbs = (panel: Cli, run: RunCommand, language: Language): Cli =>
  panel
    .command(
      "set <name>",
      say(language, "cli.help.copier.panel.set"),
      (y) =>
        withName(y)
          .option("make", { choices: panelMakes, requiresArg: true, describe: say(language, "panel.make") })
          .option("cards", {
            choices: cardNotations,
            requiresArg: true,
            describe: say(language, "panel.cards"),
          })
          .option("new-secret", { type: "boolean", describe: say(language, "panel.secret.new") }),
      run(async (context, { name, make, cards, "new-secret": newSecret }) => {
        const request = { params: { copier: name }, body: defined({ make, cards, newSecret }) };
        return describePanel(
          context,
          await context.client.call("PUT /api/v1/copiers/{copier}/panel", request),
        );
      }),
    )
    .command(
      "show <name>",
      say(language, "cli.help.copier.panel.show"),
      withName,
      run(async (context, { name }) => {
        const params = { copier: name };
        return describePanel(
          context,
          await context.client.call("GET /api/v1/copiers/{copier}/panel", { params }),
        );
      }),
    )
    .command(
      "try <name>",
      say(language, "panel.trial.start.admitted"),
      (y) =>
        withName(y).option("lock", { type: "boolean", describe: say(language, "panel.trial.start.refused") }),
      run(async (context, { name, lock }) => {
        const part = lock ? "refused" : "admitted";
        context.print(say(context.language, `panel.trial.now.${part}`));
        const value = await context.client.call("POST /api/v1/copiers/{copier}/panel/trial", {
          params: { copier: name },
          body: { part },
        });
        return { value, lines: [describeTrial(context.language, value)] };
      }),
    )
    .command(
      "off <name>",
      say(language, "panel.off"),
      withName,
      run(async (context, { name }) => ({
        value: await context.client.call("DELETE /api/v1/copiers/{copier}/panel", {
          params: { copier: name },
        }),
        lines: [say(context.language, "panel.off.done")],
      })),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));
