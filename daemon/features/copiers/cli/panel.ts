// Command `copier panel`: sign-in on a copier's own panel.
import { type Context, choice, command, flag, type Lines, noun } from "#cli/declare.ts";
import { cardNotations, panelMakes } from "#domain/printers/copier-panel.ts";
import type { PanelView } from "../routes/panel.ts";

export const panelCommands = noun("panel", [
  command("set <name>", {
    options: {
      make: choice(panelMakes, "panel.make"),
      cards: choice(cardNotations, "panel.cards"),
      "new-secret": flag("panel.secret.new"),
    },
    route: "PUT /api/v1/copiers/{copier}/panel",
    show: describePanel,
  }),
  command("show <name>", { route: "GET /api/v1/copiers/{copier}/panel", show: describePanel }),
  command("try <name>", {
    help: "panel.trial.start.admitted",
    options: { lock: flag("panel.trial.start.refused") },
    route: "POST /api/v1/copiers/{copier}/panel/trial",
    input({ lock }, context) {
      const part = lock ? "refused" : "admitted";
      context.print(context.say(`panel.trial.now.${part}`));
      return { part } as const;
    },
    show: describeTrial,
  }),
  command("off <name>", {
    help: "panel.off",
    route: "DELETE /api/v1/copiers/{copier}/panel",
    done: "panel.off.done",
  }),
]);

function describeTrial({ say }: Context, { trial, control }: PanelView): string {
  const lock = trial?.locked === undefined ? "admitted" : trial.locked ? "locked" : "open";
  return `${say(`panel.trial.${trial ? lock : "none"}`)} ${say(`copier.control.${control}`)}.`;
}

function describePanel(context: Context, panel: PanelView): Lines {
  const { say, table } = context;
  const { menus, fields, secret, problem, lastRequest } = panel;
  return [
    menus,
    table(fields, [
      ["panel.field", "label"],
      ["panel.value", ({ value }) => value ?? "–"],
    ]),
    secret && say("panel.secret.once"),
    say("panel.logout"),
    problem && say(`panel.problem.${problem}`),
    lastRequest && say("panel.last", { outcome: say(`panel.outcome.${lastRequest.outcome}`) }),
    lastRequest?.betterCards && say("panel.cards.better", { notation: `--cards ${lastRequest.betterCards}` }),
    describeTrial(context, panel),
  ];
}
