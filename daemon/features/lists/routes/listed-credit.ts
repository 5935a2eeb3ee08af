// The parts of an import's answer that say what became of the money in the list.
import { z } from "zod";
import { note } from "#http/route.ts";
import { moneyOut, time } from "#http/schemas/shapes.ts";

export const creditSums = z
  .object({
    listed: moneyOut,
    booked: moneyOut,
    already: moneyOut.meta(note("Booked by an earlier import", "enregistré par un import précédent")),
    refused: moneyOut,
    unreadable: z
      .int()
      .meta(
        note(
          "Rows whose amount cannot be read, and is in no sum",
          "lignes dont le montant est illisible et ne figure dans aucune somme",
        ),
      ),
    before: moneyOut,
    after: moneyOut,
  })
  .meta(
    note(
      "The money in the list and on its accounts: listed = booked + already + refused, and before + booked = after",
      "l'argent de la liste et de ses comptes : listed = booked + already + refused, et before + booked = after",
    ),
  );

export const creditAnswer = {
  credit: creditSums.exactOptional(),
  credited: z
    .int()
    .exactOptional()
    .meta(note("The number of amounts that are booked", "nombre de montants enregistrés")),
  /** The first thousand people for whom a named list had booked another sum. */
  corrected: z.array(z.object({ login: z.string(), before: moneyOut, after: moneyOut })).exactOptional(),
  bookedAlready: z
    .array(z.object({ row: z.int(), login: z.string(), amount: moneyOut, at: time }))
    .exactOptional()
    .meta(
      note(
        "The first thousand rows that an earlier import has booked",
        "les mille premières lignes qu'un import précédent a enregistrées",
      ),
    ),
  overlap: z
    .int()
    .exactOptional()
    .meta(
      note(
        "How many amounts of a new list an earlier list had too, if that is most of them or the whole earlier list",
        "nombre de montants d'une nouvelle liste qu'une précédente avait aussi, s'ils sont la majorité ou toute la précédente",
      ),
    ),
  creditedNewcomers: z
    .array(z.string())
    .exactOptional()
    .meta(
      note(
        "The first twenty new logins that get money, if others in the list have accounts; they may be mistyped",
        "les vingt premiers nouveaux identifiants crédités, si d'autres ont un compte ; peut-être des fautes de frappe",
      ),
    ),
};
export type CreditView = z.output<z.ZodObject<typeof creditAnswer>>;
