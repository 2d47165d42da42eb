/** What is fetched from a case as a file: the papers that its steps give, and the files that stand in its answers. */
import { z } from 'zod'
import { reading, takeFollowedStep } from './cases.ts'
import { operation } from '../operation.ts'
import { idParams } from '../schemas.ts'

export const getMyCasePaper = operation({
  id: 'cases.getMyCasePaper',
  method: 'GET',
  path: '/me/cases/:caseId/papers/:entryId',
  summary: { zh: '我的办件的一份文书（PDF）', en: 'A paper of my case (PDF)' },
  access: { self: true },
  params: idParams('caseId', 'entryId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'ENDED'],
})

export const getFollowedPaper = operation({
  id: 'cases.getFollowedPaper',
  method: 'GET',
  path: '/followed/:number/papers/:entryId',
  summary: { zh: '凭编号和查询码取一份文书（PDF）', en: 'A paper of a case, by number and secret (PDF)' },
  access: { secret: true },
  params: takeFollowedStep.params,
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'ENDED'],
})

export const getCasePaper = operation({
  id: 'cases.getCasePaper',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/papers/:entryId',
  summary: { zh: '办件的一份文书（PDF）', en: 'A paper of a case (PDF)' },
  access: reading,
  params: idParams('organisationId', 'caseId', 'entryId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'ENDED'],
})

const aFile = { zh: '办件里的一个文件', en: 'A file in a case' }

export const getMyCaseFile = operation({
  id: 'cases.getMyCaseFile',
  method: 'GET',
  path: '/me/cases/:caseId/files/:fileId',
  summary: aFile,
  access: { self: true },
  params: idParams('caseId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const getCaseFile = operation({
  id: 'cases.getCaseFile',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/files/:fileId',
  summary: aFile,
  access: reading,
  params: idParams('organisationId', 'caseId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})
