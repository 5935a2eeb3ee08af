// The `sim` commands, which simulate presenting a card, pressing keypad keys and inserting coins. They work
// only if the settings enable simulated devices.
import { amount, command, noun, text } from "#cli/declare.ts";

const terminal = text("cli.option.terminal").required();

export const simCommands = noun("sim", [
  command("card <number>", {
    options: { terminal },
    route: "POST /api/v1/terminals/{terminal}/card",
    show: (_, screen) => screen.lines,
  }),
  command("key <keys>", {
    options: { terminal },
    route: "POST /api/v1/terminals/{terminal}/keys",
    show: (_, screen) => screen.lines,
  }),
  command("coin <amount>", {
    options: { amount: amount(), terminal },
    route: "POST /api/v1/terminals/{terminal}/coins",
    done: "cli.sim.coin",
  }),
]);
