/** Set-up 初始化: the wizard, the display name and logo, starter content, and the go-live checklist. */
import { z } from 'zod'
import { Phone } from '../portal/identity.ts'
import { topAdministrators } from './installation.ts'
import { SignInPolicy } from '../portal/signInPolicy.ts'
import { operation } from '../operation.ts'
import { organisationKinds, sectors } from '../directory/organisations.ts'
import { PublicSite } from './site.ts'
import { organisers } from '../party-life/questionbank.ts'
import { QuizQuestion } from '../party-life/quiz.ts'
import { vocabulary, type Words } from '../vocabulary.ts'
import { AreaCode, Day, Done, Id, idParams, line, optionalVersion, Sentence, Version } from '../schemas.ts'

/** Kinds that may be at the top: a county, prefecture or province committee, or the committee of a sector. */
export const topKinds = ['LOCAL_COMMITTEE', 'WORK_COMMITTEE', 'GRASSROOTS_COMMITTEE'] as const
export const administratorRoles = ['ORG_DEPARTMENT', 'SECURITY_ADMIN', 'AUDITOR', 'SYSTEM_ADMIN'] as const
export const maxLogoBytes = 2_097_152

const DisplayName = line(16)

export const getSetupOptions = operation({
  id: 'setup.getSetupOptions',
  method: 'GET',
  path: '/setup',
  summary: { zh: '核对初始化链接，列出可选的行政区划', en: 'Check the set-up link and list the areas to choose from' },
  access: { secret: true },
  /** Every province, prefecture and county, superiors first. */
  returns: z.object({
    areas: z.array(z.object({ code: AreaCode, name: z.string(), shortName: z.string(), parentCode: AreaCode.nullable() })),
  }),
  fails: ['SETUP_LINK_INVALID'],
})

export const initialise = operation({
  id: 'setup.initialise',
  method: 'PUT',
  path: '/setup',
  summary: { zh: '初始化：建立最上级党组织和管理员', en: 'Set up: create the top organisation and its administrators' },
  access: { secret: true },
  body: z.strictObject({
    organisation: z.strictObject({
      nameFull: line(80),
      shortName: line(40),
      kind: z.enum(organisationKinds).extract(topKinds),
      sector: z.enum(sectors).default('GOV'),
      /** The served area: a province, prefecture or county. It cannot be changed later. */
      areaCode: AreaCode,
    }),
    /** Duties apply from this day. */
    goLiveOn: Day,
    displayName: DisplayName,
    /** Without it, the policy is off and the security administrator gets a task to turn it on. */
    signInPolicy: SignInPolicy.optional(),
    /** At least one ORG_DEPARTMENT and one SECURITY_ADMIN, each with a number of their own. */
    administrators: z
      .array(
        z.strictObject({
          role: z.enum(administratorRoles),
          name: line(40),
          phone: Phone,
          password: z.string().min(10, '密码至少 10 位 / at least 10 characters').max(200),
        }),
      )
      .min(2)
      .max(6),
  }),
  returns: z.object({ organisationId: Id }),
  fails: ['SETUP_LINK_INVALID'],
})

export const Branding = z.object({
  /** Null: the product's own name. */
  displayName: z.string().nullable(),
  /** `#rrggbb`; null: the default red. */
  brandColour: z.string().nullable(),
  /** The version of the name and colour, for `putDisplayName`. Absent before the set-up. */
  displayNameVersion: Version.optional(),
  /** Changes with the picture; null: the product's own icon. */
  logoVersion: z.string().nullable(),
  /** No organisation exists yet, so nobody can sign in. */
  needsSetup: z.boolean(),
  /** The share of the demo data that has been written, 0–99. Absent once it is complete, and outside the demo. */
  demoPercent: z.int().optional(),
  /** Absent outside the demo. */
  isDemo: z.literal(true).optional(),
  /** The day on which the demo was written, if that is more than a month ago. */
  oldDemoCreatedOn: Day.optional(),
  /** The footer and the notice. Absent before the set-up. */
  site: PublicSite.optional(),
})

