/** The design of an office's own form. The schema admits unfinished drafts; procedures/forms/checkDesign.ts decides what can be published. */
import { z } from 'zod'
import { Day, line, text } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { collectionFrequencies, collectionLevels } from './collectionTerms.ts'

export const designFieldTypes = vocabulary({
  TEXT: { zh: '单行文本', en: 'Text' },
  LONG_TEXT: { zh: '多行文本', en: 'Long text' },
  PHONE: { zh: '电话', en: 'Phone' },
  NUMBER: { zh: '数字', en: 'Number' },
  DATE: { zh: '日期', en: 'Date' },
  SINGLE: { zh: '单选', en: 'Single choice' },
  MULTIPLE: { zh: '多选', en: 'Multiple choice' },
  PHOTO: { zh: '图片', en: 'Photo' },
  FILE: { zh: '附件', en: 'File' },
  TABLE: { zh: '表格', en: 'Table' },
})

/** Who answers. Only `COLLECTION` is compulsory: it needs the burden approval, and gives each unit a task. */
export const formAudiences = vocabulary({
  COLLECTION: { zh: '下级单位报送', en: 'Reports from lower units' },
  ORGANISATIONS: { zh: '下级单位申请', en: 'Applications from lower units' },
  MEMBERS: { zh: '党员自愿填写', en: 'Members, voluntarily' },
  ANYONE: { zh: '群众凭链接填写', en: 'Any signed-in user with the link' },
})

/** Whose heads approve a reply. An office that would appear twice in a chain approves once. */
export const formApprovers = vocabulary({
  OWN: { zh: '填写人所在组织', en: 'Sender’s organisation' },
  SUPERIOR: { zh: '上一级组织', en: 'Its superior' },
  OWNER: { zh: '发布单位', en: 'Publishing office' },
})

export const conditionTests = vocabulary({
  IS: { zh: '为', en: 'is' },
  IS_NOT: { zh: '不为', en: 'is not' },
  AT_LEAST: { zh: '不小于', en: 'is at least' },
  AT_MOST: { zh: '不大于', en: 'is at most' },
})

export const prefillSources = vocabulary({
  NAME: { zh: '填写人姓名', en: 'Sender’s name' },
  PHONE: { zh: '填写人手机号', en: 'Sender’s phone' },
  ORGANISATION: { zh: '所在组织', en: 'Organisation' },
  SECRETARY: { zh: '党组织书记', en: 'Secretary' },
  MEMBER_COUNT: { zh: '党员人数', en: 'Number of members' },
  TODAY: { zh: '填写日期', en: 'Today’s date' },
})

const Key = z
  .string()
  .regex(
    /^[a-zA-Z]\w{0,39}$/,
    '标识须以字母开头，由 1 至 40 位字母、数字或下划线组成 / must be 1 to 40 letters, digits or underscores, starting with a letter',
  )

const Column = z.strictObject({
  key: Key,
  label: text(100),
  type: z.enum(designFieldTypes),
  required: z.boolean(),
  options: z
    .array(z.strictObject({ key: Key, label: text(100) }))
    .max(50)
    .optional(),
  min: z.number().optional(),
  max: z.number().optional(),
  decimals: z.boolean().optional(),
})

const Field = Column.extend({
  hint: text(200).optional(),
  columns: z.array(Column).max(10).optional(),
  prefill: z.enum(prefillSources).optional(),
  showIf: z.strictObject({ field: text(40), test: z.enum(conditionTests), value: z.union([text(40), z.number()]) }).optional(),
})

export const Design = z.strictObject({
  title: text(60),
  description: text(1000),
  audience: z.enum(formAudiences),
  /** A sender may have several replies; otherwise one, or one per due date of a periodic collection. */
  repeatable: z.boolean(),
  anonymous: z.boolean(),
  /** Only the sender, the approvers and the heads of the publishing office read the replies. */
  sensitive: z.boolean(),
  approvals: z.array(z.enum(formApprovers)).max(3),
  fields: z.array(Field).max(60),
})

/** What the burden approval needs to know. The names are those of procedures/governance/infoRequest.ts. */
export const Collection = z.strictObject({
  /** Basis and purpose. */
  why: line(500),
  level: z.enum(collectionLevels),
  /** Names of units, separated by 、. Without it, every unit of the level reports. */
  only: text(2000).optional(),
  every: z.enum(collectionFrequencies),
  /** The first due date. */
  firstOn: Day,
  /** The last day on which replies are accepted. */
  until: Day,
  /** Staff minutes that one reply takes. */
  minutes: z.int().min(1).max(10_000),
})
