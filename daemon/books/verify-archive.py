#!/usr/bin/env python3
"""Verifies an archive of Quoin's ledger without Quoin: python3 verify.py"""
import hashlib
import json
import re
import sys
from pathlib import Path

file = Path(sys.argv[1]) if len(sys.argv) > 1 else Path(__file__).with_name("ledger.jsonl")
lines = file.open(encoding="utf-8")
head = json.loads(next(lines))
before, seq = bytes.fromhex(head["before"]), head["first"] - 1
tills, closings = {}, 0
# Each series of receipts by its numbers, the rows whose receipt stands twice, and the rows that a later entry corrects.
series, doubled, corrected = {}, [], set()


def fail(what, at=None):
    sys.exit(f"NOT VERIFIED, row {at or seq}: {what}")


def add(sums, line):
    amount = sum(line.get("forms", {}).values())
    if "receipt" in line:
        sums["receipts"] += 1
        # Change that was booked but did not come out of the machine is no payment.
        if amount >= 0 and "undispensed" not in line:
            sums["taken"] += amount
        else:
            sums["back"] -= amount


for text in lines:
    kept = json.loads(text)
    seq += 1
    if kept["seq"] != seq:
        fail("a row is missing before it")
    # Each hash covers the hash before it and the text of the row.
    before = hashlib.sha256(before + kept["row"].encode()).digest()
    if before.hex() != kept["hash"]:
        fail("it was changed")
    row = json.loads(kept["row"])
    if "who" in kept and hashlib.sha256(json.dumps(kept["who"], ensure_ascii=False, separators=(",", ":")).encode()).hexdigest() != row["words"]["by"]:
        fail("its cashier is another one")
    if sum(leg["amount"] for leg in row.get("legs", []) if leg["currency"] == "money"):
        fail("its amounts do not add up to zero")
    if row["kind"] == "audit" and "receipt" in row:
        corrected.add(row["corrects"])
    line = row.get("till")
    if not line:
        continue
    till = tills.setdefault(line["name"], {"first": line["line"], "line": line["line"] - 1, "sums": {}})
    if line["line"] != till["line"] + 1:
        fail(f"a line of the till {line['name']} is missing before it")
    till["line"] = line["line"]
    if "receipt" in line:
        prefix, number = re.fullmatch(r"(.*?)(\d+)", line["receipt"]).groups()
        numbers = series.setdefault(prefix, {})
        receipt = (seq, row["id"], line["receipt"], line.get("skipped", 0))
        if numbers.setdefault(int(number), receipt) is not receipt:
            doubled.append(receipt)
    for span in ("day", "month", "year"):
        add(till["sums"].setdefault(span, {"receipts": 0, "taken": 0, "back": 0}), line)
    if "closing" in line:
        closing = line["closing"]
        told = till["sums"].pop(closing["span"])
        # What began before the archive is verified by the one before it.
        if closing["first"] >= till["first"] and any(closing[name] != told[name] for name in told):
            fail(f"the closing of the {closing['span']} {closing['start']} has other sums than its lines")
        closings += 1

if seq != head["last"]:
    fail("rows are missing at the end")
notes = []
for at, row_id, receipt, _ in doubled:
    if row_id not in corrected:
        fail(f"the receipt {receipt} stands twice", at)
    notes.append(f"Row {at}: the receipt {receipt} stands twice, and a later entry says so.")
for numbers in series.values():
    order = sorted(numbers)
    for previous, number in zip(order, order[1:]):
        at, row_id, receipt, skipped = numbers[number]
        missing = number - previous - 1
        if missing > skipped and row_id not in corrected:
            fail(f"a receipt is missing before {receipt}", at)
        if missing:
            notes.append(f"Row {at}: {missing} number(s) before the receipt {receipt} are recorded as left out.")
print(f"VERIFIED: {seq - head['first'] + 1} rows, {closings} closings, {len(tills)} tills. Last hash: {before.hex()}")
for note in notes:
    print(note)
