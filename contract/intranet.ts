/** The promises that only the intranet makes, and which of the others it keeps too. Nothing that the extranet loads imports this (docs/adr/0042). */
import * as appointments from './intranet/appointments.ts'
import * as cadres from './intranet/cadres.ts'
import * as dossier from './intranet/dossier.ts'
import { operations, operationsOf } from './index.ts'
import * as judging from './intranet/judging.ts'
import type { Operation } from './operation.ts'
import * as servants from './intranet/servants.ts'

export const innerContracts: object[] = [appointments, cadres, dossier, servants, judging]

export const innerOperations: Operation[] = operationsOf(innerContracts)

/** Each zone has its own people, audit and rules. */
const whole = ['identity', 'audit', 'notifications', 'tasks', 'files', 'areas', 'provisions', 'holidays', 'exchange']

/** The extranet is their master: inside they are a copy, which is only read. */
const copied = ['organisations', 'agencies', 'members']

/** Everything that the intranet answers. */
export const intranetOperations: Operation[] = [
  ...operations.filter(({ id, method, access }) => {
    const [part = ''] = id.split('.')
    // Inside there are no residents: a case is reached through a post, or not at all.
    if (part === 'cases') return 'may' in access || /Procedures?$|Choices$/.test(id)
    return whole.includes(part) || (method === 'GET' && copied.includes(part))
  }),
  ...innerOperations,
]
