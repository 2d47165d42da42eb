/** Warnings and urgent tickets that partner systems send with a key. Each becomes an incident, or joins an open one. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { AreaCode, Id, line } from '../schemas.ts'
import { incidentFields } from './incidentFields.ts'
import { incidentStates } from './incidentTerms.ts'

const alertParams = z.strictObject({
  alertId: z.string().regex(/^[\w.:-]{1,100}$/, '编号最多 100 位字母、数字或 . : - _ / up to 100 letters, digits and . : - _'),
})
const AlertReceipt = z.object({ incidentId: Id, number: z.string(), state: z.enum(incidentStates) })

export const putAlert = operation({
  id: 'incidents.putAlert',
  method: 'PUT',
  path: '/partner/alerts/:alertId',
  summary: { zh: '对接系统推送预警或紧急工单', en: 'Send a warning or an urgent ticket from a partner system' },
  access: { secret: true },
  params: alertParams,
  body: z.strictObject({
    ...incidentFields,
    areaCode: AreaCode,
    /** Alerts with one key join one open incident. By default, the same area, category, title and address count as one. */
    dedupKey: line(200).optional(),
    /** The sender has lifted the warning. This is noted and announced; only the command centre closes an incident. */
    isCleared: z.boolean().default(false),
  }),
  returns: AlertReceipt,
  fails: ['KEY_REFUSED', 'NOT_FOUND', 'TOO_MANY_ATTEMPTS'],
})

export const getAlert = operation({
  id: 'incidents.getAlert',
  method: 'GET',
  path: '/partner/alerts/:alertId',
  summary: { zh: '对接系统查询事件进展', en: 'Get the state of an alert’s incident' },
  access: { secret: true },
  params: alertParams,
  returns: AlertReceipt,
  fails: ['KEY_REFUSED', 'NOT_FOUND'],
})
