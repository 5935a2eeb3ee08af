// Handles one LPD connection (RFC 1179). CUPS and Windows send the control file first; BSD sends the
// documents first. Removing jobs is refused, because LPD user names are not authenticated.
import type { JobId } from "#domain/ids.ts";
import { readBody } from "#runtime/network/whole-body.ts";
import { lpdAck, lpdNack, parseControlFile, parseLpdCommand, parseLpdSubcommand } from "./codec.ts";
import { type BufferedDocument, type LpdDocument, ReceivedJobs } from "./received-job.ts";
import type { LpdConnection } from "./wire.ts";

/** The parts of the box that an LPD connection uses. */
export interface LpdService {
  /** Says whether the queue exists and accepts documents. */
  takes(queue: string): boolean;
  /**
   * Submits a job; undefined if it is refused. If reading the document throws, the error propagates and the
   * job is discarded.
   */
  submit(
    queue: string,
    description: LpdDocument,
    document: AsyncIterable<Uint8Array>,
    address: string,
  ): Promise<JobId | undefined>;
  /** Buffers a document until its control file arrives; undefined if it is too large. */
  keep(document: AsyncIterable<Uint8Array>, bytes: number): Promise<BufferedDocument | undefined>;
  /** Describes a queue as text. */
  state(queue: string): string;
}

/** Enough for a few hundred documents with long names. CUPS sends one line per copy. */
const maxControlFileBytes = 64 * 1024;

/** Reads the client's single command and carries it out. Throws ClientGone, or any error from the service. */
export async function handleLpdConnection(connection: LpdConnection, service: LpdService): Promise<void> {
  const line = await connection.readLine();
  if (line === undefined) return;
  const command = parseLpdCommand(line);
  switch (command?.wants) {
    case "wake":
      return connection.reply(service.takes(command.queue) ? lpdAck : lpdNack);
    case "state":
      return connection.reply(service.state(command.queue));
    case "receive":
      if (!service.takes(command.queue)) return connection.reply(lpdNack);
      connection.reply(lpdAck);
      return receiveJobs(connection, service, command.queue);
    default:
      // Removal is refused: it needs proof of ownership, and an LPD user name is no proof.
      return connection.reply(lpdNack);
  }
}

async function receiveJobs(connection: LpdConnection, service: LpdService, queue: string): Promise<void> {
  const jobs = new ReceivedJobs({
    submit: (description, document) => service.submit(queue, description, document, connection.address),
    keep: (document, bytes) => service.keep(document, bytes),
  });
  try {
    for (let line = await connection.readLine(); line !== undefined; line = await connection.readLine()) {
      const part = parseLpdSubcommand(line);
      if (part === undefined || part.part === "abort") return connection.reply(part ? lpdAck : lpdNack);
      const { name, bytes } = part;
      if (part.part === "control" && (bytes === undefined || bytes > maxControlFileBytes))
        return connection.reply(lpdNack);
      connection.reply(lpdAck);
      const file = connection.readFile(bytes);
      const isAccepted = await (part.part === "control"
        ? jobs.takeControl(parseControlFile(await readBody(file)))
        : jobs.takeDocument(name, bytes, file));
      await file.drain();
      connection.reply(isAccepted ? lpdAck : lpdNack);
    }
    await jobs.finish();
  } finally {
    await jobs.close();
  }
}
