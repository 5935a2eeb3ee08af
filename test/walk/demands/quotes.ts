// A release reserves no more than the price that was shown, and a completed print costs what was reserved.
import type { Demand } from "../demand.ts";
import { isDone, isRequest } from "../steps.ts";

export const quotes: Demand = {
  async watch(site, action, complain) {
    if (!isRequest(action) || !action.route.endsWith("/release")) return undefined;
    const { params, body } = action;
    // The price of a print room's order was reserved earlier, when its owner accepted it.
    if ((await site.read("GET /jobs/{job}", { params }))?.order !== undefined) return undefined;
    return async (answer) => {
      if (!isDone(answer)) return;
      const { reserved, impressions } = answer.json;
      if (body.shown !== undefined && reserved > body.shown)
        complain("more is reserved than was shown", { reserved, shown: body.shown });
      if (body.printer) await site.outwaitFolderPrint(params?.["job"], body.printer);
      const job = await site.read("GET /jobs/{job}", { params });
      if (
        job?.state === "completed" &&
        (job.charged > reserved ||
          job.impressions !== impressions ||
          (job.charged < reserved && !job.offered))
      )
        complain("a completed print differs from its quote", { quote: answer.json, job });
    };
  },
};
