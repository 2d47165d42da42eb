/** The scheme of an assessment: drafted, simulated, commented on, published; and how a unit stands by it. */
import { assessed } from './assessments.ts'
import { FactQuery, FactRows, UnitStanding } from './facts.ts'
import { operation } from './operation.ts'

export const getUnitStanding = operation({
  id: 'assessments.getUnitStanding',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/standing`,
  summary: { zh: '按现有记录，本单位各项指标的情况', en: 'How the unit stands by its records' },
  returns: UnitStanding,
})

export const listUnitRows = operation({
  id: 'assessments.listUnitRows',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/rows`,
  summary: { zh: '一个数字背后的记录', en: 'The rows behind a figure' },
  query: FactQuery,
  returns: FactRows,
})
