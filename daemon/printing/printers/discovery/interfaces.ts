// Lists the network interfaces on which to search for printers. A search never uses any other.
import { type NetworkInterfaceInfo, networkInterfaces } from "node:os";

export type SearchedInterfaces = () => readonly NetworkInterfaceInfo[];

export const allInterfaces: SearchedInterfaces = () =>
  Object.values(networkInterfaces()).flatMap((addresses) =>
    (addresses ?? []).filter(({ family }) => family === "IPv4"),
  );

/** The loopback interface, on which ipp-usb announces USB printers. */
export const loopbackInterfaces: SearchedInterfaces = () =>
  allInterfaces().filter(({ internal }) => internal);
