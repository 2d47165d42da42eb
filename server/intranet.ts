/** The house of the intranet. The extranet never loads this file, nor anything that only this file leads to (docs/adr/0042). */
import { cadres } from '#modules/intranet/cadres'
import { innerActs } from '#contract/portal/intranetAuditActions'
import { intranetOperations } from '#contract/intranet'
import type { Module } from '#platform'
import { addProcedures } from '#procedures/definitions'
import { innerProcedures } from '#procedures/intranet'
import { servants } from '#modules/intranet/servants'
import { judging } from '#modules/intranet/judging'
import { modules as outer } from './modules.ts'
import { appointments } from '#modules/intranet/appointments'
import { addActs } from '#modules/portal/identity'

/** They come after all others, in the order in which they know each other. */
export const intranetModules: readonly Module[] = [cadres, appointments, servants, judging]

/** Of the extranet's modules these work inside too. The others keep their tables, which stay empty, and do nothing. */
const awake = ['areas', 'organisations', 'agencies', 'provisions', 'holidays', 'persons', 'members', 'cases', 'exchange', 'identity']

/** Of the demo: what both zones must know before the first disc. */
const seeded = ['areas', 'organisations', 'agencies']

function inside(module: Module): Module {
  const without = [
    ...(seeded.includes(module.name) ? [] : ['seed']),
    ...(awake.includes(module.name) ? [] : ['tasks', 'jobs', 'projections', 'whileOpen', 'whileServing']),
  ]
  return Object.fromEntries(Object.entries(module).filter(([part]) => !without.includes(part))) as Module
}

addProcedures(innerProcedures)
addActs(innerActs)

export const modules: readonly Module[] = [...outer.map(inside), ...intranetModules]
export const operations = intranetOperations

/** @public @deprecated Use `intranetModules`. */
export { intranetModules as innerModules }
