// Tests the FTP listener and a real scan store with curl and Python's ftplib, which upload as copiers do.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, BlockList, connect, createServer } from "node:net";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { isAllowedDataAddress, parseExtendedPort, parsePort } from "#features/scans/ftp/ftp-data.ts";
import { type FtpListenerParts, startFtpListener } from "#features/scans/ftp/ftp-listener.ts";
import { createLog } from "#runtime/logs/log.ts";
import { readBodyText } from "#runtime/network/whole-body.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { needs } from "#test/setup/tools.ts";
import { amelie, createScanFixture, hall, hugo, pdf, scanner, until } from "./scan-fixture.ts";

const skip = needs("curl", "python3");
const log = createLog({ level: "error", sink: { write: () => undefined } });

/** Python code that signs in and defines `put`, `refusal` and the document `pdf`. */
const prelude = `
import ftplib, io, json, socket, struct, sys
def sign_in(encoding="utf-8"):
    ftp = ftplib.FTP(encoding=encoding)
    ftp.connect("127.0.0.1", int(sys.argv[1]), 20)
    ftp.login("copier", "secret")
    return ftp
def put(name, content, verb="STOR", rest=None): return ftp.storbinary(f"{verb} {name}", io.BytesIO(content), rest=rest)
def refusal(act):
    try: act()
    except ftplib.Error as error: return str(error)[:3]
def answer(*values): print(json.dumps(values))
pdf = sys.argv[2].encode()
ftp = sign_in()
`;

/** Starts a site at which Amélie is signed in at the terminal and gets her scans by mail. */
async function startSite(t: TestContext, more: Partial<FtpListenerParts> = {}) {
  const clock = new ManualClock();
  const made = await createScanFixture(t, clock);
  made.scanning = { ...made.scanning, to: "mail" };
  const leave = made.visits.begin(hall, amelie);
  const listener = await startFtpListener(
    { host: "127.0.0.1", port: 0 },
    {
      passivePorts: [0, 0],
      closed: () => new BlockList(),
      isKnown: async () => true,
      signIn: async (name, password) => (name === scanner && password === "secret" ? scanner : undefined),
      scans: made.scans,
      clock,
      log,
      ...more,
    },
  );
  t.after(() => listener.close());
  const python = async (script: string): Promise<unknown> => {
    const { stdout } = await promisify(execFile)("python3", [
      "-c",
      prelude + script,
      String(listener.port),
      pdf.toString(),
    ]);
    return JSON.parse(stdout || "[]");
  };
  /** Has her claim her scans, advances the clock, and returns the attachment names of the first `count` mails. */
  const mailedAfter = async (ms: number, count: number): Promise<unknown> => {
    await made.claim();
    clock.advance(ms);
    await until(
      () => made.mails.length >= count && made.scans.all().filter(({ arrived }) => arrived).length >= count,
    );
    return made.mails.map(({ attachments }) => attachments?.[0]?.name).toSorted();
  };
  return {
    made,
    clock,
    leave,
    python,
    mailedAfter,
    port: listener.port,
    url: `ftp://127.0.0.1:${listener.port}`,
  };
}

/** Runs curl and returns its exit code. */
async function curl(
  args: readonly string[],
  input: Uint8Array = pdf,
  account = "copier:secret",
): Promise<number> {
  const child = spawn("curl", ["--silent", "--max-time", "20", "--user", account, ...args], {
    stdio: ["pipe", "ignore", "ignore"],
  });
  child.stdin.on("error", () => undefined);
  child.stdin.end(input);
  const [code] = (await once(child, "exit")) as [number];
  return code;
}

test("curl can upload scans in every FTP mode and to any folder, but cannot download them", {
  skip,
}, async (t) => {
  const { url, mailedAfter } = await startSite(t);
  assert.equal(await curl(["--ftp-create-dirs", "-T", "-", `${url}/scans/2026/epsv.pdf`]), 0);
  assert.equal(await curl(["--disable-epsv", "-T", "-", `${url}/pasv.pdf`]), 0);
  assert.equal(await curl(["--ftp-port", "-", "-T", "-", `${url}/eprt.pdf`]), 0);
  assert.equal(await curl(["--ftp-port", "-", "--disable-eprt", "-T", "-", `${url}/port.pdf`]), 0);
  assert.equal(await curl([`${url}/port.pdf`]), 78); // CURLE_REMOTE_FILE_NOT_FOUND
  assert.deepEqual(await mailedAfter(3_000, 4), ["eprt.pdf", "epsv.pdf", "pasv.pdf", "port.pdf"]);
});

