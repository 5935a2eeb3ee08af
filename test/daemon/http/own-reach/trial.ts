// What a trial of a route is given, and the request that it returns.
import type { RouteName } from "#contract.ts";
import type { FakeBox } from "#test/fakes/api/api-box.ts";
import type { ApiAnswer } from "../api-fixture.ts";

type MustRequest = (line: string, body?: object) => Promise<ApiAnswer["json"]>;

/** The people and things of one site and its department. */
export interface Side {
  readonly login: string;
  readonly id: string;
  readonly colleague: string;
  readonly site: string;
  readonly department: string;
  readonly printer: string;
  /** Digits that no other side has. */
  readonly digits: string;
  /** Two jobs that were printed before the trials, and one that waits throughout. */
  readonly printed: readonly [string, string];
  readonly waiting: string;
  readonly order: string;
  readonly reservation: string;
  readonly box: FakeBox;
  /** These send a request that has to succeed. The south's administrator is the box's owner. */
  readonly asOwner: MustRequest;
  readonly asAdministrator: MustRequest;
  readonly asPerson: MustRequest;
  /** Returns the idempotency key of an earlier trial of this side. */
  keyOf(route: ShortName): string | undefined;
  holdJob(): string;
  lastPayment(): string | undefined;
  /** Returns the answer to an earlier trial of this side. */
  answerOf(route: ShortName): ApiAnswer["json"];
}

export type ShortName = {
  [N in RouteName]: N extends `${infer M} /api/v1${infer P}` ? `${M} ${P}` : never;
}[RouteName];

export interface Trial {
  /** Parts of the path that are not the side's fields of the same name. */
  readonly params?: Readonly<Record<string, string>>;
  readonly query?: string;
  readonly body?: object;
  readonly raw?: string;
  /** Set if only this kind of administrator has such things. */
  readonly only?: "sites" | "departments";
  /** The request names a machine, and a department's administrator works at those of all sites. */
  readonly isSeenByDepartments?: true;
  /** The request names no side: it makes something for whoever sends it. */
  readonly isOwn?: true;
  /** The status that any administrator gets, where the fake box lacks what the route needs. */
  readonly status?: number;
}

export type Trials = Partial<Record<ShortName, (side: Side) => Trial | Promise<Trial>>>;
