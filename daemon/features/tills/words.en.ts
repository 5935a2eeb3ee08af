// All English texts of the tills feature.
import { cardSales } from "./words/card-sales.en.ts";
import { cashDesk } from "./words/cash-desk.en.ts";
import { coins } from "./words/coins.en.ts";

export const words = { ...cardSales, ...cashDesk, ...coins } as const;
