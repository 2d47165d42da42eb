/** Which files a file's relatives have. */
import type { Cadre, Fact } from './file.ts'

/** @returns the files that a `KIN` fact means. Whoever is only named is taken for the person of that name, unless their birthdays differ. */
export function kinAmong(files: readonly Cadre[], birthdayOf: (cadreId: string) => unknown): (kin: Fact) => string[] {
  const byName = Map.groupBy(files, ({ name }): unknown => name)
  return ({ kinId, answers: { name, bornOn } }) =>
    kinId === null
      ? (byName.get(name) ?? []).flatMap(({ id }) => (bornOn === undefined || (birthdayOf(id) ?? bornOn) === bornOn ? [id] : []))
      : [kinId]
}

/** Kin and one's own file are known by name, so a name is kept without signs that nobody sees, and without spaces beside Chinese characters. */
export const plainName = (name: string): string =>
  name
    .replaceAll(/\p{Default_Ignorable_Code_Point}/gu, '')
    .replaceAll(/(?<=\p{Script=Han})\s+|\s+(?=\p{Script=Han})/gu, '')
    .normalize() || name