export const getBranding = operation({
  id: 'setup.getBranding',
  method: 'GET',
  path: '/branding',
  summary: { zh: '查询平台名称和标志', en: 'Get the display name and logo' },
  access: { public: true },
  returns: Branding,
})

export const getLogo = operation({
  id: 'setup.getLogo',
  method: 'GET',
  path: '/branding/logo',
  summary: { zh: '获取平台标志（PNG，192 × 192）', en: 'Get the logo (PNG, 192 × 192)' },
  access: { public: true },
  query: z.strictObject({ version: z.string().max(40).optional() }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const getManifest = operation({
  id: 'setup.getManifest',
  method: 'GET',
  path: '/branding/manifest',
  summary: { zh: '获取带平台名称和标志的应用清单', en: 'Get the web app manifest with the display name and logo' },
  access: { public: true },
  query: z.strictObject({ app: z.enum(['mobile', 'console']).default('mobile') }),
  returns: z.unknown(),
})

export const putDisplayName = operation({
  id: 'setup.putDisplayName',
  method: 'PUT',
  path: '/organisations/:organisationId/display-name',
  summary: { zh: '修改平台名称和主题色', en: 'Change the display name and brand colour' },
  access: topAdministrators,
  params: idParams('organisationId'),
  body: z.strictObject({
    displayName: DisplayName,
    brandColour: z
      .string()
      .regex(/^#[0-9a-fA-F]{6}$/, '请按 #C8161D 的格式填写颜色 / write the colour like #C8161D')
      .nullable()
      .optional(),
    ...optionalVersion,
  }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'STALE_VERSION'],
})

export const putLogo = operation({
  id: 'setup.putLogo',
  method: 'PUT',
  path: '/organisations/:organisationId/logo',
  summary: { zh: '上传平台标志（PNG、JPG 或 WebP）', en: 'Upload the logo (PNG, JPG or WebP)' },
  access: topAdministrators,
  params: idParams('organisationId'),
  bodyType: 'bytes',
  bodyLimit: maxLogoBytes,
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'FILE_NOT_READABLE'],
})

export const removeLogo = operation({
  id: 'setup.removeLogo',
  method: 'DELETE',
  path: '/organisations/:organisationId/logo',
  summary: { zh: '恢复默认标志', en: 'Go back to the default logo' },
  access: topAdministrators,
  params: idParams('organisationId'),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE'],
})

export const checklistItems = vocabulary({
  administrators: { zh: '管理员', en: 'Administrators' },
  sms: { zh: '短信', en: 'SMS' },
  organisations: { zh: '党组织', en: 'Organisations' },
  members: { zh: '党员名册', en: 'Members' },
  posts: { zh: '岗位', en: 'Roles' },
  agencies: { zh: '办事机构', en: 'Agencies' },
  workflows: { zh: '流程人员', en: 'Workflow staff' },
  duesClerks: { zh: '党费管理员', en: 'Dues clerks' },
  catalogue: { zh: '事项目录', en: 'Service catalogue' },
  holidays: { zh: '节假日', en: 'Holidays' },
  rules: { zh: '规则默认值', en: 'Rule defaults' },
})

export const checklistStates = vocabulary({
  DONE: { zh: '已完成', en: 'Done' },
  ADVISED: { zh: '待完善', en: 'Incomplete' },
  MISSING: { zh: '待办理', en: 'To do' },
})

export const ChecklistItem = z.object({
  key: z.enum(checklistItems),
  /** MISSING: the main work cannot start without it. ADVISED: it can, with the gap that `detail` names. */
  state: z.enum(checklistStates),
  detail: Sentence,
})
export type ChecklistItem = z.output<typeof ChecklistItem>

export const getChecklist = operation({
  id: 'setup.getChecklist',
  method: 'GET',
  path: '/organisations/:organisationId/setup',
  summary: { zh: '查询上线检查清单', en: 'Get the go-live checklist' },
  access: topAdministrators,
  params: idParams('organisationId'),
  returns: z.object({
    organisation: z.object({ nameFull: z.string(), shortName: z.string(), areaName: z.string() }),
    administrators: z.array(z.object({ name: z.string(), role: z.enum(administratorRoles) })),
    items: z.array(ChecklistItem),
    /** False while the top administrators still have the task of finishing the wizard. */
    finished: z.boolean(),
  }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const finishSetup = operation({
  id: 'setup.finishSetup',
  method: 'PUT',
  path: '/organisations/:organisationId/setup/finished',
  summary: { zh: '完成初始化', en: 'Finish the set-up' },
  access: topAdministrators,
  params: idParams('organisationId'),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE'],
})

export const starterKinds = vocabulary({
  COURSE: { zh: '课程', en: 'Courses' },
  QUESTIONS: { zh: '练习题', en: 'Practice questions' },
  KIT: { zh: '主题党日方案', en: 'Theme-day kits' },
  PLAN: { zh: '应急预案', en: 'Response plans' },
})

export const starterStates = vocabulary({
  AVAILABLE: { zh: '待采用', en: 'Not adopted' },
  ADOPTED: { zh: '已采用', en: 'Adopted' },
  WITHDRAWN: { zh: '已撤回', en: 'Withdrawn' },
})

/** The bundled Chinese text with today's local rules, without the office's later edits. */
export const StarterItem = z.object({
  key: z.string(),
  kind: z.enum(starterKinds),
  state: z.enum(starterStates),
  title: z.string(),
  summary: Sentence,
  sections: z.array(z.object({ title: z.string(), text: z.string() })),
  questions: z.array(QuizQuestion),
})
export type StarterItem = z.output<typeof StarterItem>

/** Whether adopting the item changes anything. */
export const isAdoptable = ({ state }: StarterItem): boolean => state === 'AVAILABLE'

const starterPath = '/organisations/:organisationId/starter-content'

export const getStarterContent = operation({
  id: 'setup.getStarterContent',
  method: 'GET',
  path: starterPath,
  summary: { zh: '查询入门内容的全文和采用情况', en: 'Get the starter content in full, with the state of each item' },
  access: topAdministrators,
  params: idParams('organisationId'),
  returns: z.object({
    items: z.array(StarterItem),
    /** The organisation department has the task of reviewing the content. */
    isRequested: z.boolean(),
  }),
  fails: ['KIND_NOT_APPLICABLE'],
})

/** Publishes at once. Items that were adopted before are skipped. */
export const adoptStarterContent = operation({
  id: 'setup.adoptStarterContent',
  method: 'PUT',
  path: `${starterPath}/adoption`,
  summary: { zh: '采用入门内容', en: 'Adopt starter content' },
  access: { may: 'publish:study', within: 'organisationId', expect: organisers },
  params: idParams('organisationId'),
  body: z.strictObject({ keys: z.array(line(60)).min(1, '请至少选择一项 / choose at least one item').max(100) }),
  returns: z.object({ adopted: z.int() }),
  fails: ['KIND_NOT_APPLICABLE', 'WRONG_STATE'],
})

export const putStarterRequest = operation({
  id: 'setup.putStarterRequest',
  method: 'PUT',
  path: `${starterPath}/request`,
  summary: { zh: '提请组织部管理员审阅入门内容，或结束该待办', en: 'Open or close the task of reviewing the starter content' },
  access: topAdministrators,
  params: idParams('organisationId'),
  body: z.strictObject({ isRequested: z.boolean() }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE'],
})

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {
  'setup.installation.initialised': { zh: '初始化平台', en: 'Set up the installation' },
  'setup.installation.finished': { zh: '完成初始化', en: 'Finish the set-up' },
  'setup.starter.requested': { zh: '提请审阅入门内容', en: 'Request a review of the starter content' },
  'setup.starter.requestClosed': { zh: '结束入门内容审阅', en: 'Close the review of the starter content' },
  'setup.branding.changed': { zh: '修改平台名称或标志', en: 'Change the display name or logo' },
}

export const apiTag = { name: 'setup', description: '初始化 / Set-up' }
