/** Case downloads: the documents that steps generate, and the files attached to forms. */
import { z } from 'zod'
import { browsing, takeFollowedStep } from './cases.ts'
import { operation } from '../operation.ts'
import { idParams } from '../schemas.ts'

export const getMyCasePaper = operation({
  id: 'cases.getMyCasePaper',
  method: 'GET',
  path: '/me/cases/:caseId/papers/:entryId',
  summary: { zh: '下载本人办件的文书（PDF）', en: 'Download a document of my case (PDF)' },
  access: { self: true },
  params: idParams('caseId', 'entryId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'ENDED'],
})

export const getFollowedPaper = operation({
  id: 'cases.getFollowedPaper',
  method: 'GET',
  path: '/followed/:number/papers/:entryId',
  summary: { zh: '凭编号和查询码下载文书（PDF）', en: 'Download a case document by case number and receipt code (PDF)' },
  access: { secret: true },
  params: takeFollowedStep.params,
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'ENDED'],
})

export const getCasePaper = operation({
  id: 'cases.getCasePaper',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/papers/:entryId',
  summary: { zh: '下载办件文书（PDF）', en: 'Download a case document (PDF)' },
  access: browsing,
  params: idParams('organisationId', 'caseId', 'entryId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'ENDED'],
})

const caseFileSummary = { zh: '下载办件附件', en: 'Download a case attachment' }

export const getMyCaseFile = operation({
  id: 'cases.getMyCaseFile',
  method: 'GET',
  path: '/me/cases/:caseId/files/:fileId',
  summary: caseFileSummary,
  access: { self: true },
  params: idParams('caseId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const getCaseFile = operation({
  id: 'cases.getCaseFile',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/files/:fileId',
  summary: caseFileSummary,
  access: browsing,
  params: idParams('organisationId', 'caseId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})
