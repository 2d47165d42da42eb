/**
 * Talent review (人才评审). The office anonymises an application and assigns reviewers, each reviewer gives an independent verdict, and the
 * head decides. Intranet only.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, page, PageQuery, Sentence, text, optionalVersion, Version } from '../schemas.ts'

export const judgingStates = vocabulary({
  ARRIVED: { zh: '待匿名送审', en: 'Awaiting assignment' },
  REVIEWED: { zh: '专家评审中', en: 'Under review' },
  TO_DECIDE: { zh: '待审定', en: 'Awaiting decision' },
  CHOSEN: { zh: '评审通过', en: 'Selected' },
  NOT_CHOSEN: { zh: '评审未通过', en: 'Not selected' },
  WITHDRAWN: { zh: '外网已撤回或删除', en: 'Withdrawn or deleted on the extranet' },
})

export const reviewerVerdicts = vocabulary({
  FOR: { zh: '建议入选', en: 'Recommended' },
  UNSURE: { zh: '可以考虑', en: 'May be considered' },
  AGAINST: { zh: '不建议入选', en: 'Not recommended' },
  ASIDE: { zh: '回避', en: 'Recusal' },
})

export const pageStates = vocabulary({
  UNCHECKED: { zh: '待核对', en: 'Unchecked' },
  RELEASED: { zh: '已送审', en: 'Released' },
  WITHHELD: { zh: '不送审', en: 'Withheld' },
})

const Percent = z.number().min(0).max(100)
/** A rectangle that is blacked out for reviewers, in percent of the page. The part beyond the page's edge is ignored. */
const Cover = z.strictObject({ left: Percent, top: Percent, width: Percent, height: Percent })
export type Cover = z.output<typeof Cover>
/** WebP in base64. */
const PagePicture = z.object({ picture: z.string() })

const officeAccess = {
  may: 'keep:personnel',
  within: 'organisationId',
  expect: { PERSONNEL_OFFICER: ['own'], PERSONNEL_HEAD: ['own'] },
} as const
const reviewerAccess = { may: 'score:assessment', within: 'organisationId', expect: { EXPERT: ['own'] } } as const
const officeParams = idParams('organisationId')
const applicationParams = idParams('organisationId', 'applicationId')
const pageParams = idParams('organisationId', 'applicationId', 'pageId')

const ApplicationRow = z.object({
  id: Id,
  number: z.string(),
  name: z.string(),
  track: Sentence,
  state: z.enum(judgingStates),
  dueOn: Day.nullable(),
})

export const listJudged = operation({
  id: 'judging.listJudged',
  method: 'GET',
  path: '/organisations/:organisationId/judging',
  summary: { zh: '查询送审的人才申报列表', en: 'List talent applications' },
  access: officeAccess,
  params: officeParams,
  query: PageQuery.extend({ which: z.enum(['open', 'ended']).default('open') }),
  returns: page(ApplicationRow),
})

export const getJudged = operation({
  id: 'judging.getJudged',
  method: 'GET',
  path: '/organisations/:organisationId/judging/:applicationId',
  summary: { zh: '查询人才申报及其评审情况', en: 'Get a talent application with its review' },
  access: officeAccess,
  params: applicationParams,
  returns: ApplicationRow.extend({
    unit: z.string(),
    line: z.string(),
    signers: z.string(),
    recommendation: z.string(),
    /** The text that reviewers read. Before they are assigned, it is the applicant's text with the known names removed. */
    text: z.string(),
    /** True once a reviewer has given a verdict; the text and the pages can then no longer change. */
    isFixed: z.boolean(),
    /** The applicant's papers. `pageCount` is that of the original: 0 if it was unreadable, and more than `pages` if it was too long. */
    papers: z.array(
      z.object({
        number: z.int(),
        name: z.string(),
        pageCount: z.int(),
        pages: z.array(z.object({ id: Id, state: z.enum(pageStates), covers: z.array(Cover), version: Version })),
      }),
    ),
    /** The number of papers that have not arrived yet. */
    missingPapers: z.int(),
    /** Covers `text` and the choice of reviewers. */
    assignmentVersion: Version,
    /** The minimum number of verdicts. */
    least: z.int(),
    /** All of the office's reviewers, sorted by name. */
    reviewers: z.array(
      z.object({
        accountId: Id,
        name: z.string(),
        unit: z.string(),
        conflict: Sentence.nullable(),
        seated: z.boolean(),
        answered: z.boolean(),
        /** Visible only to the head, except for a recusal (`ASIDE`). */
        verdict: z.enum(reviewerVerdicts).nullable(),
        opinion: z.string(),
      }),
    ),
  }),
  fails: ['NOT_FOUND'],
})

export const getOriginalPage = operation({
  id: 'judging.getOriginalPage',
  method: 'GET',
  path: '/organisations/:organisationId/judging/:applicationId/pages/:pageId',
  summary: { zh: '查看送审附件的原始页面', en: 'Get a page of a paper without its covers' },
  access: officeAccess,
  params: pageParams,
  returns: PagePicture,
  fails: ['NOT_FOUND'],
})

