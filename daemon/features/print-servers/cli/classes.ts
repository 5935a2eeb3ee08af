// Support for CUPS classes in the `print-server` commands: creates a pool on the box for each class, and
// formats classes for the tables.
import type { Context, Say } from "#cli/declare.ts";
import type { QueueView } from "#features/printers/routes.ts";
import type { CupsClass } from "../cups-classes.ts";
import type { BoxQueues } from "../redirect.ts";
import { type BoxPools, type ClassOutcome, isPooled, originalMembersOf } from "../redirect-classes.ts";
import type { RedirectRecord } from "../redirect-record.ts";

/**
 * Adds `addPool` to the operations on the box's queues. A printer pool is first created in the same way as
 * the box's queue for any redirected CUPS queue. It therefore gets the same mode and trusts the same
 * computer.
 */
export function withPools({ client }: Context, box: BoxQueues): BoxPools {
  const fetchQueues = async () => (await client.call("GET /api/v1/queues")).queues;
  return {
    ...box,
    async addPool(queue, { members, driverOf, title }) {
      const before = await fetchQueues();
      const memberQueues = members.flatMap((member) => before.filter(({ name }) => name === member));
      const printers = [...new Set(memberQueues.flatMap((member) => member.printers))];
      const address = await box.addQueue(queue, { printer: printers[0] ?? "", title });
      const { mode = "tracked" } = (await fetchQueues()).find(({ name }) => name === queue) ?? {};
      await client.call("PUT /api/v1/queues/{queue}", {
        params: { queue },
        body: { mode, printers, ...passThroughSettingsOf(memberQueues, driverOf), makeDefault: false },
      });
      return address;
    },
  };
}

/**
 * Works out the settings with which a printer pool passes jobs to its printers unconverted. If all its member
 * queues are raw, the pool is raw too. Otherwise the pool takes the driver of the member named by `driverOf`.
 * That driver setting then covers the printers of every member that uses the same driver.
 */
function passThroughSettingsOf(
  members: readonly QueueView[],
  driverOf: string,
): Pick<QueueView, "driver" | "raw"> {
  if (members.every(({ raw }) => raw)) return { raw: true };
  const driver = members.find(({ name }) => name === driverOf)?.driver;
  if (!driver) return {};
  const printers = members.flatMap((member) =>
    member.driver?.name === driver.name ? member.driver.printers : [],
  );
  return { driver: { ...driver, printers: [...new Set(printers)] } };
}

export const toClassListEntry = (record: RedirectRecord, cupsClass: CupsClass) => ({
  name: cupsClass.name,
  members: originalMembersOf(record, cupsClass),
  jobs: cupsClass.jobs,
  redirected: isPooled(record, cupsClass),
});

/** Formats the member queues of a CUPS class for the device column of the command's output table. */
export const describeMembers = (say: Say, members: readonly string[]): string =>
  say("print-server.class", { members: members.join(", ") });

export function describeClassOutcome(say: Say, outcome: ClassOutcome): string {
  if ("refused" in outcome) return say("print-server.refused", { why: outcome.refused });
  if ("why" in outcome) return say(`print-server.why.${outcome.why}`);
  return outcome.driverOf === undefined
    ? say("print-server.pooled")
    : say("print-server.pooled.driver", { member: outcome.driverOf });
}
