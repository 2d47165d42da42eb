/** Matches the relatives named in a file to their own files. */
import { normalizeName } from '#modules/administration/imports'
import type { Cadre, Fact } from './file.ts'
import { isSameDate } from './factDates.ts'

/**
 * Returns a function that maps a `KIN` fact to file ids. An unlinked relative matches every file with that name, unless the dates of birth
 * differ.
 */
export function createKinResolver(files: readonly Cadre[], birthdayOf: (cadreId: string) => unknown): (kin: Fact) => string[] {
  const byName = Map.groupBy(files, ({ name }) => normalizeName(name))
  return ({ kinId, answers: { name, bornOn } }) =>
    kinId === null
      ? (byName.get(normalizeName(String(name))) ?? []).flatMap(({ id }) =>
          typeof bornOn !== 'string' || isSameDate((birthdayOf(id) as string | undefined) ?? bornOn, bornOn) ? [id] : [],
        )
      : [kinId]
}

/**
 * Removes invisible characters, and spaces next to Chinese characters. Own and relatives' files are recognised by name, so names are stored
 * in this form.
 */
export const normalizeCadreName = (name: string): string =>
  name
    .replaceAll(/\p{Default_Ignorable_Code_Point}/gu, '')
    .replaceAll(/(?<=\p{Script=Han})\s+|\s+(?=\p{Script=Han})/gu, '')
    .normalize() || name
