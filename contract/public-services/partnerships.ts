/** 共建共驻: the lists of needs, resources, projects and agreements, and the public board of wishes (微心愿). */
import { z } from 'zod'
import { acting } from '../core/cases.ts'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { County, Day, Id, idParams, line, page, PageQuery, Sentence } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'

/** The states of wishes, projects and agreements, grouped for filters. */
export const partnershipStages = vocabulary({
  REVIEW: { zh: '待社区处理', en: 'With the community' },
  OPEN: { zh: '待认领', en: 'Open to claim' },
  ACTIVE: { zh: '进行中', en: 'In progress' },
  DONE: { zh: '已完成', en: 'Completed' },
  STOPPED: { zh: '已终止', en: 'Terminated' },
})

/** Answers are encrypted, so `q` and `category` search only this many of a list's newest cases. */
export const maxSearchedCases = 1000

const Search = PageQuery.extend({
  q: line(60).optional(),
  /** An option of the field `kind` in the register `resources`. */
  category: line(20).optional(),
})
const CaseSearch = Search.extend({ stage: z.enum(partnershipStages).optional() })

const BoardRow = z.object({
  id: Id,
  /** The need, or the terms of an agreement. */
  title: z.string(),
  category: Sentence.nullable(),
  communityName: z.string(),
  /** Empty until a unit has claimed the need or was asked to. */
  unitName: z.string(),
  stage: z.enum(partnershipStages),
  stateWords: Sentence,
  openedOn: Day,
  /** The deadline of the current state. */
  due: Day.nullable(),
  result: z.string(),
  photos: z.array(z.object({ fileId: Id, name: z.string(), mediaType: z.string() })),
})

export const listWishes = operation({
  id: 'partnerships.listWishes',
  method: 'GET',
  path: '/wishes',
  summary: { zh: '查询已公开的微心愿', en: 'List the wishes on the public board' },
  access: { public: true },
  query: CaseSearch.extend({ county: County.optional() }),
  /** Download the photos with `cases.getShownFile`. */
  returns: page(BoardRow),
})

export const listPartnerships = operation({
  id: 'partnerships.listPartnerships',
  method: 'GET',
  path: '/organisations/:organisationId/partnerships',
  summary: { zh: '查询需求清单、项目清单或共建协议', en: 'List needs, projects or partnership agreements' },
  access: acting,
  params: idParams('organisationId'),
  query: CaseSearch.extend({
    /** Cases of this office and those below it. `needs` adds the wishes that it may claim; `projects` are the claimed needs. */
    list: z.enum(['needs', 'projects', 'agreements']).default('needs'),
    source: z.enum(['wish', 'project']).optional(),
    /** Only cases that wait for this office. */
    view: z.literal('waiting').optional(),
  }),
  returns: page(
    BoardRow.extend({
      procedure: z.string(),
      late: z.boolean(),
      /** In 分. */
      spent: z.number().nullable(),
      /** An agreement's contact at the unit, and its last day. */
      contact: z.string(),
      until: Day.nullable(),
      /** The office at which the caller opens the case. Null for a wish that the caller sees only on the board. */
      openAt: Id.nullable(),
      mayClaim: z.boolean(),
    }),
  ),
})

export const listResources = listOperation({
  id: 'partnerships.listResources',
  method: 'GET',
  path: '/organisations/:organisationId/partnership-resources',
  summary: { zh: '查询资源清单', en: 'List the resources offered in the county and by lower levels' },
  access: acting,
  params: idParams('organisationId'),
  query: Search.extend({ time: line(20).optional() }),
  sorts: ['name', 'unitName'],
  returns: page(
    z.object({
      id: Id,
      name: z.string(),
      category: z.string(),
      times: z.array(z.string()),
      unitName: z.string(),
      /** It belongs to this office or to one below it. */
      isWithin: z.boolean(),
    }),
  ),
})

export const claimWish = operation({
  id: 'partnerships.claimWish',
  method: 'PUT',
  path: '/organisations/:organisationId/wishes/:caseId/claims/:claimId',
  summary: { zh: '认领微心愿', en: 'Claim a wish' },
  access: acting,
  params: idParams('organisationId', 'caseId', 'claimId'),
  returns: z.object({ id: Id }),
  fails: ['NOT_FOUND', 'WRONG_STATE', 'SAME_PERSON'],
})

export const apiTag = { name: 'partnerships', description: '共建共驻 / Community partnerships' }
