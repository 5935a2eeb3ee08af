// Tests submitting jobs: formats, compression, tickets, and jobs created in one request or in three.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateRawSync, deflateSync, gzipSync } from "node:zlib";
import { unpackLimits } from "#ipp/server/compression.ts";
import {
  attribute,
  boolean,
  collection,
  enumeration,
  integer,
  keyword,
  mime,
  nameValue,
  range,
  textOf,
  textsOf,
} from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { Fault } from "#runtime/faults.ts";
import {
  type IppRequest,
  integerValue,
  jobIdOf,
  loggedErrors,
  MemoryService,
  pdf,
  sendIpp,
  startIppServer,
} from "./ipp-client.ts";

const print = (document: IppRequest["document"], rest: Partial<IppRequest> = {}): IppRequest => ({
  code: operations.printJob,
  document: document ?? pdf,
  ...rest,
});

async function startServer(
  context: { after(end: () => Promise<void>): void },
  parts: Parameters<typeof startIppServer>[1] = {},
) {
  const service = new MemoryService();
  service.addQueue("main");
  service.addUser("ann");
  const port = await startIppServer(service, parts, context);
  return { service, port };
}

test("a document sent by IPP arrives byte for byte, in however many pieces, with its title, print options and sender", async (context) => {
  const { service, port } = await startServer(context);
  const document = Buffer.concat([pdf, Buffer.alloc(300_000, 7)]);
  const pieces = Array.from({ length: 301 }, (_, i) => document.subarray(i * 1000, (i + 1) * 1000));
  const response = await sendIpp(
    port,
    print(pieces, {
      operation: [nameValue("job-name", "Thesis\u0007final"), mime("document-format", "application/pdf")],
      job: [
        integer("copies", 3),
        keyword("sides", "two-sided-long-edge"),
        keyword("print-color-mode", "monochrome"),
        integer("number-up", 2),
        attribute("page-ranges", tags.rangeOfInteger, { from: 1, to: 2 }, { from: 5, to: 9 }),
        keyword("media", "iso_a3_297x420mm"),
      ],
      user: "Ann",
      headers: { "user-agent": "Test/1" },
    }),
  );
  assert.equal(response.status, statuses.ok, textOf(response.message.groups[0], "status-message"));
  const kept = service.jobs.get(jobIdOf(response));
  assert.deepEqual(Buffer.from(kept?.document ?? []), document);
  assert.equal(kept?.job.title, "Thesis final");
  assert.deepEqual(kept?.job.ticket, {
    copies: 3,
    sides: "two-sided-long-edge",
    color: "monochrome",
    numberUp: 2,
    pageRanges: [
      [1, 2],
      [5, 9],
    ],
    media: "iso_a3_297x420mm",
  });
  assert.deepEqual(kept?.job.sender, {
    strength: "named",
    named: "Ann",
    steps: ["by-login"],
    address: "127.0.0.1",
    user: "user-ann",
  });
  assert.deepEqual(textsOf(response.jobs[0], "job-state-reasons"), ["job-release-wait"]);
});

test("an undeclared document format is detected from its first bytes, and an unknown one is refused", async (context) => {
  const { service, port } = await startServer(context);
  const starts: readonly (readonly [Buffer, string])[] = [
    [Buffer.concat([Buffer.alloc(900, 32), pdf]), "application/pdf"],
    [Buffer.from([0xff, 0xd8, 0xff, 0xe0, 1, 2]), "image/jpeg"],
    [Buffer.from("RaS2............"), "image/pwg-raster"],
    [Buffer.from("UNIRAST\0\0\0\0\x01"), "image/urf"],
  ];
  for (const [document, format] of starts) {
    for (const pieces of [[document], Array.from(document, (byte) => Uint8Array.of(byte))]) {
      const response = await sendIpp(
        port,
        print(pieces, { operation: [mime("document-format", "application/octet-stream")] }),
      );
      assert.equal(response.status, statuses.ok);
      assert.equal(service.jobs.get(jobIdOf(response))?.job.document?.format, format);
      assert.deepEqual(Buffer.from(service.jobs.get(jobIdOf(response))?.document ?? []), document);
    }
  }
  const before = service.jobs.size;
  assert.equal(
    (await sendIpp(port, print(Buffer.from("hello, this is text\n")))).status,
    statuses.documentFormatNotSupported,
  );
  const declared = await sendIpp(
    port,
    print(pdf, { operation: [mime("document-format", "application/postscript")] }),
  );
  assert.deepEqual(
    [declared.status, declared.unsupported],
    [statuses.documentFormatNotSupported, ["document-format"]],
  );
  for (const language of ["fr", "fr_FR", "fr-fr", "en_GB"]) {
    const reported = (
      await sendIpp(port, {
        ...print(pdf, { operation: [mime("document-format", "application/postscript")] }),
        language,
      })
    ).message;
    const [words, statusMessage] = ["attributes-natural-language", "status-message"].map((name) =>
      textOf(reported.groups[0], name),
    );
    const french = language.startsWith("fr");
    assert.deepEqual(
      [words, /^(Cette imprimante|This printer)/.exec(statusMessage ?? "")?.[0]],
      french ? ["fr", "Cette imprimante"] : ["en", "This printer"],
    );
  }
  const nowhere = (
    await sendIpp(port, { ...print(pdf, { operation: [mime("compression", "lzma")] }), language: "fr" })
  ).message;
  assert.equal(
    textOf(nowhere.groups[0], "attributes-natural-language"),
    "en",
    "the language is the sentence's",
  );
  assert.equal(
    (await sendIpp(port, print(new Uint8Array(0)))).status,
    0x041b,
    "an empty document is unprintable",
  );
  assert.equal(service.jobs.size, before, "nothing is left of what was refused");
  assert.deepEqual(
    new Set(service.refusedTo.map(({ why }) => why)),
    new Set(["document-format-not-supported", "document-empty"]),
    "whoever sent it is told, but not of what only a program understands",
  );
  assert.equal(service.refusedTo.length, 7);
});

