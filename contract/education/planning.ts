/** Training needs (培训需求), computed from the rules and the study ledgers, and the yearly plan (培训计划). */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Done, Id, line, Moment, page, PageQuery, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { NamedQuota, organiserAccess, Quota } from './classes.ts'

export const needKinds = vocabulary({
  NEW_SECRETARY: { zh: '新任书记未培训', en: 'New secretaries without training' },
  LEADER_HOURS: { zh: '书记和班子成员未达标', en: 'Leaders short of hours or training' },
  MEMBER_HOURS: { zh: '党员学时未达标', en: 'Members short of hours' },
})
export type NeedKind = (typeof needKinds)[number]

/** The rule behind each kind of need. */
export const needRules: Readonly<Record<NeedKind, string>> = {
  NEW_SECRETARY: 'EDU-NEW-SECRETARY',
  LEADER_HOURS: 'EDU-HOURS-SECRETARY',
  MEMBER_HOURS: 'EDU-HOURS-MEMBER',
}

const yearPath = '/organisations/:organisationId/training-years/:year'
const yearFields = { organisationId: Id, year: z.string().regex(/^20\d\d$/, '需要形如 2026 的年份 / must be a year like 2026') }

export const PlanItem = z.object({
  id: Id,
  title: z.string(),
  need: z.enum(needKinds).nullable(),
  month: z.int(),
  hours: z.number(),
  places: z.int(),
  quotas: z.array(NamedQuota),
  /** The class that carries it out. */
  classId: Id.nullable(),
  version: Version,
})
export type PlanItem = z.output<typeof PlanItem>

export const getTrainingYear = operation({
  id: 'training.getTrainingYear',
  method: 'GET',
  path: yearPath,
  summary: { zh: '查询各单位的培训需求和年度培训计划', en: 'Get the needs of each unit, and the yearly plan' },
  access: organiserAccess,
  params: z.strictObject(yearFields),
  returns: z.object({
    /** When the needs were last computed, here or by a superior. */
    computedAt: Moment.nullable(),
    /** Branches, while a computation runs. */
    progress: z.object({ done: z.int(), total: z.int() }).nullable(),
    /** The organisations directly below, in administrative order. */
    units: z.array(z.object({ organisationId: Id, organisationName: z.string(), counts: z.record(z.enum(needKinds), z.int()) })),
    plan: z.array(PlanItem),
  }),
})

export const computeNeeds = operation({
  id: 'training.computeNeeds',
  method: 'POST',
  path: `${yearPath}/computations`,
  summary: { zh: '按学习台账统计培训需求（后台进行）', en: 'Compute the needs from the study ledgers, in the background' },
  access: organiserAccess,
  params: z.strictObject(yearFields),
  body: z.strictObject({}),
  returns: Done,
})

export const listNeeds = operation({
  id: 'training.listNeeds',
  method: 'GET',
  path: `${yearPath}/needs`,
  summary: { zh: '查询需要培训的党员（按名册顺序）', en: 'List the members who need training, in roster order' },
  access: organiserAccess,
  params: z.strictObject(yearFields),
  query: PageQuery.extend({ kind: z.enum(needKinds).default('MEMBER_HOURS') }),
  /** `dueOn` is the last day for a new secretary's training, and otherwise the end of the year. */
  returns: page(z.object({ id: Id, name: z.string(), organisationName: z.string(), missingHours: z.number(), dueOn: Day })),
})

const itemParams = z.strictObject({ ...yearFields, planItemId: Id })

export const putPlanItem = operation({
  id: 'training.putPlanItem',
  method: 'PUT',
  path: `${yearPath}/plan/:planItemId`,
  summary: { zh: '新增或修改计划班次', en: 'Add or change a planned class' },
  access: organiserAccess,
  params: itemParams,
  /** Setting `classId` gives that class the quotas. */
  body: z.strictObject({
    title: line(80),
    need: z.enum(needKinds).nullable().default(null),
    month: z.int().min(1).max(12),
    hours: z.number().min(0.5).max(3000),
    places: z.int().min(1).max(10_000),
    quotas: z.array(Quota).max(300).default([]),
    classId: Id.nullable().default(null),
    version: Version.optional(),
  }),
  returns: Done,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION'],
})

export const deletePlanItem = operation({
  id: 'training.deletePlanItem',
  method: 'DELETE',
  path: `${yearPath}/plan/:planItemId`,
  summary: { zh: '删除计划班次', en: 'Delete a planned class; a class that was opened from it stays' },
  access: organiserAccess,
  params: itemParams,
  returns: Done,
})

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'training.listNeeds': { zh: '查看培训需求名单', en: 'View the members who need training' },
  'training.plan.changed': { zh: '修改年度培训计划', en: 'Change the yearly training plan' },
}
