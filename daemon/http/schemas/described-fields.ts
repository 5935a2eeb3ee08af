// Fields that the described ledger rows and kiosk screens share.
import { z } from "zod";
import { moneyOut } from "./shapes.ts";

export const optionalString = z.string().exactOptional();
export const optionalInt = z.int().exactOptional();
export const optionalMoney = moneyOut.exactOptional();
