// Command `job reroute`, which sends the jobs of a stopped printer to a working one.
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { type Language, say } from "../../../words/index.ts";

export const withRerouteCommand = (job: Cli, run: RunCommand, language: Language): Cli =>
  job.command(
    "reroute <printer> <to>",
    say(language, "cli.help.job.reroute"),
    (y) =>
      y
        .positional("printer", { type: "string", demandOption: true })
        .positional("to", { type: "string", demandOption: true }),
    run((context, { printer, to }) => reroute(context, printer, to)),
  );

async function reroute(context: Context, printer: string, to: string): Promise<Output> {
  const { client, language } = context;
  const params = { printer };
  const plan = await client.call("GET /api/v1/printers/{printer}/rerouting", { params, query: { to } });
  if (plan.total === 0) return { value: { jobs: [], gone: [] }, lines: [say(language, "reroute.nothing")] };
  const value = await client.call("POST /api/v1/printers/{printer}/rerouting", {
    params,
    body: { to, jobs: plan.jobs.map(({ id }) => id) },
    once: context.newKey(),
  });
  const sent = value.jobs.filter(({ kept }) => !kept).length;
  const more = plan.total - plan.jobs.length;
  const lines = plan.jobs.map(({ id, number }) => {
    const job = value.jobs.find((each) => each.id === id);
    const outcome = job && (job.kept?.sentence ?? context.money(job.price ?? 0));
    return `${number}  ${outcome ?? say(language, "reroute.kept.gone")}`;
  });
  return {
    value,
    lines: [
      say(language, "reroute.sent", { n: sent, printer: to }),
      ...lines,
      ...(more > 0 ? [say(language, "reroute.more", { n: more })] : []),
    ],
    ...(sent < plan.total ? { code: 1 } : {}),
  };
}
