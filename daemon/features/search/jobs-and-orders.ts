// Finds jobs and the print room's orders for the search.
import { findJobsByNumber, findLiveJob, resolveJobId } from "#features/jobs/index.ts";
import { userNameOf } from "#http/person-names.ts";
import { jobRef } from "#http/schemas/shapes.ts";
import { say } from "#words/index.ts";
import { createOrderSearch } from "#words/printing/order-search.ts";
import { orderStateKeyOf } from "#words/printing/order-state.ts";
import { type Finder, joinDetails, maxResultsOfKind } from "./finder.ts";
import type { SearchResultView } from "./routes.ts";

/** Finds a waiting or ended job by its number, or by the number on its watermark. */
export const findJobs: Finder = (core, text, { language }) => {
  const { accounting, books } = core;
  const ref = jobRef.safeParse(text).data;
  if (!ref || "id" in ref) return [];
  const id = "number" in ref ? findJobsByNumber(core, ref)[0] : resolveJobId(core, ref);
  if (!id) return [];
  const ownerId = findLiveJob(core, ref)?.sender.user;
  const owner = ownerId
    ? accounting.query({ name: "user", id: ownerId })?.name
    : userNameOf(core, books.endedJob(id) ?? {}).userName;
  const number = "number" in ref ? text : ref.watermark;
  const title = say(language, "number" in ref ? "admin.job" : "admin.find.watermark", { number });
  return [{ kind: "job", id: number, title, detail: owner ?? "", isExact: true }];
};

export const findOrders: Finder = ({ accounting }, text, { language }) => {
  const search = createOrderSearch(text);
  const orders = accounting
    .query({ name: "orders" })
    .toSorted((a, b) => Number(search.hasNumber(b)) - Number(search.hasNumber(a)));
  const found: SearchResultView[] = [];
  for (const order of orders) {
    const { id, title, number, state, unfinished = false } = order;
    const owner = accounting.query({ name: "user", id: order.user });
    if (!owner || !search.matches({ ...order, name: owner.name, login: owner.login })) continue;
    const detail = joinDetails(
      number !== undefined && say(language, "order.number", { number: String(number) }),
      owner.name,
      say(language, orderStateKeyOf({ state, unfinished })),
    );
    found.push({ kind: "order", id, title, detail, ...(search.hasNumber(order) && { isExact: true }) });
    if (found.length === maxResultsOfKind) break;
  }
  return found;
};
