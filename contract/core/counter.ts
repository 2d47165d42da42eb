/** Operations that prepare a counter (窗口) to work offline (docs/adr/0027). The work itself uses `openCase` and `takeStep`. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { idParams } from '../schemas.ts'

const counterAccess = {
  may: 'handle:case',
  within: 'organisationId',
  expect: { CASE_OFFICER: ['own', 'child'], AGENCY_HEAD: ['own', 'child'] },
} as const

export const putLease = operation({
  id: 'cases.putLease',
  method: 'PUT',
  path: '/organisations/:organisationId/leases/:leaseId',
  summary: { zh: '为窗口电脑申领办件编号段', en: 'Lease a range of case numbers for one computer of a counter' },
  access: counterAccess,
  params: idParams('organisationId', 'leaseId'),
  body: z.strictObject({ count: z.int().min(1).max(100) }),
  /** `count` numbers starting at `first` belong to this office permanently. They contain the month of the lease, even if used later. */
  returns: z.object({ first: z.string(), count: z.int() }),
  fails: ['ID_TAKEN', 'WRONG_STATE'],
})

export const getCounterKey = operation({
  id: 'cases.getCounterKey',
  method: 'GET',
  path: '/organisations/:organisationId/counter-key',
  summary: {
    zh: '获取本单位窗口在站点主机上共用的密钥',
    en: "Get the key with which an office's counters share data on a station node",
  },
  access: counterAccess,
  params: idParams('organisationId'),
  /** An AES-256-GCM key in base64, the same for all clerks of the office. A station node never stores it. */
  returns: z.object({ key: z.string() }),
})
