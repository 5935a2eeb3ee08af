// The query for all budgets, and the address of one in the console.
import { apiQuery } from "../../shared/queries.ts";

export const budgetsQuery = apiQuery("GET /api/v1/budgets");

export const budgetUrl = (purse: string): string => `/admin/budgets/${encodeURIComponent(purse)}`;
