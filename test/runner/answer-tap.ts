// Observes what the API of this process answers. The box needs no switch for that, because fastify announces
// each of its instances on a diagnostics channel.
import { subscribe } from "node:diagnostics_channel";
import type { ServerResponse } from "node:http";
import { StringDecoder } from "node:string_decoder";
import type { FastifyInstance } from "fastify";

/** One JSON value as it was sent: a whole body, or one line of a stream. */
export interface SentAnswer {
  /** Such as `GET /api/v1/users/{login}`. A request that matches no route has its own path. */
  readonly route: string;
  readonly status: number;
  readonly type: string;
  readonly text: string;
}

/** Calls `report` with every answer in JSON of each server that is built from now on. */
export function tapAnswers(report: (answer: SentAnswer) => void): void {
  subscribe("fastify.initialization", (message) => {
    (message as { fastify: FastifyInstance }).fastify.addHook("onSend", (request, reply, _body, done) => {
      const path = request.routeOptions.url?.replaceAll(/:(\w+)/g, "{$1}") ?? request.url;
      const [type = ""] = String(reply.getHeader("content-type")).split(";");
      if (path.startsWith("/api/v1/") && type.endsWith("json")) {
        const head = { route: `${request.method} ${path}`, status: reply.statusCode, type };
        followBody(reply.raw, type === "application/x-ndjson", (text) => report({ ...head, text }));
      }
      done();
    });
  });
}

/** Listens to the writes of the response, because reading a streamed body would change its pace. */
function followBody(response: ServerResponse, hasLines: boolean, report: (text: string) => void): void {
  const { write, end } = response;
  const decoder = new StringDecoder();
  let pending = "";
  const take = (chunk: unknown): void => {
    if (typeof chunk === "string" || Buffer.isBuffer(chunk)) pending += decoder.write(chunk);
    if (!hasLines) return;
    const lines = pending.split("\n");
    pending = lines.pop() ?? "";
    for (const line of lines) if (line !== "") report(line);
  };
  response.write = (...args: unknown[]) => {
    take(args[0]);
    return Reflect.apply(write, response, args);
  };
  response.end = (...args: unknown[]) => {
    take(args[0]);
    if (pending !== "") report(pending);
    pending = "";
    return Reflect.apply(end, response, args);
  };
}
