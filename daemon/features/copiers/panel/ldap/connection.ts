// One connection of a copier: reads its LDAP messages one at a time, starts TLS, and closes it when it is idle.
import type { Socket } from "node:net";
import { TLSSocket } from "node:tls";
import type { Core } from "#core.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { isFault } from "#runtime/faults.ts";
import { acceptTls, type Tls } from "#runtime/network/tls.ts";
import { LdapConversation, type PanelClient } from "./conversation.ts";
import {
  decodeRequest,
  encodeDisconnection,
  encodeResponse,
  type LdapRequest,
  type LdapResponse,
  measureMessage,
  oids,
} from "./messages.ts";

export interface ConnectionParts extends Pick<Core, "clock" | "log"> {
  readonly tls: Tls | undefined;
}

/** A whole request has to arrive within this time of the last one. Single bytes do not prolong it. */
export const idleMs = 120_000;
/** The same for the first request, with its TLS handshake. */
export const firstRequestMs = 15_000;

export class LdapConnection {
  readonly #parts: ConnectionParts;
  readonly #client: PanelClient;
  readonly #conversation: LdapConversation;
  #socket: Socket;
  #isInHandshake = false;
  #received: Buffer = Buffer.alloc(0);
  #cancelDeadline: () => void = () => undefined;

  constructor(socket: Socket, client: PanelClient, parts: ConnectionParts) {
    this.#parts = parts;
    this.#client = client;
    this.#conversation = new LdapConversation(client);
    this.#socket = socket;
  }

  start(isEncrypted: boolean): void {
    this.#socket.on("error", () => this.close());
    this.#socket.once("close", () => this.#cancelDeadline());
    this.#closeAfter(firstRequestMs);
    if (isEncrypted) this.#startTls();
    else this.#socket.on("data", this.#receive);
  }

  close(): void {
    this.#cancelDeadline();
    this.#socket.destroy();
  }

  #closeAfter(ms: number): void {
    this.#cancelDeadline();
    this.#cancelDeadline = this.#parts.clock.after(ms, () => this.close());
  }

  #startTls(): void {
    const { tls, clock } = this.#parts;
    const reportFailure = (): void => void this.#client.report("tls-failed");
    const plain = this.#socket.off("data", this.#receive).once("close", reportFailure);
    if (!tls) return this.close();
    this.#isInHandshake = true;
    acceptTls(plain, { tls, clock }, (secured) => {
      this.#isInHandshake = false;
      // Some clients check the certificate after the handshake, so only a request shows that they accept it.
      secured.once("data", () => plain.off("close", reportFailure));
      this.#socket = secured.on("data", this.#receive);
    });
  }

  readonly #receive = (chunk: Buffer): void => {
    this.#received = Buffer.concat([this.#received, chunk]);
    this.#socket.pause();
    this.#answerReceived().then(
      () => this.#socket.writable && !this.#isInHandshake && this.#socket.resume(),
      (error: unknown) => {
        this.#parts.log.error("an LDAP connection failed", { error });
        this.close();
      },
    );
  };

  async #answerReceived(): Promise<void> {
    while (this.#socket.writable) {
      const length = measureMessage(this.#received);
      if (length === "incomplete") return;
      if (length === "malformed") return this.#disconnect("The message is not LDAP, or is too long.");
      const request = decodeRequest(this.#received.subarray(0, length));
      if (!request) return this.#disconnect("The request is malformed.");
      this.#received = this.#received.subarray(length);
      await this.#serve(request);
      if (this.#received.length > 0) await yieldToEventLoop();
    }
  }

  async #serve(request: LdapRequest): Promise<void> {
    if (request.operation.kind === "unbind" || !this.#client.isCurrent()) return this.close();
    if (request.operation.kind === "abandon") return;
    this.#closeAfter(idleMs);
    const response = await this.#answer(request);
    if (!this.#socket.writable) return;
    const bytes = encodeResponse(request, response);
    // Nothing more is read from a client that does not read its responses.
    if (response.oid !== oids.startTls)
      return new Promise((resolve) => this.#socket.write(bytes, () => resolve()));
    // Requests that came in the clear behind StartTLS must not count as encrypted.
    if (this.#received.length > 0)
      return this.#disconnect("A request followed StartTLS before its response.");
    this.#socket.write(bytes);
    this.#startTls();
  }

  async #answer(request: LdapRequest): Promise<LdapResponse> {
    try {
      return await this.#conversation.answer(request, this.#socket instanceof TLSSocket);
    } catch (error) {
      if (!isFault(error)) throw error;
      this.#parts.log.warn("a copier's request was not answered", { error });
      return { result: "unavailable", message: "Try again in a moment." };
    }
  }

  #disconnect(reason: string): void {
    this.#socket.end(encodeDisconnection(reason), () => this.close());
  }
}
