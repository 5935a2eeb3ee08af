// The interface through which the HTTP server uses the features. `daemon/features.ts` implements it.
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { UserId } from "#domain/ids.ts";
import type { Language } from "#words/index.ts";
import type { RepeatedRequests } from "./admission/repeated-requests.ts";
import type { UploadAdmission } from "./admission/upload-admission.ts";
import type { SessionChecks } from "./cookies-and-csrf.ts";
import type { HandlerTable } from "./handler.ts";
import type { Route } from "./route.ts";

export type LanguageOfRequest = (request: FastifyRequest) => Language;

export interface WebApp {
  readonly routes: Readonly<Record<string, Route>>;
  readonly handlers: HandlerTable;
  readonly sessions: SessionChecks;
  readonly probes: Probes;
  /** One for all listeners of a box. */
  readonly uploads: UploadAdmission;
  readonly repeats: RepeatedRequests;
  /** Tells whether a host name is one of this box's own. */
  isOwnName(name: string): boolean;
  /** Whether other machines can reach the encrypted pages, and so must use them. Known before any port opens. */
  readonly demandsTls: boolean;
  /** Returns the origin of the encrypted pages for a browser that asked for this plain origin. */
  findEncryptedOrigin(asked: string): string;
  /** Tells whether the box is not set up yet: it is unclaimed and has no users. */
  isNew(): boolean;
  /** Calls `changed` when the condition of a printer changes. Returns the function that unsubscribes. */
  followPrinters(changed: () => void): () => void;
  /** Notes that a user has the small window open. Returns the function that notes its end. */
  addSmallWindow(user: UserId, address: string): () => void;
  /** Tells whether a request may come from a page of another site, such as a payment provider's. */
  takesForeignOrigin(request: FastifyRequest): boolean;
  /**
   * Adds the HTTP routes that are not part of the declared API, such as installer downloads and providers'
   * callbacks.
   */
  addOtherAddresses(server: FastifyInstance, languageFor: LanguageOfRequest): void;
}

export interface Probes {
  isReady(): Promise<boolean>;
  /** Returns the metrics in Prometheus' text format. */
  metrics(): Promise<string>;
  /** Returns the HTML of the fallback home page, for a checkout whose web pages are not built. */
  plainHome(language: Language): Promise<string>;
}
