// Names and helpers that the sample commands of `kept-fields.test.ts` share.
import {
  type BoxId,
  type ContractName,
  type CopierName,
  type JobId,
  type OrderId,
  type PriceName,
  type PrinterName,
  type ProviderName,
  type QueueName,
  type ReservationId,
  type TerminalName,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import type { JobDocument } from "#domain/jobs/job.ts";
import type { SourceRun } from "#domain/people/user-source.ts";
import type { Command, CommandName } from "#state/commands.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import { amelie, buildDocumentFacts, directory, jobOf, operator } from "./school.ts";
import type { World } from "./world.ts";

/** For each command, a function that generates a sample which could arrive at any moment. */
export type Samples<Names extends CommandName> = {
  readonly [N in Names]: (world: World, n: number) => Omit<Command<N>, "name">;
};

export const j1 = "j1" as JobId;
export const j2 = "j2" as JobId;
export const second = "box-2" as BoxId;
export const third = "box-3" as BoxId;
export const price = "special" as PriceName;
export const visitor = "v-first" as UserId;
export const firstOrder = "o-first" as OrderId;
export const terminal = "hall" as TerminalName;
export const copier = "library" as CopierName;
export const exam = "exam" as QueueName;
export const annex = "annex" as PrinterName;
export const document = {
  format: "application/pdf",
  bytes: 1000,
  hash: "00",
  facts: jobOf("j1", buildDocumentFacts(2)).document?.facts,
} as JobDocument;
export const nobody = { strength: "named", named: "amelie", address: "192.0.2.7" } as const;
export const account = userAccount(amelie);
export const by = operator;
export const cas = "cas" as ProviderName;
export const contract = "cards" as ContractName;
export const runNow = (world: World): number =>
  (world.get(keys.run(directory)) as SourceRun | undefined)?.run ?? 0;
export const counts = { read: 1, added: 1, changed: 0, left: 1, refused: 0 };

/**
 * Returns the id of the last record under a store key prefix. Records whose store key is a secret are created
 * only once.
 */
export const last = (world: World, prefix: string): string =>
  [...world.records.keys()].findLast((key) => key.startsWith(prefix))?.slice(prefix.length) ?? "";
export const open = (world: World): ReservationId =>
  [...world.scan("/q/reservation/")][0]?.id ?? ("none" as ReservationId);

export const joinCommand = (id: string, hash: string): Omit<Command<"join-box">, "name"> => {
  return {
    by,
    hash,
    box: id as BoxId,
    boxName: id,
    fingerprint: id,
    serial: id,
    addresses: [],
    version: "1",
    level: ownFeatureLevel,
  };
};

export const debtor = "u-debtor" as UserId;
