import type { PageId } from '../../ui/navigation.ts'

/** The registers that have their own page, by code. 基础台账 does not repeat one that is in the post's menu. */
export const registerPages: Readonly<Record<string, PageId>> = {
  'talent-programmes': 'talentProgrammes',
  equipment: 'equipment',
  exhibits: 'exhibits',
  experts: 'experts',
  halls: 'halls',
  resources: 'projects',
  stations: 'stations',
  stock: 'stock',
  talents: 'talentPool',
  teachers: 'teachers',
}
