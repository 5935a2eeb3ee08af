// Command `job reroute`, which sends the jobs of a stopped printer to a working one.
import { type Context, command, type Output } from "#cli/declare.ts";

export const rerouteVerb = command("reroute <printer> <to>", {
  run: (context, { printer, to }) => reroute(context, printer, to),
});

async function reroute(context: Context, printer: string, to: string): Promise<Output> {
  const { client, say, money } = context;
  const params = { printer };
  const plan = await client.call("GET /api/v1/printers/{printer}/rerouting", { params, query: { to } });
  if (plan.total === 0) return { value: { jobs: [], gone: [] }, lines: say("reroute.nothing") };
  const value = await client.call("POST /api/v1/printers/{printer}/rerouting", {
    params,
    body: { to, jobs: plan.jobs.map(({ id }) => id) },
    once: context.newKey(),
  });
  const sent = value.jobs.filter(({ kept }) => !kept).length;
  const more = plan.total - plan.jobs.length;
  const lines = plan.jobs.map(({ id, number }) => {
    const job = value.jobs.find((each) => each.id === id);
    const notice = job?.colorEstimated ? ` · ${say("job.color-estimated.short")}` : "";
    const outcome = job && (job.kept?.sentence ?? money(job.price ?? 0) + notice);
    return `${number}  ${outcome ?? say("reroute.kept.gone")}`;
  });
  return {
    value,
    lines: [
      say("reroute.sent", { n: sent, printer: to }),
      ...lines,
      more > 0 && say("reroute.more", { n: more }),
    ],
    code: sent < plan.total ? 1 : 0,
  };
}
