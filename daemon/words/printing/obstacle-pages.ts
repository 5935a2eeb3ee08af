// The page of the console at which each obstacle to printing is lifted.
import type { Obstacle } from "#domain/limits/print-terms.ts";

export const pagesOfObstacles: Readonly<Record<Obstacle, string>> = {
  suspension: "/admin/accounts?show=cannot-print",
  right: "/admin/who-may-what",
  rule: "/admin/rules",
  quota: "/admin/who-may-what",
  budget: "/admin/budgets",
  "stopped-budget": "/admin/budgets",
  credit: "/admin/who-may-what",
};