test("active FTP connects only to the client's own address, and never to a privileged port", {
  skip,
}, async (t) => {
  let connections = 0;
  const other = createServer((socket) => socket.destroy()).listen(0, "127.0.0.2");
  other.on("connection", () => connections++);
  await once(other, "listening");
  t.after(() => other.close());
  const { port } = other.address() as AddressInfo;
  const { python } = await startSite(t);
  const refusals = await python(`answer(
    refusal(lambda: ftp.sendport("127.0.0.2", ${port})), refusal(lambda: ftp.sendcmd("STOR a.pdf")),
    refusal(lambda: ftp.sendcmd("EPRT |1|127.0.0.2|${port}|")), refusal(lambda: ftp.sendcmd("LIST")),
    refusal(lambda: ftp.sendcmd("PORT nonsense")))`);
  assert.deepEqual([refusals, connections], [["504", "425", "504", "425", "501"], 0]);
  const allows = (address: ReturnType<typeof parsePort>, client: string): boolean =>
    address !== undefined && isAllowedDataAddress(address, client);
  assert.equal(allows(parsePort("192,0,2,9,4,0"), "192.0.2.9"), true);
  assert.equal(allows(parsePort("192,0,2,9,3,255"), "192.0.2.9"), false);
  assert.equal(allows(parsePort("192,0,2,9,256,25"), "192.0.2.9"), false);
  assert.equal(allows(parseExtendedPort("|2|2001:db8:0::9|1024|"), "2001:db8::9"), true);
  assert.equal(allows(parseExtendedPort("|2|2001:db8::8|1024|"), "2001:db8::9"), false);
  assert.equal(allows(parseExtendedPort("|1|192.0.2.9|25|"), "192.0.2.9"), false);
});

test("a copier can verify its FTP upload with SIZE, MDTM, NLST and LIST, even after reconnecting", {
  skip,
}, async (t) => {
  const { python, mailedAfter, clock } = await startSite(t);
  const seen = await python(`
ftp = sign_in("latin-1")
ftp.set_pasv(False)
ftp.cwd("scans")
before = refusal(lambda: ftp.size("Dictée.pdf"))
put("Dictée.pdf", pdf)
ftp.quit()
ftp = sign_in("latin-1")
lines = []
ftp.retrlines("LIST -la scans", lines.append)
seen = [before, ftp.size("/scans/Dictée.pdf"), ftp.sendcmd("MDTM scans/Dictée.pdf"), ftp.nlst("scans"), ftp.nlst("scans/*.tif"), lines[0].split()]
ftp = sign_in()
put("Voilà", pdf)
answer(*seen)`);
  const line = ["-rw-r--r--", "1", "scan", "scan", String(pdf.length), "Nov", "22", "09:00", "Dictée.pdf"];
  assert.deepEqual(seen, ["550", pdf.length, "213 20261122090000", ["Dictée.pdf"], [], line]);
  assert.deepEqual(await mailedAfter(3_000, 2), ["Dictée.pdf", "Voilà.pdf"]);
  clock.advance(11 * 60_000);
  assert.deepEqual(await python(`answer(ftp.nlst("scans"))`), [[]]);
});

test("a copier's test, lock and log files are ignored, while its scan is delivered and charged", {
  skip,
}, async (t) => {
  const { python, mailedAfter, made } = await startSite(t);
  const seen = await python(`
put("empty.pdf", b"")
put("write_test.txt", b"This file tests the folder. " * 20)
put("probe.pdf", pdf)
sizes = [ftp.size("empty.pdf"), ftp.size("write_test.txt")]
ftp.delete("probe.pdf")
unlocked = refusal(lambda: ftp.cwd("DOC.LCK"))
ftp.mkd("DOC.LCK")
ftp.cwd("DOC.LCK")
put("LOCKINFO.DAT", b"copier 1")
lock = []
ftp.retrlines("RETR LOCKINFO.DAT", lock.append)
ftp.cwd("..")
put("DOC.pdf", pdf)
put("DOC.XST", b"[description]")
put("Letter.txt", b"Words that the copier has read on the page. " * 9)
ftp.delete("DOC.LCK/LOCKINFO.DAT")
ftp.rmd("DOC.LCK")
answer(sizes, unlocked, lock, refusal(lambda: ftp.cwd("DOC.LCK")), refusal(lambda: ftp.size("probe.pdf")))`);
  assert.deepEqual(seen, [[0, 560], "550", ["copier 1"], "550", "550"]);
  assert.deepEqual(made.store.unbooked(), [], "nothing is booked while the copier may take it back");
  assert.deepEqual(await mailedAfter(15_000, 2), ["DOC.pdf", "Letter.txt"]);
  // This delete comes too late: the scan already belongs to its owner.
  await python(`ftp.delete("DOC.pdf")`);
  assert.deepEqual([made.scans.all().length, made.store.unbooked().length], [2, 2]);
});

test("a scan under a temporary name waits to be renamed, and two scans with one name are both kept", {
  skip,
}, async (t) => {
  const { python, mailedAfter } = await startSite(t);
  await python(`put("a1.tmp", pdf); put("Left.pdf.part", pdf); put("Same.pdf", pdf); put("Same.pdf", pdf)`);
  assert.deepEqual(await mailedAfter(30_000, 2), ["Same.pdf", "Same.pdf"]);
  const seen = await python(
    `ftp.rename("a1.tmp", "Report.pdf"); answer(ftp.size("Report.pdf"), refusal(lambda: ftp.size("a1.tmp")))`,
  );
  assert.deepEqual(seen, [pdf.length, "550"]);
  assert.deepEqual(await mailedAfter(30_000, 4), ["Left.pdf", "Report.pdf", "Same.pdf", "Same.pdf"]);
});

