// Command `transfer`: lets users give credit to each other, or stops it.
import { command, onOrOff } from "#cli/declare.ts";

export const transferCommand = command("transfer <state>", {
  options: { state: onOrOff.as("open") },
  route: "PUT /api/v1/transfers",
  json: (_, { open }) => ({ open }),
  show: ({ say }, _, { open }) => say(open ? "cli.transfers-on" : "cli.transfers-off"),
});
