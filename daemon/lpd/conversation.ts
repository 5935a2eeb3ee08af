// Conducts one conversation with an LPD client (RFC 1179). CUPS and Windows send the control file first, BSD the documents. No job can be
// removed by LPD: a name proves nothing.
import type { JobId } from "../domain/ids.ts";
import { no, readCommand, readControl, readPart, yes } from "./codec.ts";
import { type BufferedDocument, type LpdDocument, ReceivedJobs } from "./received-job.ts";
import type { LpdConnection } from "./wire.ts";

/** Parts of the box that a conversation needs. */
export interface LpdService {
  /** Says whether there is such a queue that takes documents. */
  takes(queue: string): boolean;
  /** undefined: refused. What reading the document throws is thrown on, and nothing is left of it. */
  submit(
    queue: string,
    described: LpdDocument,
    document: AsyncIterable<Uint8Array>,
    address: string,
  ): Promise<JobId | undefined>;
  /** undefined: too large to be kept. */
  keep(document: AsyncIterable<Uint8Array>, bytes: number): Promise<BufferedDocument | undefined>;
  /** Describes a queue and its jobs as text. */
  state(
    queue: string,
    asked: { readonly long: boolean; readonly about: readonly string[]; readonly address: string },
  ): string;
}

/** Some hundred documents with long names; CUPS sends a line for each copy. */
const longestControl = 64 * 1024;

/** Reads a client's one command and carries it out. Throws ClientGone, and what the service throws. */
export async function converse(wire: LpdConnection, service: LpdService): Promise<void> {
  const line = await wire.readLine();
  if (line === undefined) return;
  const command = readCommand(line);
  switch (command?.wants) {
    case "wake":
      return wire.reply(service.takes(command.queue) ? yes : no);
    case "state":
      return wire.reply(service.state(command.queue, { ...command, address: wire.address }));
    case "receive":
      if (!service.takes(command.queue)) return wire.reply(no);
      wire.reply(yes);
      return receive(wire, service, command.queue);
    default:
      // Jobs are removed by who proves to own them, and a name proves nothing.
      return wire.reply(no);
  }
}

async function receive(wire: LpdConnection, service: LpdService, queue: string): Promise<void> {
  const jobs = new ReceivedJobs({
    submit: (described, document) => service.submit(queue, described, document, wire.address),
    keep: (document, bytes) => service.keep(document, bytes),
  });
  try {
    for (let line = await wire.readLine(); line !== undefined; line = await wire.readLine()) {
      const part = readPart(line);
      if (part === undefined || part.part === "abort") return wire.reply(part ? yes : no);
      const { name, bytes } = part;
      if (part.part === "control" && (bytes === undefined || bytes > longestControl)) return wire.reply(no);
      wire.reply(yes);
      const file = wire.readFile(bytes);
      const taken = await (part.part === "control"
        ? jobs.takeControl(readControl(await wholeOf(file)))
        : jobs.takeDocument(name, bytes, file));
      await file.drain();
      wire.reply(taken ? yes : no);
    }
    await jobs.finish();
  } finally {
    await jobs.close();
  }
}

async function wholeOf(file: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of file) chunks.push(chunk);
  return Buffer.concat(chunks);
}
