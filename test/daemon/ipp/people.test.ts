// Tests how the sender of an IPP job is identified.
import assert from "node:assert/strict";
import { test } from "node:test";
import { boolean, integer, keyword, nameValue, textOf } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type IppRequest, integerValue, jobIdOf, sendIpp } from "./ipp-client.ts";
import { basic, print, startServer, token } from "./people-fixture.ts";

test("a job with weaker authentication than its queue requires is held without an owner, not refused", async (context) => {
  const { service, port } = await startServer(context);
  const sender = async (asking: IppRequest) => {
    const response = await sendIpp(port, asking);
    assert.equal(response.status, statuses.ok);
    return service.jobs.get(jobIdOf(response))?.job.sender;
  };
  assert.deepEqual(await sender(print("/ipp/print/named", { user: "ANN" })), {
    strength: "named",
    named: "ANN",
    steps: ["by-login"],
    address: "127.0.0.1",
    user: "user-ann",
  });
  assert.deepEqual(await sender(print("/ipp/print/named", { user: "nobody" })), {
    strength: "named",
    named: "nobody",
    steps: ["generic-name"],
    address: "127.0.0.1",
  });
  assert.deepEqual(await sender(print("/ipp/print/named", { user: "" })), {
    strength: "none",
    named: "",
    steps: ["no-name"],
    address: "127.0.0.1",
  });
  assert.deepEqual(await sender(print("/ipp/print/proven", { user: "ann" })), {
    strength: "named",
    named: "ann",
    steps: ["by-login", "below-minimum"],
    address: "127.0.0.1",
  });
  assert.deepEqual(await sender(print("/ipp/print/none", { user: "ann" })), {
    strength: "named",
    named: "ann",
    steps: ["by-login"],
    address: "127.0.0.1",
    user: "user-ann",
  });
});

test("an open page gets no nameless job, and adds nothing to a name", async (context) => {
  const { service, port } = await startServer(context);
  service.there.set("127.0.0.1", service.addUser("amelie"));
  service.addQueue("bound", { leastStrength: "bound" });
  const sender = async (queue: string, user: string) => {
    const job = service.jobs.get(jobIdOf(await sendIpp(port, print(`/ipp/print/${queue}`, { user }))))?.job;
    return [job?.sender.strength, job?.sender.user, job?.sender.named];
  };
  assert.deepEqual(await sender("bound", "mobile"), ["named", undefined, "mobile"]);
  assert.deepEqual(await sender("named", "Amelie"), ["named", "user-amelie", "Amelie"]);
  assert.deepEqual(await sender("named", "bob"), ["named", "user-bob", "bob"]);
  assert.deepEqual(
    await sender("bound", "bob"),
    ["named", undefined, "bob"],
    "and is nobody's where a name is too little",
  );
});

test("a user name counts as authenticated only when it comes from a trusted computer", async (context) => {
  const { service, port, secure } = await startServer(context);
  const trustedComputers = ["127.0.0.2", "127.1.0.0/16"];
  for (const minStrength of ["named", "bound", "proven"] as const)
    service.addQueue(`room-${minStrength}`, { leastStrength: minStrength, trustedComputers });
  const sender = async (minStrength: string, asking: Partial<IppRequest>) => {
    const response = await sendIpp(
      asking.secure ? secure : port,
      print(`/ipp/print/room-${minStrength}`, asking),
    );
    const job = service.jobs.get(jobIdOf(response))?.job;
    return [response.http, job?.sender.strength, job?.sender.user];
  };
  for (const from of ["127.0.0.2", "127.1.2.3"])
    for (const minStrength of ["named", "bound", "proven"])
      assert.deepEqual(await sender(minStrength, { user: "ann", from }), [200, "bound", "user-ann"]);
  assert.deepEqual(
    await sender("proven", { user: "ann", from: "127.0.0.2", secure: true }),
    [200, "bound", "user-ann"],
    "no password is asked for",
  );
  assert.deepEqual(await sender("proven", { user: "ann", from: "127.0.0.3", secure: true }), [
    401,
    undefined,
    undefined,
  ]);
  assert.deepEqual(await sender("named", { user: "ann", from: "127.0.0.3" }), [200, "named", "user-ann"]);
  assert.deepEqual(await sender("bound", { user: "ann", from: "127.2.0.2" }), [200, "named", undefined]);
  assert.deepEqual(await sender("named", { user: "nobody", from: "127.0.0.2" }), [200, "named", undefined]);
  // The job-accounting-user-id attribute is typed by the user, so it is only an unverified name.
  const job = [nameValue("job-accounting-user-id", "bob")];
  assert.deepEqual(await sender("named", { user: "ann", from: "127.0.0.2", job }), [
    200,
    "named",
    "user-bob",
  ]);
});