export const checkPage = operation({
  id: 'judging.checkPage',
  method: 'PUT',
  path: '/organisations/:organisationId/judging/:applicationId/pages/:pageId',
  summary: { zh: '遮盖送审附件的页面并确定是否送审', en: 'Cover parts of a page, and release or withhold it' },
  access: officeAccess,
  params: pageParams,
  body: z.strictObject({ state: z.enum(pageStates), covers: z.array(Cover).max(100), ...optionalVersion }),
  returns: Done.extend({ version: Version }),
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const putReviewers = operation({
  id: 'judging.putReviewers',
  method: 'PUT',
  path: '/organisations/:organisationId/judging/:applicationId/reviewers',
  summary: { zh: '将隐名申报分派给评审专家', en: 'Assign an anonymised application to reviewers' },
  access: officeAccess,
  params: applicationParams,
  /** `reviewers` lists those whose verdict is awaited. Reviewers who have already answered stay assigned. */
  body: z.strictObject({ text: line(4000), reviewers: z.array(Id).max(15), ...optionalVersion }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const decideJudged = operation({
  id: 'judging.decide',
  method: 'PUT',
  path: '/organisations/:organisationId/judging/:applicationId/decision',
  summary: { zh: '审定评审结果', en: 'Decide on an application' },
  access: { may: 'decide:personnel', within: 'organisationId', expect: { PERSONNEL_HEAD: ['own'] } },
  params: applicationParams,
  body: z.strictObject({ chosen: z.boolean() }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'SAME_PERSON'],
})

const TiesDeclaration = z.strictObject({
  unit: line(100).min(2, '请输入单位全称 / enter the full name of your employer'),
  ties: text(1000),
})

export const listMyReviews = operation({
  id: 'judging.listMyReviews',
  method: 'GET',
  path: '/organisations/:organisationId/reviewing',
  summary: { zh: '查询分派给本人评审的申报', en: 'List the applications assigned to me for review' },
  access: reviewerAccess,
  params: officeParams,
  returns: z.object({
    declared: TiesDeclaration.nullable(),
    declaredVersion: Version,
    /** Undecided applications, without name, unit or number. */
    items: z.array(
      z.object({
        id: Id,
        track: Sentence,
        dueOn: Day.nullable(),
        text: z.string(),
        /** The released pages of the applicant's papers, in reading order. */
        pageIds: z.array(Id),
        verdict: z.enum(reviewerVerdicts).nullable(),
        opinion: z.string(),
        /** Covers `verdict` and `opinion`. */
        version: Version,
      }),
    ),
  }),
})

export const getReleasedPage = operation({
  id: 'judging.getReleasedPage',
  method: 'GET',
  path: '/organisations/:organisationId/reviewing/:seatId/pages/:pageId',
  summary: { zh: '查看已匿名的送审附件页面', en: 'Get an anonymised page of an application that I review' },
  access: reviewerAccess,
  params: idParams('organisationId', 'seatId', 'pageId'),
  returns: PagePicture,
  fails: ['NOT_FOUND'],
})

export const declareTies = operation({
  id: 'judging.declareTies',
  method: 'PUT',
  path: '/organisations/:organisationId/reviewer',
  summary: { zh: '申明本人单位和回避关系', en: 'Declare my unit and conflicts of interest' },
  access: reviewerAccess,
  params: officeParams,
  body: TiesDeclaration.extend(optionalVersion),
  returns: Done,
  fails: ['STALE_VERSION'],
})

export const putVerdict = operation({
  id: 'judging.putVerdict',
  method: 'PUT',
  path: '/organisations/:organisationId/reviewing/:seatId',
  summary: { zh: '提交人才评审意见或申请回避', en: 'Submit my verdict or recuse myself' },
  access: reviewerAccess,
  params: idParams('organisationId', 'seatId'),
  body: z.strictObject({ verdict: z.enum(reviewerVerdicts), opinion: text(2000), ...optionalVersion }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const apiTag = { name: 'judging', description: '人才评审 / Talent review' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'judging.application.given': { zh: '人才申报送审', en: 'Assign an application to reviewers' },
  'judging.application.reviewed': { zh: '提交评审意见或回避', en: 'Submit a review or recusal' },
  'judging.application.decided': { zh: '审定人才评审结果', en: 'Decide on an application' },
  'judging.reviewer.declared': { zh: '申报单位和回避关系', en: 'Declare employer and conflicts' },
  'judging.page.checked': { zh: '核对送审附件', en: 'Release or withhold a page' },
  'judging.getOriginalPage': { zh: '查看送审附件原件', en: 'View an original page' },
  'judging.getReleasedPage': { zh: '查看匿名送审附件', en: 'View an anonymised page' },
  'judging.listJudged': { zh: '查看人才申报列表', en: 'View applications' },
  'judging.getJudged': { zh: '查看人才申报详情', en: 'View an application' },
  'judging.listMyReviews': { zh: '查看匿名申报材料', en: 'View anonymised applications' },
}
