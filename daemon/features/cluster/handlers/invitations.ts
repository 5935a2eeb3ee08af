// Boxes that are expected, from a list of names and places.
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { readSheetApart } from "../../../runtime/sheets/sheet-reader.ts";
import type { invitationRoutes } from "../routes/invitations.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { ClusterContext } from "../service.ts";
import { boxesIn } from "../invitation-list.ts";

export const invitationHandlers: Handlers<typeof invitationRoutes, ClusterContext> = {
  "GET /api/v1/cluster/invitations": ({ cluster }) => ({
    boxes: [...cluster.invitations()].sort((a, b) => a.name.localeCompare(b.name)),
  }),

  "POST /api/v1/cluster/invitations": async ({ cluster, clock }, { document, by }) => {
    const rows = await readSheetApart(document, clock);
    if (typeof rows === "string") return refuse("bad-input", { field: "file", detail: `list-${rows}` });
    const boxes = boxesIn(rows.map(({ cells }) => cells));
    if (boxes.length === 0) return refuse("bad-input", { field: "file", detail: "list-empty" });
    const made = await cluster.invite(boxes, by);
    if (isRefusal(made)) return made;
    return { until: made.until, boxes: boxes.map((box, at) => ({ ...box, token: made.tokens[at] ?? "" })) };
  },

  "DELETE /api/v1/cluster/invitations/{name}": async ({ cluster }, { params, by }) =>
    (await cluster.uninvite(params.name, by)) ?? { done: true },
};
