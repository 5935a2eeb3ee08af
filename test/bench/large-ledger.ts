// Writes as many ledger rows as a university makes in a year into the ledger of a stopped box. Half the rows
// record jobs, and half record the charges for those jobs. The rows continue the ledger's hash chain. The
// indexes are built afterwards, which is fastest in SQLite.
import { hash } from "node:crypto";
import type { SQLInputValue } from "node:sqlite";
import { toCanonicalJson } from "../../daemon/books/hash-chain.ts";
import { BooksFile } from "../../daemon/books/ledger-database.ts";
import { insertReportSql } from "../../daemon/books/schema.ts";

export interface LargeLedger {
  readonly file: string;
  readonly rows: number;
  readonly people: number;
  /** Time of the first row, in ms since 1970. */
  readonly from: number;
  readonly to: number;
}

const departments = 60;
const printers = 300;
const activities = 40;
const rowsAtOnce = 200_000;

/**
 * The database rows written for one released job: its charge, the job itself, and the facts about the job.
 */
interface WrittenJob {
  readonly charge: string;
  readonly job: string;
  readonly facts: readonly SQLInputValue[];
  readonly user: string;
  readonly amount: number;
}

/**
 * Builds the rows as text, with the fields in canonical order, because serialising millions of objects would
 * take minutes.
 */
function buildJobRows(n: number, at: number, people: number): WrittenJob {
  const person = (n * 7919) % people;
  const mono = 1 + (n % 9);
  const color = n % 4 === 0 ? 2 : 0;
  const amount = 500 * mono + 2_000 * color;
  const user = `u${person}`;
  const department = `d${person % departments}`;
  const activity = `a${n % activities}`;
  const printer = `p${n % printers}`;
  const by = '"by":{"kind":"box","name":"b"}';
  const legs = `[{"account":"user.${user}","amount":${-amount},"currency":"money"},{"account":"revenue","amount":${amount},"currency":"money"}]`;
  const charge = `{"at":${at},"box":"b",${by},"id":"settle.r${n}/0","job":"j${n}","kind":"charge","legs":${legs},"reservation":"r${n}","user":"${user}"}`;
  const pages = `"impressions":${mono + color},"impressionsColor":${color}`;
  const sizes = `{"a4":[${mono},${color}]}`;
  const report = `{"department":"${department}","format":"application/pdf","groups":["students"],"sides":${sizes},"source":"ipp","twoSided":0}`;
  const job = `{"activity":"${activity}","at":${at},"box":"b",${by},"charged":${amount},"ended":"completed","id":"job.j${n}/0",${pages},"job":"j${n}","kind":"job","named":"x","number":${n},"printer":"${printer}","queue":"q","report":${report},"reservation":"r${n}","sheets":${mono + color},"spoolBox":"b","strength":"proven","title":"","user":"${user}"}`;
  const facts = [
    at,
    user,
    printer,
    department,
    activity,
    "application/pdf",
    "ipp",
    mono,
    color,
    mono + color,
    0,
    amount,
    "{}",
  ];
  return { charge, job, user, amount, facts: [...facts, '["students"]', sizes, null] };
}

export function writeLedger({ file, rows, people, from, to }: LargeLedger): void {
  const books = new BooksFile(file);
  const { database } = books;
  const indexes = database
    .prepare(
      "SELECT name, sql FROM sqlite_master WHERE type = 'index' AND sql IS NOT NULL AND tbl_name IN ('row', 'job_report')",
    )
    .all();
  database.exec(`PRAGMA synchronous = OFF; PRAGMA cache_size = -200000; PRAGMA temp_store = MEMORY;
    ${indexes.map(({ name }) => `DROP INDEX ${String(name)};`).join(" ")}
    CREATE TEMP TABLE debit (account TEXT, seq INTEGER, amount INTEGER);`);
  const putRow = database.prepare(
    "INSERT INTO row (seq, id, hash, at, kind, reservation, json) VALUES (?, ?, ?, ?, ?, ?, ?)",
  );
  const putFacts = database.prepare(insertReportSql);
  const putDebit = database.prepare("INSERT INTO temp.debit VALUES (?, ?, ?)");
  let seq = books.rows;
  let last = books.end;
  const put = (id: string, at: number, kind: string, reservation: string, json: string): void => {
    last = hash("sha256", Buffer.concat([last, Buffer.from(json)]), "buffer");
    putRow.run(++seq, id, last, at, kind, reservation, json);
  };
  for (const text of Object.values(buildJobRows(7, from, people)).filter((part) =>
    String(part).startsWith("{"),
  ))
    if (toCanonicalJson(JSON.parse(String(text))) !== text)
      throw new Error(`not as the ledger writes it: ${text}`);
  database.exec("BEGIN");
  for (let n = 1; n <= rows / 2; n++) {
    const at = from + Math.floor(((n - 1) / (rows / 2)) * (to - from));
    const { charge, job, facts, user, amount } = buildJobRows(n, at, people);
    put(`settle.r${n}/0`, at, "charge", `r${n}`, charge);
    putDebit.run(`user.${user}`, seq, amount);
    put(`job.j${n}/0`, at, "job", `r${n}`, job);
    putFacts.run(seq, ...facts);
    if ((2 * n) % rowsAtOnce === 0) database.exec("COMMIT; BEGIN");
  }
  database.exec(`INSERT INTO leg (account, currency, seq, place, amount)
      SELECT account, 'money', seq, 0, -amount FROM temp.debit ORDER BY account, seq;
    INSERT INTO leg (account, currency, seq, place, amount) SELECT 'revenue', 'money', seq, 1, amount FROM temp.debit ORDER BY seq;
    COMMIT`);
  for (const { sql } of indexes) database.exec(String(sql));
  books.close();
}
