// Sends documents to the staff room's jammed printer, so that the viewer can reroute them from its page.
import type { DemoBox, DemoSession } from "./box.ts";
import { buildDemoPdf } from "./documents.ts";

const queue = "profs-direct";
const titles = ["Menus de la cantine", "Planning des salles", "Sortie au musée"];

export async function sendStuckDocuments(box: DemoBox, sender: DemoSession): Promise<void> {
  await box.call(`PUT /queues/${queue}`, {
    title: "Salle des professeurs, sans carte",
    mode: "direct",
    printers: ["profs"],
  });
  for (const heading of titles)
    await box.call(
      `POST /me/documents?${new URLSearchParams({ queue, title: `${heading}.pdf` })}`,
      buildDemoPdf([{ heading, lines: [] }]),
      sender,
    );
}
