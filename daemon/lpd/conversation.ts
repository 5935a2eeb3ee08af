// Conducts one conversation with an LPD client (RFC 1179). CUPS and Windows send the control file first, BSD the documents. No job can be
// removed by LPD: a name proves nothing.
import { type ControlFile, no, readCommand, readControl, readPart, yes } from "./codec.ts";
import type { IncomingFile, LpdConnection } from "./wire.ts";

/** A document whose control file is still to come. */
export interface BufferedDocument {
  read(): AsyncIterable<Uint8Array>;
  close(): Promise<void>;
}

/** Parts of the box that a conversation needs. */
export interface LpdService {
  /** Says whether there is such a queue that takes documents. */
  takes(queue: string): boolean;
  /** False: refused. What reading the document throws is thrown on, and nothing is left of it. */
  submit(queue: string, described: ControlFile, document: AsyncIterable<Uint8Array>, address: string): Promise<boolean>;
  /** undefined: too large to be kept. */
  keep(document: AsyncIterable<Uint8Array>, bytes: number): Promise<BufferedDocument | undefined>;
  /** Describes a queue and its jobs as text. */
  state(queue: string, asked: { readonly long: boolean; readonly about: readonly string[]; readonly address: string }): string;
}

/** Some hundred documents with long names; CUPS sends a line for each copy. */
const longestControl = 64 * 1024;
/** A job of BSD's has no more (RFC 1179 §6: dfA to dfz). */
const mostKept = 52;

/** Reads a client's one command and carries it out. Throws ClientGone, and what the service throws. */
export async function converse(wire: LpdConnection, service: LpdService): Promise<void> {
  const line = await wire.line();
  if (line === undefined) return;
  const command = readCommand(line);
  switch (command?.wants) {
    case "wake":
      return wire.say(service.takes(command.queue) ? yes : no);
    case "state":
      return wire.say(service.state(command.queue, { ...command, address: wire.address }));
    case "receive":
      if (!service.takes(command.queue)) return wire.say(no);
      wire.say(yes);
      return receive(wire, service, command.queue);
    default:
      // Jobs are removed by who proves to own them, and a name proves nothing.
      return wire.say(no);
  }
}

async function receive(wire: LpdConnection, service: LpdService, queue: string): Promise<void> {
  const kept = new Map<string, BufferedDocument>();
  /** Documents that a control file told of, and that are still to come. */
  let awaited = new Map<string, ControlFile>();
  /** Part of the last job was taken. A client that hears no sends all of a job again, which must not be printed twice. */
  let someTaken = false;
  const submit = async (described: ControlFile, document: AsyncIterable<Uint8Array>): Promise<boolean> => {
    const taken = await service.submit(queue, described, document, wire.address);
    someTaken ||= taken;
    return taken;
  };

  const control = async (file: IncomingFile): Promise<boolean> => {
    awaited = readControl(await wholeOf(file));
    someTaken = false;
    let taken = awaited.size > 0;
    for (const [name, described] of awaited) {
      const document = kept.get(name);
      if (!document) continue;
      taken = (await submit(described, document.read())) && taken;
      awaited.delete(name);
      kept.delete(name);
      await document.close();
    }
    return taken || someTaken;
  };

  const document = async (name: string, bytes: number | undefined, file: IncomingFile): Promise<boolean> => {
    // Not every client calls its document as it said.
    const [told = name] = awaited.has(name) ? [name] : awaited.keys();
    const described = awaited.get(told);
    awaited.delete(told);
    if (described) return (await submit(described, file)) || someTaken;
    const held = bytes === undefined || kept.size >= mostKept || kept.has(name) ? undefined : await service.keep(file, bytes);
    if (held) kept.set(name, held);
    return held !== undefined;
  };

  try {
    for (let line = await wire.line(); line !== undefined; line = await wire.line()) {
      const part = readPart(line);
      if (part === undefined || part.part === "abort") return wire.say(part ? yes : no);
      const { name, bytes } = part;
      if (part.part === "control" && (bytes === undefined || bytes > longestControl)) return wire.say(no);
      wire.say(yes);
      const file = wire.file(bytes);
      const taken = part.part === "control" ? await control(file) : await document(name, bytes, file);
      await file.drain();
      wire.say(taken ? yes : no);
    }
  } finally {
    for (const each of kept.values()) await each.close();
  }
}

async function wholeOf(file: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of file) chunks.push(chunk);
  return Buffer.concat(chunks);
}
