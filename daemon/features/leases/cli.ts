// The `lease` commands: the terms of leases, the true cost of a page, and the check of invoices.
import type { Cli, RunCommand } from "../../cli/context.ts";
import { type Language, say } from "../../words/index.ts";
import { addInvoiceCommands } from "./cli/invoices.ts";
import { addTermsCommands } from "./cli/terms.ts";

export const leaseCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(["lease", "leases"], say(language, "cli.help.lease"), (lease) =>
    addInvoiceCommands(addTermsCommands(lease, run, language), run, language).demandCommand(
      1,
      say(language, "cli.usage.verb"),
    ),
  );
