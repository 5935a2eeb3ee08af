// Queries that several pages of the console share, each under one name: a list that is read twice is fetched once.
import { queryOptions } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";
import { inOrder } from "../../shared/names.ts";

/** Memory, disks and the like move without anybody being told; everything else comes by the live socket. */
export const slowlyMs = 30_000;

export const printersAsked = queryOptions({
  queryKey: ["printers"],
  queryFn: () => ask("GET /api/v1/printers"),
  select: ({ printers }) => inOrder(printers),
});
export const terminalsAsked = queryOptions({
  queryKey: ["terminals"],
  queryFn: () => ask("GET /api/v1/terminals"),
  refetchInterval: slowlyMs,
  select: ({ terminals }) => terminals,
});
export const statusAsked = queryOptions({
  queryKey: ["status"],
  queryFn: () => ask("GET /api/v1/status"),
  refetchInterval: slowlyMs,
});
