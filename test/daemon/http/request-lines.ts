// Sends requests that are written as one line, such as "DELETE groups/Art", and are answered in English.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import type { ConsequencesView } from "#http/schemas/consequences.ts";
import { type ApiAnswer, type Endpoint, requestApi, type ServedBox } from "./api-fixture.ts";

export function ask(caller: Endpoint, line: string, body?: object): Promise<ApiAnswer> {
  const [method = "", path = ""] = line.split(" ");
  const headers = { "accept-language": "en", "idempotency-key": randomUUID() };
  return requestApi(caller, method, `/api/v1/${path}`, { body, headers });
}

/** Sends a request that must succeed. */
export async function change(it: ServedBox, line: string, body?: object): Promise<ApiAnswer> {
  const answer = await ask(it.web, line, body);
  assert.equal(answer.status, 200, `${line}: ${answer.text}`);
  return answer;
}

export async function undo(it: ServedBox, { headers }: ApiAnswer): Promise<void> {
  assert.ok(headers["quoin-undo"], "an undo is offered");
  await change(it, "POST undo", { act: headers["quoin-undo"] });
}

export const listSentences = ({ harms, lines }: ConsequencesView): string[] =>
  [...harms, ...lines].map(({ sentence }) => sentence);