test("a job from a trusted computer belongs to the user that it names, not to whoever left the portal open there", async (context) => {
  const { service, port } = await startServer(context);
  service.there.set("127.0.0.2", service.addUser("amelie"));
  service.addQueue("room", { leastStrength: "bound", trustedComputers: ["127.0.0.2"] });
  const sender = async (user: string) => {
    const job = service.jobs.get(
      jobIdOf(await sendIpp(port, print("/ipp/print/room", { user, from: "127.0.0.2" }))),
    )?.job;
    return [job?.sender.strength, job?.sender.user];
  };
  assert.deepEqual(await sender("guest"), ["named", undefined]);
  assert.deepEqual(await sender("bob"), ["bound", "user-bob"]);
  assert.deepEqual(await sender("amelie"), ["bound", "user-amelie"]);
  assert.deepEqual(await sender(""), ["none", undefined], "no name was given");
});

test("people who share a trusted computer neither see nor change each other's jobs", async (context) => {
  const { service, port } = await startServer(context);
  service.addQueue("room", { trustedComputers: ["127.0.0.2"] });
  const from = "127.0.0.2";
  const at = { printer: "/ipp/print/room", from };
  for (const [owner, other] of [
    ["ann", "bob"],
    ["guest", "bob"],
    ["ann", ""],
  ] as const) {
    const id = jobIdOf(await sendIpp(port, print("/ipp/print/room", { user: owner, from })));
    const operation = [integer("job-id", id)];
    const seen = async (user: string) =>
      textOf(
        (await sendIpp(port, { ...at, code: operations.getJobAttributes, user, operation })).jobs[0],
        "job-name",
      ) !== undefined;
    assert.deepEqual([await seen(owner), await seen(other)], [true, false], `${owner}, ${other}`);
    const cancel = async (user: string) =>
      (await sendIpp(port, { ...at, code: operations.cancelJob, user, operation })).status;
    assert.deepEqual(
      [await cancel(other), await cancel(owner)],
      [statuses.notAuthorized, statuses.ok],
      `${owner}, ${other}`,
    );
  }
});

test("IPP passwords are accepted only over TLS, and a wrong one is asked for again", async (context) => {
  const { service, port, secure } = await startServer(context);
  const plain = await sendIpp(port, print("/ipp/print/named", { headers: basic("ann", "secret") }));
  assert.deepEqual([plain.http, plain.headers.upgrade], [426, "TLS/1.2, HTTP/1.1"]);
  const wrong = await sendIpp(
    secure,
    print("/ipp/print/named", { headers: basic("ann", "guess"), secure: true }),
  );
  assert.deepEqual(
    [wrong.http, wrong.headers["www-authenticate"]],
    [401, 'Basic realm="Quoin", charset="UTF-8"'],
  );
  assert.equal(service.jobs.size, 0);
  const right = await sendIpp(
    secure,
    print("/ipp/print/proven", { headers: basic("ann", "secret"), secure: true, user: "somebody else" }),
  );
  assert.equal(right.status, statuses.ok);
  assert.deepEqual(service.jobs.get(jobIdOf(right))?.job.sender, {
    strength: "proven",
    named: "somebody else",
    steps: ["password"],
    address: "127.0.0.1",
    user: "user-ann",
  });
});

test("a queue that requires authentication challenges TLS clients, and holds unencrypted jobs without an owner", async (context) => {
  const { port, secure } = await startServer(context);
  for (const code of [operations.validateJob, operations.createJob, operations.printJob]) {
    assert.equal((await sendIpp(secure, print("/ipp/print/proven", { code, secure: true }))).http, 401);
    assert.equal((await sendIpp(secure, print("/ipp/print/named", { code, secure: true }))).http, 200);
    assert.equal((await sendIpp(port, print("/ipp/print/proven", { code }))).http, 200);
  }
  assert.equal(
    (
      await sendIpp(secure, {
        code: operations.getPrinterAttributes,
        printer: "/ipp/print/proven",
        secure: true,
      })
    ).http,
    200,
  );
});

