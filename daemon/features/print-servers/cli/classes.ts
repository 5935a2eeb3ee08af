// The classes of a CUPS server in the commands `print-server`: their pools at the box, and their lines in the tables.
import type { QueueView } from "../../printers/routes.ts";
import type { CupsClass } from "../cups-classes.ts";
import { type BoxPools, type ClassOutcome, isPooled, ownMembers } from "../redirect-classes.ts";
import type { RedirectRecord } from "../redirect-record.ts";
import type { BoxQueues } from "../redirect.ts";
import { type Language, say } from "../../../words/index.ts";
import type { Context } from "../../../cli/context.ts";

/** The box, able to add pools. A pool begins as the queue of any redirected printer does, with its mode and its trusted computer. */
export function withPools({ client }: Context, box: BoxQueues): BoxPools {
  const queuesNow = async () => (await client.call("GET /api/v1/queues", {})).queues;
  return {
    ...box,
    async addPool(queue, { members, driverOf, title }) {
      const before = await queuesNow();
      const memberQueues = members.flatMap((member) => before.filter(({ name }) => name === member));
      const printers = [...new Set(memberQueues.flatMap((member) => member.printers))];
      const address = await box.addQueue(queue, { printer: printers[0] ?? "", title });
      const { mode = "tracked" } = (await queuesNow()).find(({ name }) => name === queue) ?? {};
      await client.call("PUT /api/v1/queues/{queue}", {
        params: { queue },
        body: { mode, printers, ...passingOf(memberQueues, driverOf), makeDefault: false },
      });
      return address;
    },
  };
}

/** A pool is raw where all its members are. It passes the originals of one member's driver to the printers of all that share it. */
function passingOf(members: readonly QueueView[], driverOf: string): Pick<QueueView, "driver" | "raw"> {
  if (members.every(({ raw }) => raw)) return { raw: true };
  const driver = members.find(({ name }) => name === driverOf)?.driver;
  if (!driver) return {};
  const printers = members.flatMap((member) =>
    member.driver?.name === driver.name ? member.driver.printers : [],
  );
  return { driver: { ...driver, printers: [...new Set(printers)] } };
}

export const listedClass = (record: RedirectRecord, cupsClass: CupsClass) => ({
  name: cupsClass.name,
  members: ownMembers(record, cupsClass),
  jobs: cupsClass.jobs,
  redirected: isPooled(record, cupsClass),
});

/** Text of a class in the column of devices. */
export const describeMembers = (language: Language, members: readonly string[]): string =>
  say(language, "print-server.class", { members: members.join(", ") });

export function describeClassOutcome(language: Language, outcome: ClassOutcome): string {
  if ("refused" in outcome) return say(language, "print-server.refused", { why: outcome.refused });
  if ("why" in outcome) return say(language, `print-server.why.${outcome.why}`);
  return outcome.driverOf === undefined
    ? say(language, "print-server.pooled")
    : say(language, "print-server.pooled.driver", { member: outcome.driverOf });
}