test("HTML and mail files are refused with advice on printing them, whatever their declared type", async (context) => {
  const { service, port } = await startServer(context);
  const page = Buffer.from("<!DOCTYPE html>\n<p>Paris - Lyon</p>\n");
  const mail = Buffer.from("Message-ID: <1@school.example>\r\nSubject: Lunch\r\n\r\nHello\r\n");
  const sent = [
    [page, "application/octet-stream", /browser/],
    [page, "text/html; charset=utf-8", /browser/],
    [mail, "application/octet-stream", /mail app/],
    [mail, "message/rfc822", /mail app/],
  ] as const;
  for (const [document, declared, way] of sent) {
    const response = await sendIpp(port, {
      ...print(document, { operation: [mime("document-format", declared)] }),
      language: "en",
    });
    assert.equal(response.status, statuses.documentFormatNotSupported, declared);
    assert.match(textOf(response.message.groups[0], "status-message") ?? "", way, declared);
  }
  const reported = service.refusedTo.map(({ why }) => why);
  assert.deepEqual(reported, [
    "document-for-browser",
    "document-for-browser",
    "document-for-mail",
    "document-for-mail",
  ]);
});

test("gzip and deflate documents are unpacked, and corrupt ones or zip bombs are refused", async (context) => {
  const { service, port } = await startServer(context, {
    limits: { unpack: { ...unpackLimits, documentBytes: 8_000_000, freeBytes: 1_000_000 } },
  });
  const document = Buffer.concat([
    pdf,
    Buffer.from(Array.from({ length: 50_000 }, (_, i) => (i * 7919) & 0xff)),
  ]);
  for (const [name, packed] of [
    ["gzip", gzipSync(document)],
    ["deflate", deflateSync(document)],
    ["deflate", deflateRawSync(document)],
    ["none", document],
  ] as const) {
    const response = await sendIpp(port, print(packed, { operation: [keyword("compression", name)] }));
    assert.equal(response.status, statuses.ok, name);
    assert.deepEqual(Buffer.from(service.jobs.get(jobIdOf(response))?.document ?? []), document, name);
  }
  const before = service.jobs.size;
  const bomb = gzipSync(Buffer.concat([pdf, Buffer.alloc(5_000_000)]));
  const cases: readonly (readonly [string, Uint8Array, number])[] = [
    ["compress", document, statuses.compressionNotSupported],
    ["gzip", document, statuses.compressionError],
    ["gzip", gzipSync(document).subarray(0, -30), statuses.compressionError],
    ["deflate", Buffer.alloc(5000, 0xff), statuses.compressionError],
    ["gzip", bomb, statuses.compressionError],
    ["none", Buffer.concat([pdf, Buffer.alloc(8_000_000)]), statuses.requestEntityTooLarge],
  ];
  for (const [name, packed, status] of cases)
    assert.equal(
      (await sendIpp(port, print(packed, { operation: [keyword("compression", name)] }))).status,
      status,
      name,
    );
  assert.equal(service.jobs.size, before);
  assert.equal(service.incoming, 0);
});

