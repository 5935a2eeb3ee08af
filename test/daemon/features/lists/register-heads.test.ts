// Tests that the headers of schools' registers are recognised. No real school's export was at hand. The sources:
// - SIMS: Capita's "Applicant Format" (sims-partners.com/Products/SIMS7/RandA/Applicant-Import-Overview) for Surname,
//   Forename and their preferred forms; docs.aim.phinite.com/integration/sims-integration/students.html for
//   Admissions Number; sample files in public repositories for Admission No, UPN, Legal Surname and Reg Group. The
//   short forms Reg, Adno, Adm No and Card No were found in no document of SIMS.
// - Any British register: knowledgebase.reading-cloud.com/knowledge-base/exporting-a-csv-any-other-mis.
// - Arbor: the columns that scripts and tests in public repositories read from its exports.
// - PowerSchool: the fields of its table Students (ps-compliance.powerschool-docs.com/pssis-az/latest/
//   student-setup-student-teacher-extract), and a public script for Home_Room.
// - Moodle: the fields group1 and cohort1 of its upload of users (dualcode.atlassian.net/wiki, "Upload users").
// - Koha: the header row in the help page of its patron import (git.koha-community.org, import_borrowers.tt).
// - Pronote and SIECLE: the header lines in the tests of public programs that read their exports.
import assert from "node:assert/strict";
import { test } from "node:test";
import { finishAtOnce } from "#domain/long-work.ts";
import { parseAccountList } from "#features/lists/accounts/shared-accounts.ts";
import { type ListChoices, parseStatusCell, parseUserList } from "#features/lists/reading/columns.ts";

const toRows = (...lines: string[]) => lines.map((line, i) => ({ row: i + 1, cells: line.split(";") }));

const readFields = (head: string, row: string, choices: Partial<ListChoices> = {}): string =>
  parseUserList(toRows(head, row), { currency: "GBP", ...choices })
    .columns.map(({ field = "" }) => field)
    .join(";");

test("the headers of SIMS, Arbor, PowerSchool, Pronote and SIECLE choose their fields", () => {
  for (const [head, row, fields] of [
    [
      "Surname;Forename;Reg;Adm No;Card No",
      "Ash;Ann;7A;0042;04A1B2",
      "lastName;firstName;department;id;card",
    ],
    [
      "Admission No;UPN;Legal Surname;Legal Forename;Date of Birth;Year Group;Reg Group",
      "A001;X100001000100;Ash;Ann;2015-03-24;7;7A",
      "id;;lastName;firstName;birthDate;;department",
    ],
    ["UPN;Legal Forename;Legal Surname", "X100001000100;Ann;Ash", "id;firstName;lastName"],
    [
      "ManagementSystemID;Forename;Surname;TutorGroup",
      "0005678;Ann;Ash;7A",
      "id;firstName;lastName;department",
    ],
    [
      "Arbor Student ID;Legal First Name;Legal Last Name;Registration form(s) this academic year",
      "292;Ann;Ash;7A",
      "id;firstName;lastName;department",
    ],
    ["Student_Number;LastFirst;DOB;Home_Room", "42;Ash, Ann;2015-03-24;7A", "id;name;birthDate;department"],
    ["Élèves;Né(e) le;Classe de rattachement", "ROUX Léa;24/03/2015;6A", "name;birthDate;department"],
    ["Nom de famille;Prénom 1;INE;Division", "ROUX;Léa;150000001AA;6A", "lastName;firstName;id;department"],
  ] as const)
    assert.equal(readFields(head, row), fields, head);
});

test("Form is the class, Moodle's numbered columns are groups, and Koha's expiry is the last day", () => {
  assert.equal(readFields("Surname;Forename;Form", "Ash;Ann;7A"), "lastName;firstName;department");
  const moodle = ["username;course1;group1;group2;cohort1", "ann;Maths;Set 1;Set 2;Y7"] as const;
  assert.equal(readFields(...moodle, { recall: true }), "login;;groups;groups;groups");
  assert.equal(readFields(...moodle), "login;;;;", "a script has always seen them ignored");
  const koha = ["cardnumber;surname;firstname;dateexpiry;userid", "23529000;Ash;Ann;2030-06-30;"] as const;
  assert.equal(readFields(...koha), "card;lastName;firstName;lastDay;");
  const withLogins = parseUserList(toRows(koha[0], `${koha[1]}ann`), { currency: "GBP" });
  assert.deepEqual(withLogins.unreadEnds, ["dateexpiry"]);
});

test("a surname is not taken for the whole name beside a column of first names", () => {
  assert.equal(readFields("Username;Surname;Forename", "ann;Ash;Ann"), "login;lastName;firstName");
  assert.equal(readFields("Username;Surname;Chosen forename", "ann;Ash;Ann"), "login;;");
  assert.equal(
    readFields("Login;Name;Surname;Forename", "ann;Ash, Ann;Ash;Ann"),
    "login;name;lastName;firstName",
  );
  assert.equal(readFields("Login;Name;Forename", "ann;Ann Ash;Ann"), "login;name;");
});

test("a register's header gives way to a common one, and gives a source only names", () => {
  assert.equal(readFields("Login;Reg;Class", "ann;7A;Arts"), "login;;department");
  assert.equal(
    readFields("Login;Surname;Forename;Reg;Adm No", "ann;Ash;Ann;7A;42", { isSynced: true }),
    "login;lastName;firstName;;",
  );
});

test("Open and Closed say whether an account is active", () => {
  assert.deepEqual([parseStatusCell("Open", "active"), parseStatusCell("Closed", "active")], [true, false]);
  const rows = toRows("Account;Active", "Chess;Open", "Drama;Closed");
  const { accounts } = finishAtOnce(parseAccountList(rows, "GBP", undefined));
  assert.deepEqual(
    accounts.map(({ closed }) => closed),
    [false, true],
  );
});
