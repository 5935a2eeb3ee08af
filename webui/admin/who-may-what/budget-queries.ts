// The query for all budgets, and the address of one in the console.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";

export const budgetsQuery = queryOptions({
  queryKey: ["budgets"],
  queryFn: () => callApi("GET /api/v1/budgets"),
});

export const budgetUrl = (purse: string): string => `/admin/budgets/${encodeURIComponent(purse)}`;