test("unsupported options are reported and ignored, unless the client demands fidelity", async (context) => {
  const { service, port } = await startServer(context);
  service.addQueue(
    "plain",
    {},
    {
      makeModel: "Old",
      formats: ["application/pdf"],
      color: false,
      duplex: false,
      copies: 1,
      media: [],
      askedAt: 1,
    },
  );
  const job = [
    integer("copies", 2),
    keyword("sides", "two-sided-long-edge"),
    keyword("print-color-mode", "color"),
    integer("number-up", 4),
    range("page-ranges", 1, 3),
    keyword("media", "iso_a3_297x420mm"),
    keyword("job-sheets", "secret"),
    enumeration("finishings", 4),
    keyword("job-hold-until", "day-time"),
    integer("__proto__", 1),
  ];
  const left = [
    "sides",
    "print-color-mode",
    "number-up",
    "page-ranges",
    "media",
    "job-sheets",
    "finishings",
    "job-hold-until",
    "__proto__",
  ];
  const response = await sendIpp(port, print(pdf, { printer: "/ipp/print/plain", job }));
  assert.equal(response.status, statuses.okIgnoredOrSubstituted);
  assert.deepEqual(response.unsupported, left);
  assert.deepEqual(service.jobs.get(jobIdOf(response))?.job.ticket, {
    copies: 2,
    sides: "one-sided",
    color: "auto",
    numberUp: 1,
  });
  for (const code of [operations.printJob, operations.validateJob, operations.createJob]) {
    const strict = await sendIpp(port, {
      code,
      printer: "/ipp/print/plain",
      job,
      operation: [boolean("ipp-attribute-fidelity", true)],
      document: pdf,
    });
    assert.deepEqual([strict.status, strict.unsupported], [statuses.attributesOrValuesNotSupported, left]);
  }
  assert.equal(service.jobs.size, 1);
});

test("a client can select single and adjacent pages, in up to 200 ranges", async (context) => {
  const { service, port } = await startServer(context);
  const selectPages = async (count: number) => {
    const further = Array.from({ length: count - 1 }, (_, i) => ({ from: i + 2, to: i + 2 }));
    const job = [attribute("page-ranges", tags.rangeOfInteger, { from: 1, to: 1 }, ...further)];
    return service.jobs.get(jobIdOf(await sendIpp(port, print([pdf], { job }))))?.job.ticket.pageRanges;
  };
  assert.deepEqual(await selectPages(1), [[1, 1]]);
  assert.deepEqual((await selectPages(200))?.at(-1), [200, 200]);
  assert.equal(await selectPages(201), undefined);
});

test("a job of over 999 copies is refused, and not printed once", async (context) => {
  const { port } = await startServer(context);
  const response = await sendIpp(port, { code: operations.validateJob, job: [integer("copies", 1000)] });
  assert.deepEqual(
    [response.status, response.unsupported],
    [statuses.attributesOrValuesNotSupported, ["copies"]],
  );
});

test("malformed option values and unordered page ranges are not accepted", async (context) => {
  const { port } = await startServer(context);
  const wrong = [
    [keyword("copies", "2")],
    [integer("copies", 0)],
    [integer("copies", 1, 2)],
    [integer("sides", 1)],
    [attribute("page-ranges", tags.rangeOfInteger, { from: 4, to: 6 }, { from: 6, to: 9 })],
    [range("page-ranges", 0, 3)],
    [range("page-ranges", 3, 2)],
    [integer("number-up", 3)],
    [keyword("media", "custom_max_1000x1000mm")],
    [
      collection("media-col", [
        collection("media-size", [integer("x-dimension", 5), integer("y-dimension", 5)]),
      ]),
    ],
  ];
  for (const job of wrong) {
    const response = await sendIpp(port, { code: operations.validateJob, job });
    assert.deepEqual(
      [response.status, response.unsupported],
      [statuses.okIgnoredOrSubstituted, [job[0]?.name]],
    );
  }
  assert.equal(
    (await sendIpp(port, { code: operations.validateJob, job: [integer("copies", 1), integer("copies", 2)] }))
      .status,
    statuses.badRequest,
  );
});

test("media-col selects paper by size, and an unsupported member does not discard the others", async (context) => {
  const { service, port } = await startServer(context);
  const size = collection("media-size", [integer("x-dimension", 21590), integer("y-dimension", 27940)]);
  const response = await sendIpp(
    port,
    print(pdf, {
      job: [
        collection("media-col", [
          size,
          keyword("media-source", "tray-9"),
          integer("media-top-margin", 0),
          keyword("__proto__", "x"),
        ]),
      ],
    }),
  );
  assert.equal(response.status, statuses.okIgnoredOrSubstituted);
  assert.equal(service.jobs.get(jobIdOf(response))?.job.ticket.media, "na_letter_8.5x11in");
  const named = response.message.groups.find((group) => group.tag === tags.unsupported)?.attributes[0]
    ?.values[0]?.value;
  assert.deepEqual(Array.isArray(named) ? named.map((member) => member.name) : [], [
    "media-source",
    "__proto__",
  ]);
});

