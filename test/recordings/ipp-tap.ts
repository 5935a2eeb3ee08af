// Stands between a box and an IPP printer, and describes the jobs that the box sends.
import { once } from "node:events";
import { createServer } from "node:http";
import { buffer } from "node:stream/consumers";
import { groupOf, textOf } from "#ipp-protocol/build.ts";
import { decode } from "#ipp-protocol/codec.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { freePort } from "#test/fakes/free-port.ts";
import type { PlayedPrinter } from "./exercise.ts";

export function describeAttribute({ name, values }: Attribute): string {
  const texts = values.map(({ value }) => {
    if (Array.isArray(value)) return `{${value.map(describeAttribute).join(" ")}}`;
    return typeof value === "object" ? Object.values(value).join("/") : value;
  });
  return `${name}=${texts}`;
}

export async function tapIpp(uri: string): Promise<PlayedPrinter & Disposable> {
  const sent: string[] = [];
  const headers = { "content-type": "application/ipp" };
  const forward = async (body: Buffer): Promise<Uint8Array> => {
    const { message, rest } = decode(body);
    sent.push(...(groupOf(message, tags.job)?.attributes.map(describeAttribute) ?? []));
    if (rest.length > 0) sent.push(`${textOf(groupOf(message, tags.operation), "document-format")}`);
    return (
      await fetch(uri.replace("ipp:", "http:"), { method: "POST", headers, body: Uint8Array.from(body) })
    ).bytes();
  };
  const server = createServer((request, response) => {
    buffer(request)
      .then(forward)
      .then(
        (answer) => response.writeHead(200, headers).end(answer),
        () => response.destroy(),
      );
  });
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  return {
    uri: `ipp://127.0.0.1:${port}/ipp/print`,
    takeSent: () => sent.splice(0),
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