test("a personal queue URI authenticates its owner, and an unknown token finds no queue", async (context) => {
  const { service, port } = await startServer(context);
  const response = await sendIpp(port, print(`/ipp/print/proven/${token}`, { user: "mobile" }));
  assert.deepEqual(service.jobs.get(jobIdOf(response))?.job.sender, {
    strength: "proven",
    named: "mobile",
    steps: ["personal-address"],
    tokenHash: service.hashToken(token),
    address: "127.0.0.1",
    user: "user-ann",
  });
  const inPath = await sendIpp(port, print("/ipp/print/proven", { path: `/ipp/print/proven/${token}` }));
  assert.equal(service.jobs.get(jobIdOf(inPath))?.job.sender.strength, "proven");
  assert.equal(
    (await sendIpp(port, print("/ipp/print/proven/personal-token-9876543210"))).status,
    statuses.notFound,
  );
  const reported = await sendIpp(port, {
    code: operations.getPrinterAttributes,
    printer: `/ipp/print/proven/${token}`,
    operation: [keyword("requested-attributes", "printer-uri-supported")],
  });
  assert.match(
    textOf(reported.message.groups[1], "printer-uri-supported") ?? "",
    new RegExp(`/ipp/print/proven/${token}$`),
  );
  const [ann] = service.users;
  assert.ok(ann);
  service.tokens.set(token, { ...ann, closed: true });
  assert.equal(
    (await sendIpp(port, print(`/ipp/print/proven/${token}`))).status,
    statuses.notFound,
    "a closed person's URI is dead",
  );
});

test("each user's personal queue URI reports its own printer UUID and name, distinct from the public queue's", async (context) => {
  const { service, port } = await startServer(context);
  service.tokens.set("personal-token-of-bob", service.addUser("robert"));
  const reported = async (path: string) => {
    const { message } = await sendIpp(port, {
      code: operations.getPrinterAttributes,
      printer: `/ipp/print/named${path}`,
    });
    return ["printer-uuid", "printer-dns-sd-name"].map((name) => textOf(message.groups[1], name));
  };
  const all = [await reported(""), await reported(`/${token}`), await reported("/personal-token-of-bob")];
  assert.deepEqual(
    all.map(([, name]) => name),
    ["named", "named (ann)", "named (robert)"],
  );
  assert.equal(new Set(all.map(([uuid]) => uuid)).size, 3);
  assert.deepEqual(await reported(`/${token}`), all[1], "and stays the same");
});

test("adding a document to an authenticated job needs the sender's credentials, not just their address", async (context) => {
  const { service, port, secure } = await startServer(context);
  const signed = { secure: true, headers: basic("ann", "secret") };
  const created = await sendIpp(secure, print("/ipp/print/named", { code: operations.createJob, ...signed }));
  const operation = [integerValue("job-id", jobIdOf(created)), boolean("last-document", true)];
  for (const code of [operations.sendDocument, operations.closeJob]) {
    const asking = print("/ipp/print/named", { code, operation });
    assert.equal(
      (await sendIpp(port, asking)).status,
      statuses.notAuthenticated,
      "the same address and name, in the clear",
    );
    assert.equal(
      (await sendIpp(secure, { ...asking, secure: true })).http,
      401,
      "over TLS it is asked for the password",
    );
    assert.equal(
      (await sendIpp(secure, { ...asking, secure: true, headers: basic("bob", "secret") })).status,
      statuses.notAuthenticated,
    );
    assert.equal((await sendIpp(port, { ...asking, from: "127.0.0.3" })).status, statuses.notAuthorized);
  }
  assert.equal(service.jobs.get(jobIdOf(created))?.document, undefined);
  const sent = await sendIpp(
    secure,
    print("/ipp/print/named", { code: operations.sendDocument, operation, ...signed }),
  );
  assert.deepEqual([sent.status, service.jobs.get(jobIdOf(created))?.state], [statuses.ok, "pending-held"]);

  const byUri = await sendIpp(port, print(`/ipp/print/named/${token}`, { code: operations.createJob }));
  const last = [integerValue("job-id", jobIdOf(byUri)), boolean("last-document", true)];
  assert.equal(
    (await sendIpp(port, print("/ipp/print/named", { code: operations.sendDocument, operation: last })))
      .status,
    statuses.notAuthenticated,
  );
  assert.equal(
    (
      await sendIpp(
        port,
        print(`/ipp/print/named/${token}`, { code: operations.sendDocument, operation: last }),
      )
    ).status,
    statuses.ok,
  );
});
