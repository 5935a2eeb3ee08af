// All English texts of tills.
import { cardSales } from "./words/card-sales.en.ts";
import { cashDesk } from "./words/cash-desk.en.ts";
import { coins } from "./words/coins.en.ts";

export const words = { ...cardSales, ...cashDesk, ...coins } as const;