test("a scan uploaded in pieces is one scan, offered to whoever was signed in when it began", {
  skip,
}, async (t) => {
  const { python, mailedAfter, made, clock, leave } = await startSite(t);
  await python(`put("a.pdf", b""); put("a.pdf", pdf[:10], "APPE"); put("b.pdf", pdf[:12])`);
  leave();
  clock.advance(120_000);
  made.visits.begin(hall, hugo);
  const seen = await python(`
put("a.pdf", pdf[10:20], "APPE")
put("a.pdf", pdf[20:], "APPE")
wrong = refusal(lambda: put("b.pdf", pdf[5:], rest=5))
put("b.pdf", pdf[12:], rest=12)
answer(wrong, ftp.size("a.pdf"))`);
  assert.deepEqual(seen, ["554", pdf.length]);
  const scans = made.scans.all();
  assert.equal(scans.length, 2);
  for (const { id, claimants, isCut } of scans)
    assert.deepEqual(
      [await readBodyText(made.scans.read(id)), claimants, isCut],
      [`${pdf}`, [amelie], undefined],
    );
  assert.deepEqual(await mailedAfter(3_000, 2), ["a.pdf", "b.pdf"]);
  assert.deepEqual(await python(`answer(refusal(lambda: put("a.pdf", b"more", "APPE")))`), ["550"]);
});

test("a scan to which an append is refused does not count as fetched", { skip }, async (t) => {
  const { python, made } = await startSite(t);
  const seen = await python(`
put("a.pdf", pdf)
answer(refusal(lambda: put("a.pdf", bytes(1_000_000), "APPE")) is not None)`);
  assert.deepEqual(seen, [true]);
  assert.deepEqual(
    made.scans.all().map(({ bytes, fetchedAge }) => [bytes, fetchedAge]),
    [[pdf.length, undefined]],
  );
});

test("a scan whose FTP upload breaks off is marked incomplete and not charged, and is replaced when the copier resends it", {
  skip,
}, async (t) => {
  const { python, mailedAfter, made } = await startSite(t);
  const reset = (name: string): string => `
data = ftp.transfercmd("STOR ${name}")
data.sendall(pdf[:20] + bytes(300_000))
data.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
data.close()
refusal(ftp.voidresp)`;
  await python(`${reset("lost.pdf")}${reset("again.pdf")}`);
  const kept = () => made.scans.all().map(({ name, cutReason }) => `${name} ${cutReason}`);
  assert.deepEqual(kept().toSorted(), ["again.pdf transfer", "lost.pdf transfer"]);
  made.isTiffDamaged = true;
  await python(`put("again.pdf", pdf); put("half.tif", b"II*" + bytes(99))`);
  assert.deepEqual(await mailedAfter(5 * 60_000, 1), ["again.pdf"]);
  await until(() => made.scans.all().every(({ to }) => to === "mail"));
  assert.deepEqual(kept().toSorted(), ["again.pdf undefined", "half.tif transfer", "lost.pdf transfer"]);
  assert.equal(made.store.unbooked().length, 1);
  const aborted = await python(`
data = ftp.transfercmd("STOR aborted.pdf")
data.sendall(pdf[:20])
answer(ftp.abort()[:3], ftp.getresp()[:3])`);
  assert.deepEqual(aborted, ["426", "226"]);
});

test("an FTP scan not yet finalised at shutdown is charged and delivered after the restart", {
  skip,
}, async (t) => {
  const { python, made } = await startSite(t);
  await python(`put("Scan.pdf", pdf)`);
  await made.claim();
  await made.scans.close();
  const after = await made.again();
  await until(() => after.all()[0]?.arrived);
  assert.deepEqual([made.mails.length, made.store.unbooked().length], [1, 1]);
});

test("the FTP server refuses a wrong password, an unknown address and an oversized file", {
  skip,
}, async (t) => {
  const { url, made } = await startSite(t);
  assert.equal(await curl(["-T", "-", `${url}/a.pdf`], pdf, "copier:wrong"), 67); // CURLE_LOGIN_DENIED
  assert.notEqual(await curl(["-T", "-", `${url}/a.pdf`], Buffer.concat([pdf, Buffer.alloc(1e6)])), 0);
  const shut = await startSite(t, { isKnown: async () => false });
  assert.notEqual(await curl(["-T", "-", `${shut.url}/a.pdf`]), 0);
  assert.deepEqual([made.scans.all(), shut.made.scans.all()], [[], []]);
});

test("an unused FTP data connection is closed with its session", { skip }, async (t) => {
  const { python } = await startSite(t);
  assert.deepEqual(
    await python(
      "data = socket.create_connection(ftp.makepasv(), 20); ftp.close(); answer(len(data.recv(1)))",
    ),
    [0],
  );
});

test("an endless FTP command line closes the connection", async (t) => {
  const socket = connect((await startSite(t)).port, "127.0.0.1");
  socket.on("error", () => undefined).resume();
  await once(socket, "connect");
  socket.write("A".repeat(5_000));
  await once(socket, "close");
});
