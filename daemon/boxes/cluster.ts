// The interface through which features see and change the cluster. `boxes-service.ts` implements it.
import type { InvitedBox } from "../domain/box.ts";
import type { Refusal } from "../domain/refusal.ts";
import type { Actor } from "../domain/ledger.ts";
import type { Halt } from "../domain/cut-off.ts";
import type { Language } from "../words/index.ts";
import type { ClusterView } from "../domain/cluster-view.ts";

/** The boxes that share one ledger (boxes/boxes-service.ts). Acts that answer nothing were done, or have begun with the box's next start. */
export interface Cluster {
  view(language: Language): Promise<ClusterView>;
  /** Files in which voters keep the state, in bytes, as they last reported. */
  storage(): readonly { readonly name: string; readonly file: number; readonly limit: number }[];
  /** Other boxes that print nothing until an administrator lets them go on. */
  halted(): readonly { readonly name: string; readonly halt: Halt }[];
  found(by: Actor): Promise<Refusal | undefined>;
  token(by: Actor, replaces?: string): Promise<{ readonly token: string; readonly until: number } | Refusal>;
  /** Makes a token for each box of a list: all of them, or none where one cannot be expected. */
  invite(
    boxes: readonly InvitedBox[],
    by: Actor,
  ): Promise<{ readonly until: number; readonly tokens: readonly string[] } | Refusal>;
  /** Boxes that are expected and have not come. */
  invitations(): readonly (InvitedBox & { readonly until: number })[];
  /** Takes back the token of a box that is expected. */
  uninvite(name: string, by: Actor): Promise<Refusal | undefined>;
  join(token: string, by: Actor): Promise<Refusal | undefined>;
  /** Leaves the cluster. `forget`: also where no other box hears this one. */
  leave(by: Actor, forget?: boolean): Promise<Refusal | undefined>;
  setRole(box: string, role: "voter" | "observer", by: Actor): Promise<Refusal | undefined>;
  passOver(box: string, by: Actor): Promise<Refusal | undefined>;
  remove(box: string, reason: string, by: Actor): Promise<Refusal | undefined>;
  /** Frees what is set aside for a box, and reserved there, that is not expected back soon. In ten-thousandths. */
  free(box: string, reason: string, by: Actor): Promise<{ readonly freed: number } | Refusal>;
  /** `name`: what was typed for that of this box. */
  recover(name: string, by: Actor): Promise<Refusal | undefined>;
}
