// Encryption of an appliance's disk.
import { z } from "zod";
import { routes } from "./route.ts";

const operator = { who: "operator" as const };

const diskView = z
  .object({
    /** Place of its key: `disk` protects nothing. Absent: this machine's own system looks after its disks. */
    key: z.enum(["tpm", "stick", "disk"]).exactOptional(),
    /** Opens the disk in any computer. Absent: it was written down. */
    recoveryKey: z.string().exactOptional(),
  })
  .meta({ id: "Disk" });

export const diskRoutes = routes({
  "GET /api/v1/box/disk": {
    ...operator,
    summary: "Where an appliance keeps the key of its disk, and the recovery key until it is written down",
    answer: diskView,
  },
  "DELETE /api/v1/box/disk/recovery-key": {
    ...operator,
    summary: "Delete the recovery key from the box: it is written down",
    answer: z.object({}),
  },
});
