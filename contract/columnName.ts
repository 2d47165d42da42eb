/** Returns a column's letters: A, B, … Z, AA. @param index from 0 */
export const columnName = (index: number): string =>
  (index < 26 ? '' : columnName(Math.floor(index / 26) - 1)) + String.fromCodePoint(65 + (index % 26))
