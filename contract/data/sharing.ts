/** Saved analyses for other systems (by API key) and for the public (open data). They run in the publisher's scope, with small figures hidden. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, line, Moment } from '../schemas.ts'
import { questionErrors } from './analytics.ts'
import { Answer, Period } from './question.ts'

const access = { may: 'share:data', within: 'post', expect: { ORG_DEPARTMENT: ['own'], AGENCY_HEAD: ['own'] } } as const

export const ApiKey = z.object({
  id: Id,
  name: z.string(),
  validUntil: Day,
  isRevoked: z.boolean(),
  createdBy: z.string(),
  lastUsedAt: Moment.nullable(),
})
export type ApiKey = z.output<typeof ApiKey>

export const listApiKeys = operation({
  id: 'analytics.listApiKeys',
  method: 'GET',
  path: '/analytics/api-keys',
  summary: { zh: '查询本单位的数据共享密钥', en: 'List the unit’s API keys' },
  access,
  returns: z.object({ items: z.array(ApiKey) }),
})

export const putApiKey = operation({
  id: 'analytics.putApiKey',
  method: 'PUT',
  path: '/analytics/api-keys/:keyId',
  summary: { zh: '创建数据共享密钥（仅显示一次）', en: 'Create an API key. A repeated request replaces the key' },
  access: { ...access, fresh: true },
  params: idParams('keyId'),
  body: z.strictObject({ name: line(60), validUntil: Day }),
  returns: z.object({ key: z.string() }),
  fails: ['ID_TAKEN', 'QUOTA_FULL'],
})

export const revokeApiKey = operation({
  id: 'analytics.revokeApiKey',
  method: 'DELETE',
  path: '/analytics/api-keys/:keyId',
  summary: { zh: '停用数据共享密钥', en: 'Revoke an API key' },
  access,
  params: idParams('keyId'),
  returns: Done,
})

const Datasets = z.object({ items: z.array(z.object({ id: Id, title: z.string(), publisher: z.string(), period: Period })) })

export const listSharedDatasets = operation({
  id: 'analytics.listSharedDatasets',
  method: 'GET',
  path: '/shared-datasets',
  summary: { zh: '凭密钥查询共享数据集', en: 'List the datasets that an API key can read' },
  access: { secret: true },
  returns: Datasets,
  fails: ['KEY_REFUSED'],
})

export const getSharedDataset = operation({
  id: 'analytics.getSharedDataset',
  method: 'GET',
  path: '/shared-datasets/:analysisId',
  summary: { zh: '凭密钥读取共享数据集', en: 'Read a dataset with an API key' },
  access: { secret: true },
  params: idParams('analysisId'),
  returns: Answer,
  fails: ['KEY_REFUSED', 'NOT_FOUND', ...questionErrors],
})

export const listOpenDatasets = operation({
  id: 'analytics.listOpenDatasets',
  method: 'GET',
  path: '/open-datasets',
  summary: { zh: '查询开放数据集', en: 'List the open datasets' },
  access: { public: true },
  anySite: true,
  returns: Datasets,
})

export const getOpenDataset = operation({
  id: 'analytics.getOpenDataset',
  method: 'GET',
  path: '/open-datasets/:analysisId/csv',
  summary: { zh: '下载开放数据集（CSV）', en: 'Download an open dataset as CSV' },
  access: { public: true },
  anySite: true,
  params: idParams('analysisId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND', ...questionErrors],
})

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'analytics.apiKey.created': { zh: '创建数据共享密钥', en: 'Create API key' },
  'analytics.apiKey.revoked': { zh: '停用数据共享密钥', en: 'Revoke API key' },
  'analytics.getSharedDataset': { zh: '其他系统读取共享数据', en: 'Read shared dataset' },
}
