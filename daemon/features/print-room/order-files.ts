// Gives the print room and an order's owner its pages and its file.
import { Readable } from "node:stream";
import { defined } from "#domain/defined.ts";
import type { OrderId } from "#domain/ids.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { isLabelledConfidential, type Job, printedFileOf } from "#domain/jobs/job.ts";
import { isOpenOrder, type PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import {
  type ContentReader,
  describePictures,
  mayReadOrderedJob,
  openOrderedFile,
  readJobPicture,
} from "#features/jobs/index.ts";
import type { Caller, FileAnswer } from "#http/handler.ts";
import { findOrder, type PrintRoomContext } from "./orders.ts";
import type { OrderView } from "./routes.ts";

/** `me` is absent for a token or a key, which read no document. */
type OrderCall = Caller & { readonly me?: User; readonly params: { readonly order: OrderId } };

/** The caller's own record says which roles their session opens. Without any, they read only their own orders. */
const mayRead = (context: PrintRoomContext, me: User, job: Job): boolean =>
  (me.id === job.sender.user || Boolean(me.roles?.length)) && mayReadOrderedJob(context, me.id, job);

function findReadable(
  context: PrintRoomContext,
  { me, params, browser, signal }: OrderCall,
): { readonly order: PrintRoomOrder; readonly job: Job; readonly reader: ContentReader } | Refusal {
  const order = findOrder(context, params.order);
  if (isRefusal(order)) return order;
  const job = isOpenOrder(order) && context.accounting.query({ name: "job", id: order.job });
  if (!job) return refuse("order-state");
  if (!me || !mayRead(context, me, job)) return refuse("account-authorization-failed");
  return { order, job, reader: { user: me.id, shown: browser.shown("session") ?? "", signal } };
}

export async function sendOrderPicture(
  context: PrintRoomContext,
  call: OrderCall,
  request: { readonly page: number; readonly isLarge: boolean },
): Promise<FileAnswer | Refusal> {
  const found = findReadable(context, call);
  if (isRefusal(found)) return found;
  const body = await readJobPicture(context, found.job, request, found.reader);
  return body
    ? { name: `page-${request.page}.png`, type: "image/png", body }
    : notFound("order", found.order.id);
}

export async function sendOrderFile(
  context: PrintRoomContext,
  call: OrderCall,
): Promise<FileAnswer | Refusal> {
  const found = findReadable(context, call);
  if (isRefusal(found)) return found;
  const { job, reader } = found;
  const file = await openOrderedFile(context, job, reader);
  if (isRefusal(file)) return file;
  return { name: nameFile(job), type: "application/octet-stream", body: Readable.from(file) };
}

const extensions: Partial<Record<DocumentFormat, string>> = {
  "application/pdf": "pdf",
  "application/PCLm": "pdf",
  "application/postscript": "ps",
  "image/jpeg": "jpg",
  "image/png": "png",
  "image/pwg-raster": "pwg",
  "image/tiff": "tif",
  "image/urf": "urf",
  "text/plain": "txt",
};

/** The extension follows the contents, never the title, which its sender chose. */
function nameFile({ title, number, document }: Job): string {
  const stem = title
    .replace(/\.[a-z]{2,4}$/i, "")
    .replaceAll(/[\p{C}/\\:*?"<>|]/gu, "-")
    .trim();
  return `${stem || number}.${(document && extensions[printedFileOf(document).format]) ?? "prn"}`;
}

/** Says what the caller can get of an open order's document, and whether its box is away. */
export function describeOrderFile(
  context: PrintRoomContext,
  job: Job,
  me: User | undefined,
): Pick<OrderView, "file" | "away"> {
  const away = defined({ away: context.unreachableBox(job) });
  if (!me || !job.document || !mayRead(context, me, job)) return away;
  const file = {
    name: nameFile(job),
    bytes: printedFileOf(job.document).bytes,
    pages: job.document.facts?.pages.length ?? 0,
    ...describePictures(context, job),
    ...((isLabelledConfidential(job) || job.pin !== undefined) && { confidential: true as const }),
  };
  return { ...away, file };
}
