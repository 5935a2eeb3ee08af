// Encryption of an appliance's disk.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "../../../http/route.ts";

const diskView = z
  .object({
    /**
     * Where the disk's encryption key is stored. The value `disk` means on the disk itself, which gives no
     * protection. Absent if Quoin does not run as an appliance; the host operating system then manages the
     * disks.
     */
    key: z.enum(["tpm", "stick", "disk"]).exactOptional(),
    /**
     * The key that unlocks the disk in any computer. Absent once an administrator has confirmed writing it
     * down.
     */
    recoveryKey: z.string().exactOptional(),
  })
  .meta({ id: "Disk" });

export const diskRoutes = defineRoutes("box", {
  "GET /api/v1/box/disk": {
    summary: {
      en: "Where an appliance stores its disk encryption key, and the recovery key until it is deleted",
      fr: "Où un boîtier garde la clé de son disque, et la clé de secours tant qu'elle n'est pas notée",
    },
    who: "operator",
    permission: "settings.change",
    answer: diskView,
  },
  "DELETE /api/v1/box/disk/recovery-key": {
    summary: {
      en: "Delete the disk's recovery key from the box, after it has been written down",
      fr: "Supprimer du boîtier la clé de secours du disque, une fois qu'elle est notée",
    },
    who: "operator",
    permission: "settings.change",
    ...usualSafeguards,
    audit: { act: "recovery key removed", when: "after" },
    answer: z.object({}),
  },
});