test("a job sent by Create-Job, Send-Document and Close-Job waits for its document and is then held", async (context) => {
  const { service, port } = await startServer(context);
  const made = await sendIpp(port, {
    code: operations.createJob,
    operation: [nameValue("job-name", "three steps")],
  });
  assert.deepEqual(
    [made.status, textsOf(made.jobs[0], "job-state-reasons")],
    [statuses.ok, ["job-incoming"]],
  );
  const id = integerValue("job-id", jobIdOf(made));
  const send = (operation: IppRequest["operation"], document?: Uint8Array) =>
    sendIpp(port, {
      code: operations.sendDocument,
      operation: [id, ...(operation ?? [])],
      ...(document ? { document } : {}),
    });
  assert.equal((await send([], pdf)).status, statuses.badRequest, "last-document is missing");
  assert.equal(
    (await send([boolean("last-document", false)], Buffer.from("?????"))).status,
    statuses.documentFormatNotSupported,
  );
  assert.equal(
    (await send([boolean("last-document", false)], gzipSync(pdf))).status,
    statuses.documentFormatNotSupported,
    "packed without saying so",
  );
  assert.equal(
    (await send([boolean("last-document", false), keyword("compression", "gzip")], gzipSync(pdf))).status,
    statuses.ok,
  );
  const closed = await sendIpp(port, { code: operations.closeJob, operation: [id] });
  assert.deepEqual(
    [closed.status, textsOf(closed.jobs[0], "job-state-reasons")],
    [statuses.ok, ["job-release-wait"]],
  );
  assert.equal((await send([boolean("last-document", true)], pdf)).status, statuses.notPossible);
  assert.deepEqual(Buffer.from(service.jobs.get(jobIdOf(made))?.document ?? []), pdf);
  assert.equal(
    (
      await sendIpp(port, {
        code: operations.sendDocument,
        operation: [integerValue("job-id", 999), boolean("last-document", true)],
        document: pdf,
      })
    ).status,
    statuses.notFound,
  );
});

test("IPP Release-Job lifts a hold that the client set, but a job that needs a card tap at the printer stays held", async (context) => {
  const { service, port } = await startServer(context);
  const made = await sendIpp(port, print(pdf, { job: [keyword("job-hold-until", "indefinite")] }));
  const id = integerValue("job-id", jobIdOf(made));
  assert.deepEqual(textsOf(made.jobs[0], "job-state-reasons"), [
    "job-release-wait",
    "job-hold-until-specified",
  ]);
  const released = await sendIpp(port, { code: operations.releaseJob, operation: [id] });
  assert.deepEqual(
    [released.status, textsOf(released.jobs[0], "job-state-reasons")],
    [statuses.ok, ["job-release-wait"]],
  );
  assert.equal(
    (await sendIpp(port, { code: operations.releaseJob, operation: [id] })).status,
    statuses.notPossible,
  );
  assert.equal((await sendIpp(port, { code: operations.holdJob, operation: [id] })).status, statuses.ok);
  assert.equal(service.jobs.get(jobIdOf(made))?.job.heldByClient, true);
  assert.deepEqual(
    (await sendIpp(port, { code: operations.holdJob, operation: [id, keyword("job-hold-until", "night")] }))
      .unsupported,
    ["job-hold-until"],
  );
  assert.equal((await sendIpp(port, { code: operations.cancelJob, operation: [id] })).status, statuses.ok);
  assert.equal(
    (await sendIpp(port, { code: operations.cancelJob, operation: [id] })).status,
    statuses.notPossible,
  );
  assert.deepEqual(
    service.did.map(({ act, by }) => `${act} by ${by.name}`),
    ["release by ann at 127.0.0.1", "hold by ann at 127.0.0.1", "cancel by ann at 127.0.0.1"],
  );
});

test("overload or a full disk gives the IPP client a temporary error, while a bug gives an internal error and is logged", async (context) => {
  const { service, port } = await startServer(context);
  service.faults.push(
    new Fault("overloaded", "too much", { retry: "now" }),
    new Fault("disk-full", "full", { retry: "later" }),
    new Error("a bug"),
  );
  assert.equal((await sendIpp(port, print(pdf))).status, statuses.busy);
  assert.equal((await sendIpp(port, print(pdf))).status, statuses.temporaryError);
  assert.equal(loggedErrors.length, 0);
  assert.equal((await sendIpp(port, print(pdf))).status, statuses.internalError);
  assert.equal(loggedErrors.splice(0).length, 1);
  assert.equal((await sendIpp(port, print(pdf))).status, statuses.ok);
});
