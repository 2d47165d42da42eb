/** Substring search. */
import { type RawBuilder, sql } from './database.ts'

/** SQL: case-insensitive substring match. Uses an index on `platform.grams` of exactly this expression, if one exists. */
export const contains = (text: RawBuilder<unknown>, searchText: string): RawBuilder<boolean> =>
  sql<boolean>`(position(lower(${searchText}) in lower(${text})) > 0 and platform.grams(${text}) @> platform.sought(${searchText}))`
