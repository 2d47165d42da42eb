/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `listAreasOfLevel`. */
export { listAreasOfLevel as listLevel } from './read.ts'
/** @deprecated Use `areaCodePrefix`. */
export { areaCodePrefix as prefixOf } from './read.ts'
/** @deprecated Use `toPinyin`. */
export { toPinyin as spell } from './names.ts'
/** @deprecated Use `personNameToPinyin`. */
export { personNameToPinyin as spellPerson } from './names.ts'
