// All English texts of the cluster.
import { boxes } from "./words/boxes.en.ts";
import { cluster } from "./words/cluster.en.ts";
import { returns } from "./words/returns.en.ts";

export const words = { ...boxes, ...cluster, ...returns };
