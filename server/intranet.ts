/** The intranet's module list. The extranet never loads this file or the intranet-only code that it imports (docs/adr/0042). */
import { registerPersonnelImports } from '#modules/administration/imports'
import { cadres, personnelImports } from '#modules/intranet/cadres'
import { innerActs } from '#contract/portal/intranetAuditActions'
import { intranetOperations } from '#contract/intranet'
import type { Module } from '#platform'
import { addProcedures } from '#procedures/definitions'
import { intranetProcedures } from '#procedures/intranet'
import { servants } from '#modules/intranet/servants'
import { judging } from '#modules/intranet/judging'
import { modules as outer } from './modules.ts'
import { appointments } from '#modules/intranet/appointments'
import { registerAuditActions } from '#modules/portal/identity'

/** Intranet-only modules in dependency order. They load after all the others. */
export const intranetModules: readonly Module[] = [cadres, appointments, servants, judging]

/** Extranet modules that also run on the intranet. The others are inactive there and their tables stay empty. */
const activeModules = [
  'areas',
  'organisations',
  'agencies',
  'cascades',
  'provisions',
  'holidays',
  'persons',
  'members',
  'staffing',
  'cases',
  'exchange',
  'identity',
  'status',
  'imports',
]

/** Modules whose demo data both zones need before the first exchange. */
const seededModules = ['areas', 'organisations', 'agencies']

function adaptForIntranet(module: Module): Module {
  const omittedKeys = [
    'seedHistory',
    'seedTour',
    ...(seededModules.includes(module.name) ? [] : ['seed', 'seedPart']),
    ...(activeModules.includes(module.name) ? [] : ['tasks', 'jobs', 'projections', 'whileOpen', 'whileServing']),
  ]
  return Object.fromEntries(Object.entries(module).filter(([part]) => !omittedKeys.includes(part))) as Module
}

addProcedures(intranetProcedures)
registerAuditActions(innerActs)
registerPersonnelImports(personnelImports)

export const modules: readonly Module[] = [...outer.map(adaptForIntranet), ...intranetModules]
export const operations = intranetOperations

/** @public @deprecated Use `intranetModules`. */
export { intranetModules as innerModules }
