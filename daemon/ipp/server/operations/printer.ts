// The operations Get-Printer-Attributes and Identify-Printer, and the CUPS operations that list a print
// server's queues (used by ChromeOS, `lp -h` and BrowsePoll).

import { personalQueueName, type Queue } from "#domain/printers/printing.ts";
import { group, numberOf, textOf, textsOf } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { type Group, tags } from "#ipp-protocol/message.ts";
import { trustsNamesFrom } from "#printing/jobs/job-sender.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { baseUriOf } from "../job-attributes.ts";
import type { OutsideCaller } from "../outside-access.ts";
import type { PrinterAttribute, PrinterSubject } from "../printer/attribute-types.ts";
import { capabilityAttributes } from "../printer/capability-attributes.ts";
import { derivePrinterUuid, identityAttributes } from "../printer/identity.ts";
import { templateAttributes } from "../printer/job-template-attributes.ts";
import { subscriptionSupportAttributes } from "../printer/notify.ts";
import { rasterAttributes } from "../printer/raster.ts";
import { stateAttributes } from "../printer/state.ts";
import { getQueueOffer } from "../queue-capabilities.ts";
import type { Call, IppContext } from "../request-validation.ts";
import { selectAttributes } from "../requested-attributes.ts";
import {
  type IppResponse,
  noQueueResponse,
  okResponse,
  statusResponse,
  translated,
  unsupportedAttributeResponse,
} from "../responses.ts";
import { queuePath } from "../target.ts";
import { normalizeFormat } from "./format.ts";

/**
 * Declarations of all attributes that a queue has as an IPP Printer object (RFC 8011 §5.4, PWG 5100.1, .7,
 * .11, .13, .14).
 */
const printerAttributes: readonly PrinterAttribute[] = [
  ...identityAttributes,
  ...stateAttributes,
  ...capabilityAttributes,
  ...subscriptionSupportAttributes,
  ...rasterAttributes,
  ...templateAttributes,
];

/** Get-Printer-Attributes: describes a queue; refuses a `document-format` that it does not take. */
export function getPrinterAttributes(call: Call, context: IppContext): IppResponse {
  const { queue } = call;
  if (queue === undefined) return noQueueResponse;
  const offer = getQueueOffer(queue, context.service);
  const format = normalizeFormat(textOf(call.operation, "document-format"));
  if (format !== undefined && !offer.formats.some((each) => each.toLowerCase() === format)) {
    return unsupportedAttributeResponse(
      statuses.documentFormatNotSupported,
      call.operation,
      "document-format",
      "This queue does not take that format.",
    );
  }
  return okResponse(buildPrinterGroup(call, context, queue));
}

/** CUPS-Get-Default: describes the default queue. */
export function getDefaultPrinter(call: Call, context: IppContext): IppResponse {
  const queue = context.service.query({ name: "default-queue" });
  return queue === undefined
    ? statusResponse(statuses.notFound, translated("ipp.queue.unknown"))
    : okResponse(buildPrinterGroup(call, context, queue));
}

/**
 * CUPS-Get-Printers: lists the queues. A `printer-type` filter for classes, faxes and the like matches
 * nothing.
 */
export async function getPrinters(call: Call, context: IppContext): Promise<IppResponse> {
  const [type = 0, mask = 0] = ["printer-type", "printer-type-mask"].map((name) =>
    numberOf(call.operation, name),
  );
  const queues = (type & mask) === 0 ? context.service.query({ name: "queues" }) : [];
  const groups: Group[] = [];
  for (const queue of queues.slice(0, numberOf(call.operation, "limit"))) {
    groups.push(buildPrinterGroup(call, context, queue));
    await yieldToEventLoop(); // yield to other requests: describing 300 queues takes half a second
  }
  return okResponse(...groups);
}

function buildPrinterGroup(call: Call, context: IppContext, queue: Queue): Group {
  const { outside } = call.connection;
  let jobCounts: ReturnType<PrinterSubject["jobs"]> | undefined;
  const subject: PrinterSubject = {
    offer: getQueueOffer(queue, context.service),
    name: printerNameFor(call, queue),
    uuid: derivePrinterUuid(context.identity(hostOf(call), call.tokenHash), queue.name, call.token),
    language: call.language,
    languages: context.languages(),
    version: context.version,
    now: context.clock.now(),
    changes: context.queueEvents.changes(queue.name),
    uris: listQueueUris(call, context, queue),
    web: webUrlOf(call, context),
    reprints: context.service.reprints,
    isOutside: outside !== undefined,
    conditions: outside ? [] : context.service.conditions(queue),
    jobs: () => (jobCounts ??= outside ? countOwnJobs(outside, context) : context.jobsOf(queue.name)),
  };
  return group(tags.printer, selectAttributes(call.operation, ["all"], printerAttributes, subject));
}

const countOwnJobs = ({ user, queue }: OutsideCaller, { service }: IppContext) => ({
  queued: service.query({ name: "jobs", user, queue }).length,
  processing: false,
});

const printerNameFor = ({ token, proven }: Call, { name }: Queue): string =>
  token === undefined || proven === undefined ? name : personalQueueName(name, proven.login);

/**
 * Lists a queue's URIs. The first is the URI that the client used, including the token that identifies the
 * user if it is a personal URI. A client without TLS is also told the same URI with it.
 */
function listQueueUris(call: Call, context: IppContext, queue: Queue): PrinterSubject["uris"] {
  const path = queuePath(queue.name, call.token);
  // Android discards a URI that asks for a password, and would use a personal one without TLS.
  const needsPassword =
    call.token === undefined &&
    queue.leastStrength === "proven" &&
    !trustsNamesFrom(queue, call.connection.address, context.service);
  const authentication = (secure: boolean) => (secure && needsPassword ? "basic" : "requesting-user-name");
  const own = {
    uri: baseUriOf(call) + path,
    secure: call.connection.secure,
    authentication: authentication(call.connection.secure),
  } as const;
  const port = context.ippsPort();
  if (own.secure || port === undefined) return [own];
  return [
    own,
    { uri: `ipps://${hostOf(call)}:${port}${path}`, secure: true, authentication: authentication(true) },
  ];
}

function webUrlOf(call: Call, context: IppContext): string | undefined {
  const { publicPages } = call.connection;
  if (publicPages !== undefined) return `${publicPages}/`;
  const web = context.web();
  return web && `${web.scheme}://${hostOf(call)}:${web.port}/`;
}

/** Host as the client wrote it, without the port. */
const hostOf = (call: Call): string => call.connection.authority.replace(/:\d+$/, "");

/** Identify-Printer: makes the box identify itself on its display. `display` is the only supported action. */
export function identifyPrinter(call: Call, context: IppContext): IppResponse {
  if (call.queue === undefined) return noQueueResponse;
  const actions = textsOf(call.operation, "identify-actions");
  if (actions.some((action) => action !== "display")) {
    return unsupportedAttributeResponse(
      statuses.attributesOrValuesNotSupported,
      call.operation,
      "identify-actions",
      "The box can only show itself on its display.",
    );
  }
  context.service.identify(call.queue);
  return okResponse();
}
