// Tous les textes français des caisses.
import { cardSales } from "./words/card-sales.fr.ts";
import { cashDesk } from "./words/cash-desk.fr.ts";
import { coins } from "./words/coins.fr.ts";

export const words = { ...cardSales, ...cashDesk, ...coins };
