// Wires the features into the API of a fake box. All parts are in one object, so that a test can replace any
// of them.
import type { Core } from "#core.ts";
import { createWebApp, joinHandlers, type Services } from "#features.ts";
import { executeApprovedActs } from "#http/approvals/carry-out.ts";
import type { WebApp } from "#http/web-app.ts";

type Intersection<Union> = (Union extends unknown ? (part: Union) => void : never) extends (
  whole: infer Whole,
) => void
  ? Whole
  : never;

/** The core of a box, and the services of all its features. */
export type BoxParts = Core & Intersection<Services[keyof Services]>;

const servicesOf = (parts: BoxParts): Services => new Proxy({} as Services, { get: () => parts });

export const webAppOf = (parts: BoxParts): WebApp => createWebApp(parts, servicesOf(parts));

export const carryOutApprovedActs = (parts: BoxParts): Promise<void> =>
  executeApprovedActs(parts, joinHandlers(servicesOf(parts)));
