/** 四议两公开: the stages of a village's major matter, with their meetings and disclosures. The matter itself is a case. */
import { z } from 'zod'
import { acting } from '../core/cases.ts'
import { operation } from '../operation.ts'
import { Day, idParams, Sentence } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'

/** Each stage has the name of the step that completes it. */
export const decisionStages = vocabulary({
  propose: { zh: '党组织提议', en: 'Proposal by the party organisation' },
  consult: { zh: '“两委”商议', en: 'Consultation of both committees' },
  review: { zh: '党员大会审议', en: 'Review by the members' },
  resolve: { zh: '村民（代表）会议决议', en: 'Resolution of the villagers' },
  announce: { zh: '决议公开', en: 'Disclosure of the resolution' },
  report: { zh: '实施结果公开', en: 'Disclosure of the result' },
})

export const listDecisionStages = operation({
  id: 'decisions.listDecisionStages',
  method: 'GET',
  path: '/organisations/:organisationId/village-decisions/:caseId/stages',
  summary: { zh: '查询四议两公开事项的各环节', en: 'List the stages of a major village decision' },
  access: acting,
  params: idParams('organisationId', 'caseId'),
  returns: z.object({
    title: z.string(),
    items: z.array(
      z.object({
        stage: z.enum(decisionStages),
        on: Day.nullable(),
        /** Attendance and result, or the state of the disclosure. Null until the stage's step is taken. */
        summary: Sentence.nullable(),
        /** The phone's path of the meeting or disclosure. For the current stage, of a meeting that has the matter on its agenda. */
        href: z.string().nullable(),
        /** For the current stage without a meeting: the path of a prefilled plan. */
        planHref: z.string().nullable(),
        /** What the current stage's meeting lacks. */
        warning: Sentence.nullable(),
      }),
    ),
  }),
  fails: ['NOT_FOUND'],
})

export const listLinkedDecisions = operation({
  id: 'decisions.listLinkedDecisions',
  method: 'GET',
  path: '/organisations/:organisationId/village-decision-links/:recordId',
  summary: { zh: '查询会议或公告所属的四议两公开事项', en: 'List the major village decisions that a meeting or disclosure belongs to' },
  access: acting,
  params: idParams('organisationId', 'recordId'),
  /** Searches the newest 100 matters of the organisation and its superior. */
  returns: z.object({
    items: z.array(z.object({ title: z.string(), stage: z.enum(decisionStages), href: z.string(), warning: Sentence.nullable() })),
  }),
})

export const apiTag = { name: 'decisions', description: '四议两公开 / Major village decisions' }
