// Tests which network an address belongs to, and which networks and public addresses are refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkNetworks, findClientNetwork, type NamedNetwork } from "#domain/access/place-networks.ts";
import { parsePublicAddress } from "#domain/boxes/public-address.ts";

const network = (name: string, ...ranges: string[]): NamedNetwork => ({
  name,
  ranges,
  allows: "print",
  shared: false,
});

test("the narrowest range decides, however the address is written", () => {
  const named = [
    network("campus", "10.0.0.0/8", "2001:db8::/32"),
    network("lab", "10.20.8.9/22", "2001:DB8:0:1::/64", "fe80::1"),
  ];
  const expected = {
    "10.20.7.255": "campus",
    "10.20.8.0": "lab",
    "::ffff:10.20.11.255": "lab",
    "10.20.12.0": "campus",
    "2001:db8:0:1:0:0:0:5": "lab",
    "2001:db8:0:2::": "campus",
    "fe80::1%eth0": "lab",
    "11.0.0.0": "nothing",
    "::10.0.0.1": "nothing",
    unknown: "nothing",
    "127.0.0.1": "console",
    "": "console",
  };
  for (const [address, answer] of Object.entries(expected)) {
    const { name, allows } = findClientNetwork({ named, elsewhere: "nothing" }, address);
    assert.equal(name ?? allows, answer, address);
  }
});

test("networks are refused if a range is unreadable or repeated, or if none has the console", () => {
  const check = (...named: NamedNetwork[]) => checkNetworks({ named, elsewhere: "console" })?.refused;
  for (const range of [
    "",
    "10",
    "10.1/16",
    "010.0.0.1",
    "10.0.0.256",
    "10.0.0.0/33",
    "10.0.0.0/",
    "0.0.0.0/0",
    "::/64",
    "1::2::3",
  ])
    assert.equal(check(network("a", range)), "network-range", range);
  assert.equal(check(network("a", "10.0.0.0/24"), network("b", "::ffff:10.0.0.7/120")), "network-twice");
  assert.equal(check(network("a", "10.0.0.1"), network("A", "10.0.0.2")), "network-twice");
  assert.equal(checkNetworks({ named: [], elsewhere: "print" })?.refused, "network-locks-out");
});

test("a public address is an origin and nothing more", () => {
  assert.equal(parsePublicAddress(" Print.School.example:443/ "), "https://print.school.example");
  assert.equal(parsePublicAddress("http://[2001:db8::1]:8080"), "http://[2001:db8::1]:8080");
  for (const typed of [
    "a.example/print",
    "a.example?x",
    "me@a.example",
    "ftp://a.example",
    "javascript:1+1",
    "*.example",
    "a b",
    "0.0.0.0",
  ])
    assert.equal(parsePublicAddress(typed), undefined, typed);
});
