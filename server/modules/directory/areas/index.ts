/** Administrative areas of the province, searchable by name, pinyin or initials. */
import type { Module } from '#platform'
import { routes } from './routes.ts'
import { putAreas, seedPart } from './seed.ts'
import { tables } from './tables.ts'

export { normalizeTypedPinyin } from '#platform'
export { byName, distinctPlaceLabels, placeLabel, shortName, stemOf, toPinyin, personNameToPinyin } from './names.ts'
export { type Division, isGrouping, readDivisions } from './division.ts'
export { buildAreaFilter } from './filter.ts'
export { putAreas }
export { actsAsCounty, areaNames, listAreasOfLevel, areaCodePrefix } from './read.ts'
export { areaAliasesSql, areaKeySql, currentAreaSql, listPredecessorCodes, parentCodeOf, resolveAreaCode } from './codes.ts'
export {
  addArea,
  findByCode,
  findCodeProblem,
  findNameProblem,
  listCountyAreas,
  recodeArea,
  renameArea,
  retireArea,
  saveArea,
  type StoredArea,
} from './save.ts'

export const areas: Module = {
  name: 'areas',
  tables,
  handlers: routes,
  seed: (ctx, _services, part) => putAreas(ctx, part?.counties),
  seedPart,
}
export * from './deprecated.ts'
