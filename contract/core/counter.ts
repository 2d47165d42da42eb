/** 窗口: what a counter needs to serve people without a network (docs/adr/0027). What it does there are `openCase` and `takeStep`. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { idParams } from '../schemas.ts'

const atCounter = {
  may: 'handle:case',
  within: 'organisationId',
  expect: { CASE_OFFICER: ['own', 'child'], AGENCY_HEAD: ['own', 'child'] },
} as const

export const putLease = operation({
  id: 'cases.putLease',
  method: 'PUT',
  path: '/organisations/:organisationId/leases/:leaseId',
  summary: { zh: '为窗口的一台电脑领一段办件编号', en: 'Lease a range of case numbers for one computer of a counter' },
  access: atCounter,
  params: idParams('organisationId', 'leaseId'),
  body: z.strictObject({ count: z.int().min(1).max(100) }),
  /** So many numbers from `first` on are this office's for good. They bear the month of the lease, whenever they are used. */
  returns: z.object({ first: z.string(), count: z.int() }),
  fails: ['ID_TAKEN', 'WRONG_STATE'],
})

export const getCounterKey = operation({
  id: 'cases.getCounterKey',
  method: 'GET',
  path: '/organisations/:organisationId/counter-key',
  summary: {
    zh: '本单位各窗口在站点主机上互看收件用的钥匙',
    en: 'The key by which the counters of an office read each other’s notes on a station node',
  },
  access: atCounter,
  params: idParams('organisationId'),
  /** For AES-256-GCM, in base64. The same for every clerk of the office; a node never keeps it. */
  returns: z.object({ key: z.string() }),
})
