// What `--dry-run` does for a rehearsable route: it asks the box what the request would change.
import type { RehearsableRoute } from "#contract.ts";
import { listConsequences, type WordedConsequences } from "#words/consequences.ts";
import { previewRouteOf } from "#words/preview-route.ts";
import type { Context, Output } from "./context.ts";

/** The client, for routes that the contract does not list. */
interface PreviewClient {
  call(route: string, input: unknown): Promise<unknown>;
}

export async function previewRequest(
  context: Context,
  route: RehearsableRoute,
  input: object,
): Promise<Output> {
  const client: PreviewClient = context.client;
  const value = (await client.call(previewRouteOf(route), input)) as WordedConsequences;
  return { value, lines: listConsequences(context.language, value) };
}
